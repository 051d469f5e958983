package dev.synod.stores.postgres;

import static dev.synod.stores.postgres.TaskDatabase.begin;
import static dev.synod.stores.postgres.TaskDatabase.exercise;
import static dev.synod.stores.postgres.TaskDatabase.exerciseUpgrade;
import static dev.synod.stores.postgres.TaskDatabase.poll;
import static dev.synod.stores.postgres.TaskDatabase.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.Integration;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Task queues with the pools, poolers and failures that applications have. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@UsesSharedServer
@Integration
class PostgresTaskEnvironmentTest {

  @BeforeEach
  void reset() {
    TaskDatabase.reset(Schema.DEFAULT);
  }

  private static HikariDataSource pool(int size, Consumer<HikariConfig> settings) {
    HikariConfig config = new HikariConfig();
    config.setDataSource(SharedEngine.engine().dataSource());
    config.setMaximumPoolSize(size);
    settings.accept(config);
    return new HikariDataSource(config);
  }

  private static void exerciseConcurrently(TaskStore store, DataSource pool) throws Exception {
    List<Callable<Void>> clients = new ArrayList<>();
    for (int client = 0; client < 8; client++) {
      String queue = "queue" + client;
      clients.add(() -> {
        exercise(store, pool, queue);
        return null;
      });
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (Future<Void> done : threads.invokeAll(clients)) {
        done.get();
      }
    }
  }

  @Test
  void aSerializablePoolWithoutAutoCommitWorks() throws Exception {
    Consumer<HikariConfig> settings =
        config -> {
          config.setAutoCommit(false);
          config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        };
    try (HikariDataSource pool = pool(5, settings);
        PostgresTasks store = PostgresTasks.over(pool)) {
      exercise(store, pool, "serializable");
      exerciseUpgrade(store, pool, "serializable");
      exerciseConcurrently(store, SharedEngine.pool());
      int level = store.transaction(Connection::getTransactionIsolation);
      assertThat(level).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
    }
  }

  @Test
  @RequiresTool("pgbouncer")
  void behindATransactionPoolerTheStoreWorksWithoutListening() throws Exception {
    try (PgBouncer pooler = PgBouncer.start(SharedEngine.engine(), "select 1");
        HikariDataSource pool = SharedEngine.pool(pooler.dataSource(), 5);
        PostgresTasks store = PostgresTasks.over(pool)) {
      assertThat(store.watch("queue0", () -> {})).isSameAs(Scope.NONE);

      exerciseConcurrently(store, pool);
      exerciseUpgrade(store, pool, "pooled");
    }
  }

  @Test
  void aTransactionThatSwallowedAnErrorIsNotReportedAsCommitted() {
    try (PostgresTasks store = PostgresTasks.over(SharedEngine.pool())) {
      assertThatThrownBy(() ->
              store.transaction(connection -> {
                try (Statement statement = connection.createStatement()) {
                  return statement.execute("select 1 / 0");
                } catch (SQLException swallowed) {
                  return false;
                }
              }))
          .hasMessageContaining("one of its statements failed");
    }
  }

  @Test
  void aCallThatGetsNoResponseTimesOut() throws SQLException {
    PostgresOptions impatient = new PostgresOptions(Duration.ofSeconds(1), false);
    try (PostgresTasks store = PostgresTasks.over(SharedEngine.pool(), impatient, Schema.DEFAULT);
        Connection migration = begin(SharedEngine.pool());
        Statement statement = migration.createStatement()) {
      statement.execute("lock table synod_task");

      assertThatThrownBy(() -> poll(store, "locked", 1))
          .isInstanceOfSatisfying(
              StoreException.class, failure -> assertThat(failure.isTransient()).isTrue());
    }
  }

  @Test
  void aClaimReturnsALimitedNumberOfBytes() throws Exception {
    Bytes large = Bytes.of(new byte[NewTask.MAX_PAYLOAD_BYTES]);
    List<NewTask> tasks =
        IntStream.range(0, 10)
            .mapToObj(n -> new NewTask("large", "t" + n, null, large, Duration.ZERO))
            .toList();
    try (PostgresTasks store = PostgresTasks.over(SharedEngine.pool())) {
      store.transaction(connection -> store.add(connection, tasks));

      Poll.Response first = poll(store, "large", 10);

      assertThat(first.claimed()).hasSize(8);
      assertThat(first.nextDue()).contains(Duration.ZERO);
      Poll next = new Poll("large", List.of(), List.of(), Duration.ofHours(1), 9, first.position());
      assertThat(store.poll(next).claimed()).hasSize(2);
    }
  }

  @Test
  void anotherStoreIsNotifiedAfterTheCommitAndAfterALostConnection() throws Exception {
    Semaphore claimable = new Semaphore(0);
    try (PostgresTasks producer = PostgresTasks.over(SharedEngine.pool());
        PostgresTasks worker = PostgresTasks.over(SharedEngine.pool())) {
      worker.watch("notified", claimable::release);
      for (String id : List.of("before", "after")) {
        claimable.acquire(); // A new connection reports that it may have missed something.
        assertThat(worker.isListening()).isTrue();

        producer.transaction(connection -> producer.add(connection, List.of(task("notified", id))));

        claimable.acquire();
        assertThat(poll(worker, "notified", 9).claimed()).hasSize(1);
        StoreDatabase.execute(
            SharedEngine.pool(),
            "select pg_terminate_backend(pid) from pg_stat_activity"
                + " where query = 'listen \"synod_task\"'");
      }
    }
  }

  @Test
  void aClosedStoreNoLongerListens() throws InterruptedException {
    Semaphore connected = new Semaphore(0);
    PostgresTasks store = PostgresTasks.over(SharedEngine.pool());
    try (store) {
      store.watch("closed", connected::release);
      connected.acquire();
    }
    assertThat(store.isListening()).isFalse();
  }

  @Test
  void theListenerReturnsTheOnlyConnectionOfAPool() throws Exception {
    try (HikariDataSource pool = pool(1, config -> {});
        PostgresTasks store = PostgresTasks.over(pool)) {
      store.watch("small", () -> {});
      while (pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 0) {
        LockSupport.parkNanos(1_000_000); // The test notification waits for a connection.
      }

      assertThat(poll(store, "small", 1).claimed()).isEmpty();
      assertThat(store.isListening()).isFalse();
    }
  }

  @Test
  void aPreparedTaskAndTheOrderOfTokensSurviveACrash() throws Exception {
    try (PostgresServer engine = StoreDatabase.start("max_prepared_transactions=1")) {
      DataSource database = engine.dataSource();
      PostgresTaskSchema.create(database);
      try (PostgresTasks store = PostgresTasks.over(database)) {
        store.transaction(connection -> store.add(connection, List.of(task("crash", "claimed"))));
        try (Connection connection = begin(database);
            Statement statement = connection.createStatement()) {
          store.add(connection, List.of(task("crash", "prepared")));
          statement.execute("prepare transaction 'order'");
        }
        long token = poll(store, "crash", 9).claimed().getFirst().lease().token();

        engine.killAndRestart();

        assertThat(poll(store, "crash", 9).claimed()).isEmpty();
        StoreDatabase.execute(database, "commit prepared 'order'");
        TaskLease prepared = poll(store, "crash", 9).claimed().getFirst().lease();
        assertThat(prepared.id()).isEqualTo("prepared");
        assertThat(prepared.token()).isGreaterThan(token);
      }
    }
  }
}
