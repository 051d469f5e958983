package dev.synod.patterns.schedule;

import static dev.synod.patterns.schedule.ScheduleWorld.QUIET;
import static dev.synod.patterns.schedule.ScheduleWorld.every;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.schedule.ScheduleStatus.State;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.TaskQueues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Schedules that are created at run time. */
class QueueSchedulesTest {
  private final ScheduleWorld world = new ScheduleWorld(1);
  private final List<String> sent = new ArrayList<>();

  record Digest(String customer) {}

  private TaskQueues worker() {
    TaskQueues queues = world.process();
    queues
        .of("digest", Digest.class)
        .handle(
            QUIET,
            (digest, task) ->
                sent.add(
                    digest.customer()
                        + Occurrence.of(task).orElseThrow().scheduledAt().getEpochSecond()));
    digests(queues);
    return queues;
  }

  private static QueueSchedules<Digest> digests(TaskQueues queues) {
    return RecurringTasks.of(queues).schedulesOf("digest", Digest.class);
  }

  @Test
  void anotherProcessCreatesChangesAndRemovesSchedules() {
    world.host.run(() -> {
      worker();
      worker();
      QueueSchedules<Digest> digests = digests(world.withoutWorkers());
      digests.put("a", every(100), new Digest("a"));
      digests.put("b", every(70), new Digest("b"));
      world.until(139);
      assertThat(digests.remove("b")).isTrue();
      assertThat(digests.remove("b")).isFalse();
      digests.put("a", every(60), new Digest("A"));
      world.until(250);

      assertThat(sent).containsExactly("b70", "a100", "A180", "A240");
    });
  }

  @Test
  void aScheduleOutlivesItsProcessesAndPuttingItAgainLosesNothing() {
    world.host.run(() -> {
      QueueSchedules<Digest> digests = digests(world.withoutWorkers());
      digests.put("a", every(1_000_000), new Digest("a"));
      RecurringTasks.of(world.process()).declare("other", every(100_000_000));
      world.jumpTo(5_000_100);
      world.work(60);
      assertThat(world.operator.list().getFirst().state()).isEqualTo(State.UNDECLARED);

      digests.put("a", every(1_000_000), new Digest("a"));
      worker();
      world.work(1);
      assertThat(sent).containsExactly("a5000000");
    });
  }

  @Test
  void theLimitsAreEnforced() {
    world.host.run(() -> {
      QueueSchedules<Digest> digests = digests(world.withoutWorkers());
      Digest digest = new Digest("a");
      digests.put("0", every(100), digest);
      Bytes state = world.store.schedules().read().entries().getFirst().state();
      for (int id = 1; id < RecurringTasks.MAX_SCHEDULES; id++) {
        world.store.schedules().replace("digest/" + id, 0, state, Optional.empty());
      }
      digests.put("0", every(200), digest);

      assertThatThrownBy(() -> digests.put("more", every(100), digest))
          .hasMessageContaining("limit of 1000");
      assertThatThrownBy(() -> digests.put("0", every(100), new Digest("x".repeat(4_000))))
          .hasMessageContaining("at most 4000");
      assertThatThrownBy(() -> digests.put("a@b", every(100), digest))
          .hasMessageContaining("invalid schedule name");
      assertThatThrownBy(() -> digests.remove("")).hasMessageContaining("empty");
    });
  }

  @Test
  void aDeclaredScheduleCannotBeChangedAtRunTime() {
    world.host.run(() -> {
      TaskQueues queues = worker();
      RecurringTasks.of(queues).declare("digest/all", every(100));
      world.work(1);

      assertThatThrownBy(() -> digests(queues).put("all", every(5), new Digest("a")))
          .hasMessageContaining("declared in code");
      assertThatThrownBy(() -> digests(queues).remove("all"))
          .hasMessageContaining("declared in code");
    });
  }
}
