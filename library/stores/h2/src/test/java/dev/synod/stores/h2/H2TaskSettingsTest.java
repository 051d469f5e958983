package dev.synod.stores.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.conformance.TaskStoreUnderTest;
import dev.synod.patterns.conformance.TaskUpgradeContract;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compatibility modes, files, the clock, and the cost of a claim. */
class H2TaskSettingsTest implements TaskStoreUnderTest {
  private final JdbcDataSource database = new JdbcDataSource();
  private H2Tasks store;

  /** Returns a connection that keeps the database open. */
  private Connection open(String url) throws SQLException {
    database.setURL("jdbc:h2:" + url);
    Connection keptOpen = database.getConnection();
    H2Tasks.createSchema(database);
    H2Tasks.createSchema(database);
    store = H2Tasks.over(database);
    return keptOpen;
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() throws SQLException {
    Connection connection = database.getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
        "MODE=MySQL;DATABASE_TO_LOWER=TRUE;IGNORECASE=TRUE",
        "DATABASE_TO_UPPER=FALSE",
        "TIME ZONE=+13:00;AUTOCOMMIT=OFF"
      })
  @Large
  void tasksRunInOrderWithOtherSettings(String settings) throws Exception {
    open("mem:task-settings;" + settings + ";DB_CLOSE_DELAY=-1").close();
    try {
      add(task("a", "key"), task("A", "key"), task("a ", "key"), task("later", null, LONG));
      finish(claimOnly("a"));
      assertThat(complete(claimOnly("A"))).isTrue();
      claimOnly("a ");
      assertThat(store.cleanUp(QUEUE, Duration.ZERO, 9)).isEqualTo(2);
      assertThat(store.statistics(QUEUE).running()).isOne();
      assertThat(store.queues()).containsExactly(QUEUE);
      TaskUpgradeContract.useEveryFeature(store);
    } finally {
      try (Connection connection = database.getConnection()) {
        Sql.update(connection, "shutdown");
      }
    }
  }

  @Test
  void aFileKeepsTasksAndTokensAndSurvivesAnInterrupt(@TempDir Path folder) throws SQLException {
    String url = "async:" + folder.resolve("tasks") + ";WRITE_DELAY=0";
    Connection keptOpen = open(url);
    add(task("a", "key"), task("b", "key"));
    Thread.currentThread().interrupt();
    TaskLease first = claimOnly("a");
    assertThat(Thread.interrupted()).isTrue();
    keptOpen.close();

    finish(first);
    assertThat(claimOnly("b").token()).isGreaterThan(first.token());
  }

  @Test
  void aWriteDelayAndMissingTablesAreRejected(@TempDir Path folder) {
    database.setURL("jdbc:h2:" + folder.resolve("delayed"));
    assertThatThrownBy(() -> H2Tasks.over(database))
        .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.isTransient()).isFalse())
        .hasMessageContaining("H2Tasks.createSchema");
    H2Tasks.createSchema(database);
    assertThatThrownBy(() -> H2Tasks.over(database)).hasMessageContaining("Set WRITE_DELAY=0");
  }

  @Test
  @Large
  void aClaimLocksOnlyItsTasksAndPassesAnyNumberOfLockedOnes() throws SQLException {
    try (Connection open = open("mem:task-cost")) {
      add(IntStream.range(0, 2_000).mapToObj(n -> task("" + n)).toArray(NewTask[]::new));
      Sql.update(open, "set query_statistics true");
      assertThat(ids(poll(1, LONG).claimed())).containsExactly("0");
      String locking =
          "select sql_statement from information_schema.query_statistics"
              + " where sql_statement like '%skip locked%'";
      assertThat(Sql.query(open, locking, row -> row.getString(1)))
          .isNotEmpty()
          .allMatch(sql -> sql.contains("where seq = any("));

      open.setAutoCommit(false);
      Sql.numbers(open, "select seq from synod_task where seq < 2000 for update");
      assertThat(ids(poll(1, LONG).claimed())).containsExactly("1999");
    }
  }

  @Test
  void aDelayCountsFromTheCallAndNotFromTheStartOfTheTransaction() throws SQLException {
    try (Connection open = open("mem:task-clock")) {
      open.setAutoCommit(false);
      store.add(open, List.of(task("first")));
      Sql.numbers(open, "select " + H2Rows.NOW);
      await(
          "the clock advances in the transaction",
          () -> store.find(open, QUEUE, "first").orElseThrow().age().compareTo(SHORT) > 0);
      store.add(open, List.of(task("second", null, LONG)));

      List<Long> due = Sql.numbers(open, "select due_at from synod_task order by seq");
      assertThat(Duration.ofNanos(1_000 * (due.get(1) - due.get(0))))
          .isGreaterThan(LONG.plus(SHORT));
    }
  }
}
