package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.store.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rules of {@link ScheduleTable}. */
public interface ScheduleTableContract extends TaskStoreUnderTest {

  private ScheduleTable.Entry only() {
    List<ScheduleTable.Entry> entries = store().schedules().read().entries();
    assertThat(entries).hasSize(1);
    return entries.getFirst();
  }

  @Test
  default void aScheduleAndItsTaskChangeTogetherOrNotAtAll() {
    ScheduleTable table = store().schedules();
    Bytes largest = Bytes.of(new byte[ScheduleTable.MAX_STATE_BYTES]);
    assertThat(table.replace("report", 0, Bytes.utf8("one"), Optional.empty())).isTrue();
    long first = only().revision();

    assertThat(table.replace("report", 0, Bytes.EMPTY, Optional.of(task("no")))).isFalse();
    assertThat(table.replace("report", first, largest, Optional.of(task("a", "key")))).isTrue();
    assertThat(table.replace("report", first, Bytes.EMPTY, Optional.of(task("no")))).isFalse();
    assertThat(table.replace("unknown", first, Bytes.EMPTY, Optional.of(task("no")))).isFalse();

    assertThat(only().state()).isEqualTo(largest);
    claimOnly("a");
    assertThat(table.replace("report", only().revision(), Bytes.EMPTY, Optional.of(task("a"))))
        .as("with a duplicate")
        .isTrue();
    assertThat(claimAll()).isEmpty();
  }

  @Test
  default void aRevisionIsNotReusedAfterADeletion() {
    ScheduleTable table = store().schedules();
    table.replace("report", 0, Bytes.EMPTY, Optional.empty());
    long first = only().revision();

    assertThat(table.delete("report", first + 1)).isFalse();
    assertThat(table.delete("report", first)).isTrue();
    table.replace("report", 0, Bytes.EMPTY, Optional.empty());

    assertThat(only().revision()).isGreaterThan(first);
  }

  @Test
  default void schedulesAreReadByNameWithTheTimeOfDay() {
    for (String name : List.of("b", "a/1", "B")) {
      store().schedules().replace(name, 0, Bytes.EMPTY, Optional.empty());
    }

    ScheduleTable.Snapshot all = store().schedules().read();

    assertThat(all.entries()).extracting(entry -> entry.name()).containsExactly("B", "a/1", "b");
    assertThat(all.now()).isBetween(Instant.now().minusSeconds(600), Instant.now().plusSeconds(9));
  }

  @Test
  default void oneOfSeveralConcurrentReplacementsAddsItsTask() throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (int round = 0; round < 5; round++) {
        long revision = round == 0 ? 0 : only().revision();
        List<Callable<Boolean>> rivals =
            IntStream.range(0, 3).mapToObj(n -> replacement(revision, n)).toList();
        int won = 0;
        for (Future<Boolean> result : threads.invokeAll(rivals)) {
          won += result.get() ? 1 : 0;
        }
        assertThat(won).isEqualTo(1);
        assertThat(claimAll()).hasSize(1);
      }
    }
  }

  private Callable<Boolean> replacement(long revision, int rival) {
    return () ->
        store()
            .schedules()
            .replace("report", revision, Bytes.EMPTY, Optional.of(task(revision + "-" + rival)));
  }
}
