package dev.synod.patterns.queue;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The editor of {@link MemoryTaskStore}. */
record MemoryEditor(MemoryTaskStore store, Function<String, MemoryQueue> queues)
    implements TaskEditor {

  @Override
  public void backdate(List<StoredTask> tasks, Duration time) {
    tasks.forEach(task -> store.locked(() -> backdate(task, time.toNanos())));
  }

  private boolean backdate(StoredTask task, long nanos) {
    MemoryTask row = queues.apply(task.queue()).tasks.get(task.id());
    if (row == null || (row.state != TaskState.WAITING && row.state != TaskState.DEAD)) {
      return false;
    }
    row.addedAt -= nanos;
    row.time -= nanos;
    return true;
  }

  @Override
  public void delete(List<StoredTask> tasks) {
    for (StoredTask task : tasks) {
      store.locked(() -> queues.apply(task.queue()).tasks.remove(task.id()) != null);
    }
  }
}
