package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.NAME;
import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.schedule.ScheduleStatus.State;
import dev.synod.patterns.schedule.StoredSchedules.Row;
import dev.synod.patterns.task.TaskQueues;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Schedules that stop, because they have an end or because the clock was wrong. */
class ScheduleEndTest {
  private final ScheduleWorld world = new ScheduleWorld(1);

  private static Schedule endingAt(long second) {
    return every(100).endingAt(Instant.ofEpochSecond(second));
  }

  @Test
  void theEndIsInclusiveAndCanBeExtendedWithoutRunningThePast() {
    world.host.run(() -> {
      world.process(endingAt(200));
      world.until(450);
      assertThat(world.ran).containsExactly(100L, 200L);
      assertThat(world.status().state()).isEqualTo(State.ENDED);

      world.process(endingAt(599));
      world.until(650);
      assertThat(world.ran).containsExactly(100L, 200L, 500L);
      assertThat(world.skips).isEmpty();
    });
  }

  @Test
  void theLastOccurrenceRunsAfterDowntimeThatIncludesTheEnd() {
    world.host.run(() -> {
      TaskQueues first = world.process(endingAt(250));
      world.until(10);
      first.close();
      world.jumpTo(1_000);
      world.process(endingAt(250));
      world.work(30);

      assertThat(world.ran).containsExactly(200L);
      assertThat(world.status().skipped()).isEqualTo(1);
    });
  }

  @Test
  void aPeriodWithoutOccurrencesIsRejected() {
    assertThatThrownBy(() -> endingAt(5).startingAt(Instant.ofEpochSecond(6)).checked())
        .hasMessageContaining("no occurrence from its start");
    assertThatThrownBy(() -> every(1).endingAt(Instant.MAX)).hasMessageContaining("the end is");
  }

  @Test
  void aClockThatWasFarAheadIsReportedAndDeletingTheStateRecovers() {
    world.host.run(() -> {
      world.process(every(100));
      world.until(10);
      world.jumpTo(1_000_050);
      world.work(10);
      world.jumpTo(20);
      world.until(150);
      assertThat(world.ran).containsExactly(1_000_000L);
      assertThat(world.status().state()).isEqualTo(State.AHEAD);
      assertThat(world.reporting.reports).isNotEmpty().first().asString().contains("'report'");

      Row<ScheduleState> row = StoredSchedules.read(world.store).schedules().get(NAME);
      StoredSchedules.delete(world.store, row);
      world.until(210);
      assertThat(world.ran).containsExactly(1_000_000L, 200L);
    });
  }

  @Test
  void theLastOccurrenceWaitsForItsPredecessorInsteadOfBeingSkipped() {
    world.host.run(() -> {
      world.process(endingAt(350), (occurrence, task) -> world.work(250));
      world.until(340);
      assertThat(world.ran).containsExactly(100L);

      world.until(400);
      assertThat(world.ran).containsExactly(100L, 300L);
      assertThat(world.status().skipped()).isEqualTo(1);
    });
  }
}
