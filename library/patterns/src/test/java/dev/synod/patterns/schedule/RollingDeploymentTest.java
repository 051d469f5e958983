package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.NAME;
import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.schedule.ScheduleStatus.State;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Processes that disagree about a schedule. */
class RollingDeploymentTest {
  private final ScheduleWorld world = new ScheduleWorld(1);

  @Test
  void aChangeTakesEffectAtOnceAndHasNoPastOccurrences() {
    world.host.run(() -> {
      world.process(every(100));
      world.until(150);
      world.process(every(70));
      world.until(430);

      assertThat(world.ran).containsExactly(100L, 210L, 280L, 350L, 420L);
      assertThat(world.status().definition()).isEqualTo("every PT1M10S");
      assertThat(world.status().contested()).isTrue();
    });
  }

  @Test
  void aRestartOfAnOldInstanceDoesNotRevertTheChange() {
    world.host.run(() -> {
      TaskQueues old = world.process(every(100));
      world.until(10);
      world.process(every(70));
      old.close();
      world.until(90);
      world.process(every(100));
      world.until(310);

      assertThat(world.ran).containsExactly(70L, 140L, 210L, 280L);
    });
  }

  @Test
  void anOutageOfTheDatabaseDoesNotRevertTheChange() {
    world.host.run(() -> {
      world.process(every(100));
      world.until(1);
      TaskQueues updated = world.process(every(70));
      world.until(10);
      ScheduleWorld.Network working = world.network;
      world.network =
          (method, request) -> {
            throw new StoreException("connection refused", true, null);
          };
      updated.close();
      world.until(150);
      world.network = working;
      world.until(170);
      world.process(every(70));
      world.until(310);

      assertThat(world.ran).containsExactly(140L, 210L, 280L);
    });
  }

  @Test
  void aRollbackTakesEffectAfterTheLastNewInstanceAndLosesNothing() {
    world.host.run(() -> {
      world.process(every(100));
      world.until(10);
      TaskQueues updated = world.process(every(70));
      world.until(135);
      updated.close();
      world.until(170);
      assertThat(world.status().definition()).isEqualTo("every PT1M40S");
      assertThat(world.status().contested()).isFalse();

      world.until(310);
      assertThat(world.ran).containsExactly(70L, 140L, 200L, 300L);
    });
  }

  @Test
  void anOccurrenceThatWasDueBeforeTheChangeStillRuns() {
    world.host.run(() -> {
      TaskQueues old = world.process(every(100));
      world.until(90);
      old.close();
      world.until(150);
      world.process(every(70));
      world.until(220);

      assertThat(world.ran).containsExactly(100L, 210L);
    });
  }

  @Test
  void aRemovedScheduleStopsIsShownAndIsForgottenDespiteRestarts() {
    world.host.run(() -> {
      TaskQueues old = world.process(every(100));
      TaskQueues updated = withAnotherSchedule();
      world.until(110);
      old.close();
      world.until(350);
      assertThat(world.ran).containsExactly(100L);
      assertThat(world.store.statistics(NAME).backlog()).isZero();
      assertThat(world.status().state()).isEqualTo(State.UNDECLARED);
      assertThatThrownBy(() -> world.operator.runNow(NAME))
          .hasMessageContaining("no running instance");

      world.jumpTo(Duration.ofDays(29).toSeconds());
      world.work(60);
      assertThat(world.status().declared()).isFalse();

      updated.close();
      world.jumpTo(Duration.ofDays(31).toSeconds());
      withAnotherSchedule();
      world.work(60);
      assertThat(world.store.schedules().read().entries())
          .extracting(ScheduleTable.Entry::name)
          .hasSize(2)
          .doesNotContain(NAME);
    });
  }

  private TaskQueues withAnotherSchedule() {
    TaskQueues queues = world.process();
    RecurringTasks.of(queues).declare("other", every(100_000_000));
    return queues;
  }

  @Test
  void aDefinitionThatThisProcessCannotEvaluateIsReplacedWithoutLosingItsDueOccurrence() {
    world.host.run(() -> {
      Definition cron =
          new Definition(
              "@daily", "UTC", Optional.empty(), Optional.empty(), Missed.LATEST, Overlap.SKIP);
      Progress due =
          Progress.from(Instant.EPOCH, Instant.EPOCH, Optional.of(Instant.ofEpochSecond(5)));
      ScheduleState state = new ScheduleState(NAME, NAME, Optional.empty(), cron, List.of(), due);
      StoredSchedules.replace(world.store, 0, state, Optional.empty());
      world.until(10);
      world.process(every(100));
      world.until(110);

      assertThat(world.ran).containsExactly(5L, 100L);
    });
  }

  @Test
  void theStateOfALaterReleaseIsLeftAloneAndDoesNotStopOtherSchedules() {
    world.host.run(() -> {
      world.store.schedules().replace("future", 0, Bytes.of((byte) 2), Optional.empty());
      RecurringTasks.of(world.process(every(10))).declare("future", every(10));
      world.until(25);

      assertThat(world.ran).containsExactly(10L, 20L);
      assertThat(world.operator.list())
          .extracting(ScheduleStatus::state)
          .containsExactly(State.UNREADABLE, State.ACTIVE);
      assertThat(world.reporting.reports).singleElement().asString().contains("'future'");
    });
  }

  /** Another value would make each release look like a change of all schedules. */
  @Test
  void theStoredFormIsStable() {
    Definition definition = every(60).checked();
    ScheduleState state =
        ScheduleState.create(NAME, NAME, Optional.empty(), definition, Instant.EPOCH);
    Bytes stored =
        Bytes.of(
            HexFormat.of()
                .parseHex(
                    "0100067265706f72740000000a6576657279205054314d000355544380000000"
                        + "0000000080000000"
                        + "0000000000064c41544553540004534b49500000000000000000000000000000"
                        + "0000ea60000000800000000000000000000000000000008000000000000000"));

    ScheduleState read = StateFormat.schedule(NAME, stored).orElseThrow();
    assertThat(read).usingRecursiveComparison().ignoringFields("progress.covered").isEqualTo(state);
    assertThat(read.progress().covered()).isEmpty();
    assertThat(StateFormat.encode(read)).isEqualTo(stored);
    assertThat(state.fingerprint()).isEqualTo(-6988408700728856978L);
  }
}
