package dev.synod.patterns.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.task.QueueWorld.Mail;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit on the transactional handlers of a process. */
class TransactionPermitsTest {
  private static final TaskOptions ONE_SHORT_ATTEMPT =
      TaskOptions.DEFAULT
          .withAttempts(1)
          .withLease(Duration.ofSeconds(3))
          .withTimeout(Duration.ofSeconds(3));

  private final QueueWorld world = new QueueWorld();
  private final List<Task> started = new ArrayList<>();
  private int running;
  private int mostRunning;

  private record Limit(OptionalInt maxTransactionalHandlers) implements TaskRuntime.Settings {
    @Override
    public TaskOptions options(String queue, Optional<TaskOptions> declared) {
      return declared.orElseThrow();
    }
  }

  private TaskQueues process(int limit) {
    return world.process((method, request) -> request.call(), new Limit(OptionalInt.of(limit)));
  }

  private Tasks<Mail> queue(TaskQueues process, String name, TaskOptions options, Duration work)
      throws SQLException {
    Connection connection = world.store.connect();
    connection.setAutoCommit(true);
    return process
        .of(name, Mail.class)
        .in(connection)
        .handleInTransaction(
            options,
            (mail, task, transaction) -> {
              started.add(task);
              mostRunning = Math.max(mostRunning, ++running);
              try {
                world.work(work);
              } finally {
                running--;
              }
            });
  }

  private static void add(Tasks<Mail> queue, int count) {
    for (int id = 0; id < count; id++) {
      QueueWorld.add(queue, "" + id);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void queuesTakeTurnsWithinTheLimitAndWaitingCostsNoAttempt(int limit) {
    world.host.run(() -> {
      TaskQueues process = process(limit);
      for (String name : List.of("a", "b", "c")) {
        add(queue(process, name, ONE_SHORT_ATTEMPT, Duration.ofSeconds(2)), 20);
      }
      world.pass(2 * 60 / limit + 4);

      assertThat(mostRunning).isEqualTo(limit);
      assertThat(started).hasSize(60).allMatch(task -> task.attempt() == 1);
      assertThat(started.subList(0, 9)).extracting(Task::queue).contains("a", "b", "c");
      assertThat(world.events).hasSize(60).allMatch(TaskEvent.Succeeded.class::isInstance);
    });
  }

  @Test
  void aQueueOfLongTasksLeavesAPermitToAQueueOfShortOnes() {
    world.host.run(() -> {
      TaskQueues process = process(3);
      Tasks<Mail> fast = queue(process, "fast", TaskOptions.DEFAULT, Duration.ofMillis(1));
      world.pass(1);
      add(queue(process, "slow", TaskOptions.DEFAULT, Duration.ofSeconds(50)), 9);
      world.pass(1);
      add(fast, 200);
      world.pass(1);

      assertThat(mostRunning).isEqualTo(3);
      assertThat(started).filteredOn(task -> task.queue().equals("fast")).hasSize(200);
    });
  }

  @Test
  void aPausedOrRemovedQueueHoldsNoPermit() {
    world.host.run(() -> {
      TaskQueues process = process(1);
      world.store.pause("paused", "test");
      add(queue(process, "paused", TaskOptions.DEFAULT, Duration.ZERO), 3);
      add(queue(process, "removed", TaskOptions.DEFAULT, Duration.ofSeconds(50)), 3);
      world.pass(1);
      add(queue(process, "last", TaskOptions.DEFAULT, Duration.ZERO), 3);
      process.removeHandler("removed", Duration.ZERO);
      world.pass(1);

      assertThat(started)
          .extracting(Task::queue)
          .containsExactly("removed", "last", "last", "last");
    });
  }
}
