package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Restarts, two definitions, slow calls and lost responses, at random. */
@Scaled
@Large
class RecurringTasksPropertyTest {
  private static final long END = 400;

  @Test
  void eachOccurrenceRunsOnceOrIsCountedAsSkipped() {
    for (int seed = 0; seed < Cases.of(9, 900); seed++) {
      ScheduleWorld world = new ScheduleWorld(seed);
      SplittableRandom random = new SplittableRandom(seed);
      Missed missed = Missed.values()[seed % 3];
      Overlap chosen = Overlap.values()[seed / 3 % 3];
      Overlap overlap = missed == Missed.ALL && chosen == Overlap.SKIP ? Overlap.WAIT : chosen;
      String run = "seed " + seed;
      world.host.run(() -> {
        Schedule schedule = every(10).withMissed(missed).withOverlap(overlap);
        int mostAtOnce = disturb(world, random, schedule);

        ScheduleStatus status = world.status();
        long handled = status.next().orElseThrow().getEpochSecond() / 10 - 1;
        assertThat(handled).as(run).isGreaterThanOrEqualTo(END / 10);
        assertThat(world.ran).as(run).doesNotHaveDuplicates();
        assertThat(world.ran.size() + status.skipped()).as(run).isEqualTo(handled);
        assertThat(missed != Missed.ALL || status.skipped() == 0).as(run).isTrue();
        assertThat(overlap == Overlap.ALLOW || mostAtOnce == 1).as(run).isTrue();
      });
    }
  }

  /** Returns the greatest number of handlers that ran at once. */
  private static int disturb(ScheduleWorld world, SplittableRandom random, Schedule schedule) {
    int[] atOnce = {0, 0};
    TaskHandler<Occurrence> handler =
        (occurrence, task) -> {
          atOnce[1] = Math.max(atOnce[1], ++atOnce[0]);
          world.work(world.now().getEpochSecond() < END ? random.nextInt(15) : 0);
          atOnce[0]--;
        };
    // The definitions differ, but have the same occurrences.
    List<Schedule> versions = List.of(schedule, schedule.startingAt(Instant.ofEpochSecond(10)));
    List<TaskQueues> processes = new ArrayList<>(List.of(world.process(schedule, handler)));
    world.until(1);
    ScheduleWorld.Network working = world.network;
    world.network =
        (method, request) -> {
          world.host.sleep(Duration.ofMillis(random.nextInt(20) == 0 ? 12_000 : 3));
          Object response = request.call();
          if (random.nextInt(8) == 0) {
            throw new StoreException("the response was lost", true, null);
          }
          return response;
        };
    while (world.now().getEpochSecond() < END) {
      if (processes.isEmpty() || (processes.size() < 3 && random.nextBoolean())) {
        processes.add(world.process(versions.get(random.nextInt(2)), handler));
      } else {
        processes.remove(random.nextInt(processes.size())).close();
      }
      world.work(random.nextInt(50));
    }
    world.network = working;
    world.process(schedule, handler);
    world.until((world.now().getEpochSecond() / 10 + 20) * 10 + 5);
    return atOnce[1];
  }
}
