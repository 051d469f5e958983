package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.NAME;
import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.observation.SkippedOccurrences.Reason;
import dev.synod.patterns.schedule.ScheduleStatus.State;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One definition: timing, retries, missed runs, overlap and pauses. */
class RecurringTasksTest {
  private final ScheduleWorld world = new ScheduleWorld(1);

  @Test
  void threeProcessesRunEachOccurrenceOnceAndOnTime() {
    world.host.run(() -> {
      world.until(1_000);
      List<Duration> delays = new ArrayList<>();
      for (int process = 0; process < 3; process++) {
        world.process(
            every(60), (due, task) -> delays.add(Duration.between(due.scheduledAt(), world.now())));
      }
      world.until(1_150);

      assertThat(world.ran).containsExactly(1_020L, 1_080L, 1_140L);
      assertThat(delays)
          .allSatisfy(delay -> assertThat(delay).isBetween(Duration.ZERO, Duration.ofMillis(50)));
      assertThat(world.status().state()).isEqualTo(State.ACTIVE);
      assertThat(world.status().lastTaskId()).contains("report@1970-01-01T00:19:00Z");
      assertThat(world.status().next()).contains(Instant.ofEpochSecond(1_200));
      assertThat(world.reporting.reports).isEmpty();
    });
  }

  @Test
  void restartsThatAreMoreFrequentThanTheIntervalDoNotShiftIt() {
    world.host.run(() -> {
      for (int second = 45; second < 300; second += 45) {
        TaskQueues process = world.process(every(100).startingAt(Instant.ofEpochSecond(107)));
        world.until(second);
        process.close();
      }

      assertThat(world.ran).containsExactly(107L, 207L);
    });
  }

  @Test
  void aFailedOccurrenceIsRetriedWithItsScheduledTime() {
    world.host.run(() -> {
      world.process(
          every(100),
          (occurrence, task) -> {
            if (task.attempt() < 3) {
              throw new IllegalStateException("not yet");
            }
          });
      world.until(190);

      assertThat(world.ran).containsExactly(100L, 100L, 100L);
    });
  }

  @Test
  void aFirstDeploymentRunsPastOccurrencesOnlyIfItHasAStart() {
    world.host.run(() -> {
      world.jumpTo(350);
      world.process(every(100).startingAt(Instant.EPOCH));
      world.until(360);

      assertThat(world.ran).containsExactly(300L);
    });
  }

  private void restartAfterDowntime(Schedule schedule, long second) {
    TaskQueues first = world.process(schedule);
    world.until(10);
    first.close();
    world.jumpTo(second);
    world.process(schedule);
    world.work(30);
  }

  @Test
  void theLatestMissedOccurrenceRunsOnceAndTheOthersAreReported() {
    world.host.run(() -> {
      restartAfterDowntime(every(100), 450);

      assertThat(world.ran).containsExactly(400L);
      assertThat(world.skips)
          .containsExactly(
              new SkippedOccurrences(
                  NAME,
                  NAME,
                  Reason.MISSED,
                  3,
                  Instant.ofEpochSecond(100),
                  Instant.ofEpochSecond(300)));
      assertThat(world.status().skipped()).isEqualTo(3);
    });
  }

  @Test
  void missedOccurrencesCanBeSkipped() {
    world.host.run(() -> {
      restartAfterDowntime(every(100).withMissed(Missed.SKIP), 461);
      world.until(510);

      assertThat(world.ran).containsExactly(500L);
      assertThat(world.status().skipped()).isEqualTo(4);
    });
  }

  @Test
  void anOccurrenceThatIsOnTimeAfterDowntimeIsNotSkippedWithTheMissedOnes() {
    world.host.run(() -> {
      restartAfterDowntime(every(100).withMissed(Missed.SKIP), 401);

      assertThat(world.ran).containsExactly(400L);
      assertThat(world.status().skipped()).isEqualTo(3);
    });
  }

  @Test
  void aSingleOccurrenceIsMissedAfterAMinute() {
    world.host.run(() -> {
      restartAfterDowntime(every(1_000).withMissed(Missed.SKIP), 1_061);

      assertThat(world.ran).isEmpty();
      assertThat(world.status().lastSkipped()).contains(Instant.ofEpochSecond(1_000));
    });
  }

