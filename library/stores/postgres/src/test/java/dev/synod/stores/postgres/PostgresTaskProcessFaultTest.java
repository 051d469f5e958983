package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.AnotherJvm;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Handlers that halt a real JVM, or hang with a pooled connection. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Integration
@UsesSharedServer
@Essential
class PostgresTaskProcessFaultTest {
  private static final List<String> QUEUES = List.of("import", "mail");

  /** Runs tasks until none is left, or until one halts the JVM. */
  public static final class Worker {
    private Worker() {}

    public static void main(String[] arguments) {
      TaskStore store = PostgresTasks.over(pool(Integer.parseInt(arguments[0]), 4));
      TaskQueues queues = TaskQueues.over(store);
      TaskOptions options =
          TaskOptions.DEFAULT
              .withAttempts(3)
              .withLease(Duration.ofSeconds(1))
              .withPollInterval(Duration.ofMillis(100));
      TaskHandler<String> handler =
          (job, task) -> {
            boolean poison = job.equals("poison");
            LockSupport.parkNanos(Duration.ofMillis(poison ? 300 : 1_000).toNanos());
            if (poison) {
              System.out.println("halt");
              Runtime.getRuntime().halt(0);
            }
          };
      QUEUES.forEach(queue -> queues.of(queue, ResultCodec.text()).handle(options, handler));
      QUEUES.forEach(queue -> awaitEmpty(store, queue));
    }
  }

  private static HikariDataSource pool(int port, int size) {
    HikariDataSource pool = new HikariDataSource();
    pool.setDataSource(PostgresServer.dataSource(port));
    pool.setMaximumPoolSize(size);
    pool.setConnectionTimeout(5_000);
    return pool;
  }

  private static void awaitEmpty(TaskStore store, String queue) {
    QueueStatistics left;
    do {
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      left = store.statistics(queue);
    } while (left.backlog() + left.running() > 0);
  }

  private static void add(TaskQueues queues, String queue, String... ids) throws Exception {
    try (var connection = SharedEngine.engine().dataSource().getConnection()) {
      for (String id : ids) {
        queues.of(queue, ResultCodec.text()).in(connection).add(id, id);
      }
    }
  }

  @BeforeEach
  void reset() {
    TaskDatabase.reset(Schema.DEFAULT);
  }

  @Test
  void onlyTheTaskThatHaltsTheJvmBecomesADeadLetter() throws Exception {
    try (TaskStore store = PostgresTasks.over(SharedEngine.pool());
        TaskQueues queues = TaskQueues.over(store)) {
      add(queues, "import", "poison", "sound");
      add(queues, "mail", "a", "b");
      String port = Integer.toString(SharedEngine.engine().port());
      for (int halts = 1; AnotherJvm.run(Worker.class, List.of(), port).contains("halt"); halts++) {
        assertThat(halts).as("five, or more if a slow worker loses a lease").isLessThan(15);
      }

      assertThat(store.list("mail", TaskState.COMPLETED, 0, 9)).hasSize(2);
      assertThat(store.list("import", TaskState.DEAD, 0, 9))
          .extracting(StoredTask::id)
          .containsExactly("poison");
    }
  }

  @Test
  void aHandlerThatHangsInAStatementLosesItsLockAndItsPlaceInThePool() throws Exception {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    AtomicBoolean first = new AtomicBoolean(true);
    // Notifications take one connection, and the handler takes the other.
    try (HikariDataSource pool = pool(SharedEngine.engine().port(), 2);
        TaskStore store = PostgresTasks.over(pool);
        TaskQueues queues = TaskQueues.over(store, Observer.none())) {
      add(queues, "import", "hung");
      TaskOptions options =
          TaskOptions.DEFAULT.withTimeout(Duration.ofSeconds(1)).withConcurrency(1);
      queues
          .of("import", ResultCodec.text())
          .handleInTransaction(
              options,
              (job, task, connection) -> {
                Sql.update(connection, "lock table effect");
                if (first.getAndSet(false)) {
                  try {
                    Sql.numbers(connection, "select 1 from pg_sleep(1000)");
                  } finally {
                    release.join();
                  }
                }
              });
      try {
        awaitEmpty(store, "import");
        assertThat(store.list("import", TaskState.COMPLETED, 0, 9)).hasSize(1);
      } finally {
        release.complete(true);
      }
    }
  }
}
