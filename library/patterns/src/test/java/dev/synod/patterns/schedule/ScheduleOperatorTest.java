package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.NAME;
import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.store.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator sees and does. */
class ScheduleOperatorTest {
  private final ScheduleWorld world = new ScheduleWorld(1);

  @Test
  void anAdditionalRunKeepsTheRegularTimesAndRespectsOverlap() {
    world.host.run(() -> {
      List<Boolean> manual = new ArrayList<>();
      world.process(
          every(100),
          (occurrence, task) -> {
            assertThat(Occurrence.of(task)).contains(occurrence);
            manual.add(occurrence.manual());
            world.work(40);
          });
      world.until(70);

      assertThat(world.operator.runNow(NAME)).isEqualTo("report@1970-01-01T00:01:10Z@manual");
      assertThatThrownBy(() -> world.operator.runNow(NAME))
          .hasMessageContaining("has not finished");
      assertThatThrownBy(() -> world.operator.runNow("other")).hasMessageContaining("no schedule");
      world.until(210);
      assertThat(world.ran).containsExactly(70L, 200L);
      assertThat(manual).containsExactly(true, false);
    });
  }

  @Test
  void aScheduleThatIsDeclaredButCannotAdvanceIsOverdue() {
    world.host.run(() -> {
      Definition cron =
          new Definition(
              "@daily", "UTC", Optional.empty(), Optional.empty(), Missed.LATEST, Overlap.SKIP);
      Progress due =
          Progress.from(Instant.EPOCH, Instant.EPOCH, Optional.of(Instant.ofEpochSecond(5)));
      ScheduleState state =
          new ScheduleState(NAME, "mail", Optional.of(Bytes.utf8("x")), cron, List.of(), due);
      StoredSchedules.replace(world.store, 0, state, Optional.empty());
      RecurringTasks.of(world.process()).schedulesOf("mail", Occurrence.class);
      world.until(60);
      assertThat(world.status().overdue()).isFalse();

      world.until(70);
      assertThat(world.status().overdue()).isTrue();
      assertThat(world.status().late()).isEqualTo(Duration.ofSeconds(65));
    });
  }
}