  @Test
  void anOccurrenceDuringAShortRestartIsNotMissed() {
    world.host.run(() -> {
      restartAfterDowntime(every(1_000).withMissed(Missed.SKIP), 1_050);

      assertThat(world.ran).containsExactly(1_000L);
    });
  }

  @Test
  void allMissedOccurrencesRunInOrder() {
    world.host.run(() -> {
      restartAfterDowntime(every(1_000).withMissed(Missed.ALL).withOverlap(Overlap.WAIT), 4_500);

      assertThat(world.ran).containsExactly(1_000L, 2_000L, 3_000L, 4_000L);
      assertThat(world.skips).isEmpty();
    });
  }

  @Test
  void onlyTheLatestThousandMissedOccurrencesRun() {
    world.host.run(() -> {
      Schedule all = every(1).withMissed(Missed.ALL).withOverlap(Overlap.WAIT);
      RecurringTasks recurring = RecurringTasks.of(world.withoutWorkers());
      recurring.declare(NAME, all);
      recurring.enqueueDue();
      world.jumpTo(1_005);
      recurring.enqueueDue();

      assertThat(world.status().last()).contains(Instant.ofEpochSecond(6));
      assertThat(world.skips).extracting(SkippedOccurrences::count).containsExactly(5L);
    });
  }

  @Test
  void aLongDowntimeOfAFrequentScheduleIsCountedExactly() {
    world.host.run(() -> {
      restartAfterDowntime(every(40), 10_000_005);

      assertThat(world.ran).containsExactly(10_000_000L);
      assertThat(world.status().skipped()).isEqualTo(249_999);
    });
  }

  @Test
  void aScheduleOfSecondsThatEndedDuringDecadesOfDowntimeRunsOnlyItsLastOccurrence() {
    world.host.run(() -> {
      restartAfterDowntime(
          every(20).endingAt(Instant.ofEpochSecond(2_000_000_019)), 3_000_000_000L);

      assertThat(world.ran).containsExactly(2_000_000_000L);
      assertThat(world.skips).extracting(SkippedOccurrences::count).containsExactly(99_999_999L);
    });
  }

  @Test
  void anOccurrenceIsSkippedAndReportedWhileThePreviousOneRuns() {
    world.host.run(() -> {
      world.process(every(100), (occurrence, task) -> world.work(150));
      world.until(350);

      assertThat(world.ran).containsExactly(100L, 300L);
      assertThat(world.skips)
          .extracting(SkippedOccurrences::message)
          .containsExactly(
              "Schedule 'report' skipped the occurrence at 1970-01-01T00:03:20Z: the previous"
                  + " occurrence is still running, or waiting for an attempt");
    });
  }

  @Test
  void anOccurrenceCanWaitForThePreviousOne() {
    world.host.run(() -> {
      world.process(every(100).withOverlap(Overlap.WAIT), (occurrence, task) -> world.work(180));
      world.until(275);
      assertThat(world.ran).containsExactly(100L);
      assertThat(world.status().state()).isEqualTo(State.WAITING);

      world.until(290);
      assertThat(world.ran).containsExactly(100L, 200L);

      world.until(480);
      assertThat(world.ran).containsExactly(100L, 200L, 400L);
      assertThat(world.status().skipped()).isEqualTo(1);
    });
  }

  @Test
  void occurrencesCanOverlap() {
    world.host.run(() -> {
      world.process(every(100).withOverlap(Overlap.ALLOW), (occurrence, task) -> world.work(250));
      world.until(310);

      assertThat(world.ran).containsExactly(100L, 200L, 300L);
    });
  }

  @Test
  void aDeadLetterDoesNotStopTheSchedule() {
    for (Overlap overlap : Overlap.values()) {
      ScheduleWorld own = new ScheduleWorld(1);
      own.host.run(() -> {
        own.process(
            every(100).withOverlap(overlap),
            (occurrence, task) -> {
              throw new TaskRejectedException("never");
            });
        own.until(310);

        assertThat(own.ran).containsExactly(100L, 200L, 300L);
      });
    }
  }

