package dev.synod.patterns.task;

import dev.synod.patterns.queue.StoredTask;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * How a {@link TaskOperator} reads tasks. The store returns them with their payloads of up to 1
 * MiB, so a scan begins with a small page, and uses large ones only while the payloads are small.
 *
 * @param largest the size of a large page
 * @param onRead receives the number of tasks on each page
 */
record Paging(int largest, IntConsumer onRead) {

  static final int SMALL = 50;
  static final Paging DEFAULT = new Paging(SMALL, tasks -> {});

  private static final long SMALL_PAYLOAD_BYTES = 16 << 10;

  /** Reports a page, and returns the size of the next one. */
  int sizeAfter(List<StoredTask> page) {
    onRead.accept(page.size());
    long bytes = page.stream().mapToLong(task -> task.payload().size()).sum();
    return bytes <= page.size() * SMALL_PAYLOAD_BYTES ? largest : SMALL;
  }
}
