package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.NAME;
import static dev.synod.patterns.schedule.ScheduleWorld.QUIET;
import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The periods of a schedule's runs. */
@Scaled
class RunPeriodPropertyTest {
  private static final long END = 900;

  /** A schedule's processes, and the period that each task has seen at each attempt. */
  private record Runs(
      ScheduleWorld world, SplittableRandom random, Map<String, List<RunPeriod>> seen) {
    Runs(long seed) {
      this(new ScheduleWorld(seed), new SplittableRandom(seed), new TreeMap<>());
    }

    TaskQueues process(Schedule schedule, int failingPercent) {
      TaskQueues queues = world.process();
      RecurringTasks recurring = RecurringTasks.of(queues);
      recurring
          .declare(NAME, schedule)
          .handle(
              QUIET,
              (occurrence, task) -> {
                seen.computeIfAbsent(task.id(), id -> new ArrayList<>())
                    .add(recurring.periodOf(task));
                if (random.nextInt(100) < failingPercent) {
                  world.work(random.nextInt(25));
                  throw random.nextInt(4) == 0
                      ? new TaskRejectedException("dead")
                      : new IllegalStateException("retried");
                }
              });
      return queues;
    }

    List<RunPeriod> inOrder() {
      return seen.keySet().stream()
          .map(id -> world.store.find(NAME, id).orElseThrow())
          .sorted(Comparator.comparingLong(StoredTask::sequence))
          .map(task -> seen.getOrDefault(task.id(), List.of()).getFirst())
          .toList();
    }

    Schedule anySchedule() {
      Missed missed = Missed.values()[random.nextInt(3)];
      Overlap overlap = Overlap.values()[random.nextInt(3)];
      return every(10 + random.nextInt(30))
          .withMissed(missed)
          .withOverlap(missed == Missed.ALL && overlap == Overlap.SKIP ? Overlap.WAIT : overlap);
    }

    void disturb(List<TaskQueues> processes) {
      switch (random.nextInt(6)) {
        case 0 -> processes.add(process(anySchedule(), 30));
        case 1 -> {
          processes.forEach(TaskQueues::close);
          processes.clear();
        }
        case 2 -> world.store.pause(NAME, "test");
        case 3 -> world.store.resume(NAME);
        default -> {
          try {
            world.operator.runNow(NAME);
          } catch (IllegalStateException unfinishedOrUndeclared) {
            // The operator tries again later.
          }
        }
      }
    }
  }

  private static RunPeriod period(long start, long end) {
    return new RunPeriod(Optional.of(Instant.ofEpochSecond(start)), Instant.ofEpochSecond(end));
  }

  @Test
  @Large
  void thePeriodsHaveNoGapAndNoOverlapWhateverIsSkippedChangedOrRunManually() {
    for (int seed = 0; seed < Cases.of(12, 900); seed++) {
      Runs runs = new Runs(seed);
      ScheduleWorld world = runs.world();
      String run = "seed " + seed;
      world.host.run(() -> {
        world.until(3);
        List<TaskQueues> processes = new ArrayList<>(List.of(runs.process(runs.anySchedule(), 30)));
        while (world.now().getEpochSecond() < END) {
          world.work(1 + runs.random().nextInt(70));
          runs.disturb(processes);
        }
        processes.forEach(TaskQueues::close);
        world.store.resume(NAME);
        runs.process(every(50).withOverlap(Overlap.ALLOW), 0);
        world.until(END + 400);

        Instant covered = Instant.ofEpochSecond(3);
        for (RunPeriod period : runs.inOrder()) {
          assertThat(period.start()).as(run).contains(covered);
          assertThat(period.end()).as(run).isAfterOrEqualTo(covered);
          covered = period.end();
        }
        assertThat(covered).as(run).isAfter(Instant.ofEpochSecond(END + 300));
        runs.seen()
            .values()
            .forEach(attempts -> assertThat(attempts).as(run).containsOnly(attempts.getFirst()));
      });
    }
  }

  @Test
  void theFirstPeriodBeginsAtTheStartThatIsInEffect() {
    Runs runs = new Runs(1);
    runs.world()
        .host
        .run(() -> {
          runs.process(every(100).startingAt(Instant.ofEpochSecond(9_000)), 0);
          runs.world().until(10);
          runs.process(every(100).startingAt(Instant.ofEpochSecond(50)), 0);
          runs.world().until(160);

          assertThat(runs.inOrder()).containsExactly(period(50, 50), period(50, 150));
        });
  }

  @Test
  void aRunThatAnEarlierReleaseEnqueuedHasNoKnownStartAndTheNextOneFollowsIt() {
    Runs runs = new Runs(1);
    ScheduleWorld world = runs.world();
    world.host.run(() -> {
      TaskQueues first = runs.process(every(100), 0);
      world.until(110);
      first.close();
      world.until(210);
      // An earlier release keeps the list of former definitions, which holds the covered time.
      ScheduleTable table = world.store.schedules();
      StoredSchedules.Row<ScheduleState> row =
          StoredSchedules.read(world.store).schedules().get(NAME);
      ScheduleState state = row.value().orElseThrow();
      Occurrence due = new Occurrence(NAME, Instant.ofEpochSecond(200), false);
      Progress advanced =
          state
              .progress()
              .at(due.scheduledAt(), Optional.of(Instant.ofEpochSecond(300)))
              .enqueued(due, period(0, 100));
      NewTask task =
          new NewTask(
              NAME,
              due.taskId(),
              null,
              StoredPayload.of(ScheduleState.OCCURRENCES, due),
              Duration.ZERO);
      table.replace(
          NAME, row.revision(), StateFormat.encode(state.with(advanced)), Optional.of(task));

      runs.process(every(100), 0);
      world.until(310);

      assertThat(runs.inOrder())
          .containsExactly(
              period(0, 100), new RunPeriod(Optional.empty(), due.scheduledAt()), period(200, 300));
    });
  }
}