  @Test
  void aPausedQueueReceivesNothingAndRunsOnceAfterAWeek() {
    world.host.run(() -> {
      world.process(every(100).withOverlap(Overlap.ALLOW));
      world.store.pause(NAME, "maintenance");
      world.until(350);
      assertThat(world.store.statistics(NAME).backlog()).isZero();
      assertThat(world.status().state()).isEqualTo(State.PAUSED);

      world.jumpTo(604_810);
      world.store.resume(NAME);
      world.work(30);
      assertThat(world.ran).containsExactly(604_800L);
    });
  }

  @Test
  void aClockThatIsSetBackRepeatsNothing() {
    world.host.run(() -> {
      world.process(every(100));
      world.until(210);
      world.jumpTo(50);
      world.process(every(50));
      world.until(260);

      assertThat(world.ran).containsExactly(100L, 200L, 250L);
    });
  }

  @Test
  void anOutageIsReportedOnceAMinuteAndTheScheduleResumes() {
    world.host.run(() -> {
      world.process(every(100));
      world.until(90);
      ScheduleWorld.Network working = world.network;
      world.network =
          (method, request) -> {
            throw new StoreException("connection refused", true, null);
          };
      world.until(140);
      world.network = working;
      world.until(145);

      assertThat(world.ran).containsExactly(100L);
      assertThat(world.reporting.reports).hasSize(1);
    });
  }

  @Test
  void sixtyIdleSchedulesCostWhatOneDoes() {
    assertThat(idleCalls(60)).isEqualTo(idleCalls(1)).hasSizeLessThanOrEqualTo(18);
  }

  private static List<String> idleCalls(int schedules) {
    ScheduleWorld own = new ScheduleWorld(1);
    List<String> calls = new ArrayList<>();
    own.host.run(() -> {
      TaskQueues queues = own.withoutWorkers();
      for (int index = 0; index < schedules; index++) {
        RecurringTasks.of(queues).declare("job-" + index, every(3_600));
      }
      queues.start();
      own.until(1);
      own.network =
          (method, request) -> {
            calls.add(method);
            return request.call();
          };
      own.until(61);
      own.network = (method, request) -> request.call();
      assertThat(own.reporting.started).isEqualTo(1);
    });
    return calls;
  }

  @Test
  void aProcessWithoutWorkersNeitherDeclaresNorEnqueuesUnlessAsked() {
    world.host.run(() -> {
      RecurringTasks recurring = RecurringTasks.of(world.withoutWorkers());
      recurring.declare(NAME, every(100));
      world.until(130);
      assertThat(world.store.schedules().read().entries()).isEmpty();

      assertThat(recurring.enqueueDue()).contains(Duration.ofSeconds(70));
      world.until(200);
      assertThat(recurring.enqueueDue()).contains(Duration.ofSeconds(100));
      assertThat(world.store.statistics(NAME).backlog()).isEqualTo(1);
    });
  }

  @Test
  void invalidDeclarationsAreRejected() {
    world.host.run(() -> {
      RecurringTasks recurring = RecurringTasks.of(world.process(every(100)));

      assertThatThrownBy(() -> recurring.declare(NAME, every(5)))
          .hasMessageContaining("already declared");
      assertThatThrownBy(() -> recurring.declare("a b", every(5)))
          .hasMessageContaining("invalid schedule name");
      assertThatThrownBy(() -> recurring.declare("synod/heartbeat/1", every(5)))
          .hasMessageContaining("reserved");
      assertThatThrownBy(() -> recurring.declare("all", every(5).withMissed(Missed.ALL)))
          .hasMessageContaining("needs Overlap.WAIT");
      assertThatThrownBy(() -> every(0)).hasMessageContaining("from 1 second");
      assertThatThrownBy(() -> every(1).startingAt(Instant.MAX)).hasMessageContaining("1970");
    });
  }

  @Test
  void aCronExpressionNamesTheLibraryThatIsMissing() {
    assertThatThrownBy(() -> Schedule.cron("@daily")).hasMessageContaining("spring-context");
  }
}
