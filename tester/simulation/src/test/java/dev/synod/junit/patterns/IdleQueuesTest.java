package dev.synod.junit.patterns;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.junit.SimulatedProcess;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import dev.synod.junit.run.RunThreads;
import dev.synod.junit.run.StepLog;
import dev.synod.junit.simulation.database.Servers;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Idle workers of several queues, which share their polls. The tests use only PostgreSQL, because
 * no other store hides the renewal of a lease from sleeping workers.
 */
@Large
class IdleQueuesTest {

  private static final HikariDataSource POOL = new HikariDataSource();

  @BeforeAll
  static void createSchema() {
    POOL.setJdbcUrl(Servers.postgres("idle"));
    POOL.setMinimumIdle(1);
    PostgresSchema.create(POOL);
    PostgresTaskSchema.create(POOL);
  }

  @AfterAll
  static void closePool() {
    POOL.close();
  }

  @Test
  void idleQueuesTakeOverAnExpiredLeaseAndThenSleep() {
    Simulation.seeds(2)
        .withFaults()
        .run(run -> {
          // Workers sleep only in the run of a whole application.
          RunThreads threads = Objects.requireNonNull(RunThreads.current());
          threads.resources().outliveThreads();
          TaskStore store = PostgresTasks.over(run.jdbc(POOL));
          List<String> attempts = new ArrayList<>();
          SimulatedProcess holder = worker(run, "holder", store, attempts);
          store.transaction(connection ->
              TaskQueues.over(store)
                  .of("mail", Workloads.Order.class)
                  .in(connection)
                  .add("1", new Workloads.Order("hat")));
          run.sleep(Duration.ofSeconds(5));
          worker(run, "standby", store, attempts);
          run.sleep(Duration.ofSeconds(40));
          holder.crash();
          run.sleep(Duration.ofMinutes(1));
          assertThat(attempts).containsExactly("holder", "standby");

          run.sleep(Duration.ofMinutes(2));
          StepLog steps = threads.steps();
          int busy = steps.backgroundSteps();
          run.sleep(Duration.ofMinutes(2));
          assertThat(steps.backgroundSteps()).isEqualTo(busy);
        });
  }

  /** Starts a process with two queues. The first attempt of a task hangs. */
  private static SimulatedProcess worker(
      SimulatedRun run, String name, TaskStore store, List<String> attempts) {
    return run.process(
        name,
        self -> {
          TaskQueues queues = TaskQueues.over(store);
          for (String queue : List.of("mail", "sms")) {
            queues.of(
                queue,
                Workloads.Order.class,
                (order, task) -> {
                  attempts.add(name);
                  run.sleep(Duration.ofMinutes(attempts.size() == 1 ? 2 : 0));
                });
          }
        });
  }
}
