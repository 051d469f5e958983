package dev.synod.stores.mariadb;

import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.TaskStoreUnderTest;
import dev.synod.patterns.conformance.TaskUpgradeContract;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** InnoDB's locks and snapshots at REPEATABLE READ, through a pool with unusual settings. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@UsesSharedServer
class MariadbTaskSessionTest implements TaskStoreUnderTest {
  private final MysqlServer server;
  private TaskDatabase database;

  MariadbTaskSessionTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() throws SQLException {
    database =
        TaskDatabase.open(
            server,
            config -> {
              config.setJdbcUrl(
                  config.getJdbcUrl() + "&useAffectedRows=true&useServerPrepStmts=true");
              config.setAutoCommit(false);
              config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
              config.setConnectionInitSql(
                  "set time_zone = '+13:00', sql_mode = 'ANSI_QUOTES', innodb_lock_wait_timeout = 1"
                      + " /*M! , innodb_snapshot_isolation = on */");
            });
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Override
  public TaskStore store() {
    return database.store();
  }

  @Override
  public Connection connection() throws SQLException {
    return database.begin(TRANSACTION_REPEATABLE_READ);
  }

  @Test
  void duplicatesAndUnknownIdsDelayNeitherProducersNorWorkers() throws SQLException {
    add(task("m"));
    try (Connection open = connection()) {
      assertThat(store().add(open, List.of(task("m")))).containsExactly(false);
      assertThat(store().find(open, QUEUE, "m")).isPresent();
      assertThat(store().find(open, QUEUE, "c")).isEmpty();
      assertThat(store().cancel(open, QUEUE, "x")).isFalse();

      finish(claimOnly("m"));
      add(task("b"), task("l"), task("n"), task("y"));
      assertThat(claimAll()).hasSize(4);
      open.commit();
    }
    add(task("x"));
  }

  /** With the index on the state, MariaDB would lock the gap in which a claim inserts. */
  @Test
  void anOpenCompletionLocksNoGap() throws SQLException {
    add(IntStream.range(0, 40).mapToObj(n -> task("" + n, "" + n)).toArray(NewTask[]::new));
    for (int round = 0; round < 20; round++) {
      TaskLease first = poll(1, LONG).claimed().getFirst().lease();
      try (Connection open = connection()) {
        assertThat(store().complete(open, QUEUE, first)).isTrue();
        finish(poll(1, LONG).claimed().getFirst().lease());
        open.commit();
      }
    }
  }

  @Test
  void callsActOnTasksThatChangedAfterTheSnapshot() throws SQLException {
    add(task("renewed"));
    TaskLease lease = claimOnly("renewed");
    try (Connection open = connection()) {
      takeSnapshot(open);
      renew(lease, LONG);
      add(task("newer"), task("duplicate"));

      assertThat(store().complete(open, QUEUE, lease)).isTrue();
      assertThat(store().cancel(open, QUEUE, "newer")).isTrue();
      assertThat(store().add(open, List.of(task("duplicate")))).containsExactly(false);
      assertThat(store().find(open, QUEUE, "duplicate")).isPresent();
      open.commit();
    }
    claimOnly("duplicate");
  }

  @Test
  void theLockOfARejectedCancellationLosesNoSettlement() throws SQLException {
    add(task("a"));
    Settlement done = new Settlement.Completed(claimOnly("a"));
    try (Connection open = connection()) {
      assertThat(store().cancel(open, QUEUE, "a")).isFalse();

      Poll poll = new Poll(QUEUE, List.of(done), List.of(), LONG, 1, 0);
      assertThat(store().poll(poll).skipped()).containsExactly(done);
    }
    finish(done.lease());
  }

  @Test
  void anAdditionThatFailsHalfwayLeavesNoId() throws SQLException {
    try (Connection blocker = connection();
        Connection open = connection()) {
      Sql.numbers(blocker, "select seq from synod_task for update");

      assertThatThrownBy(() -> store().add(open, List.of(task("a"))))
          .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.isTransient()).isTrue())
          .hasMessageContaining("Lock wait timeout");
      open.commit();
    }
    add(task("a"));
    claimOnly("a");
  }

  @Test
  void anAdditionJoinsAnExplicitTransactionAndKeepsItsLastInsertId() throws SQLException {
    try (Connection open = connection()) {
      open.setAutoCommit(true);
      Sql.update(open, "start transaction");
      Sql.update(open, "do last_insert_id(777777)");

      store().add(open, List.of(task("a")));
      store().add(open, List.of(task("b")), new Lane(1, "tenant"));

      assertThat(Sql.numbers(open, "select last_insert_id()")).containsExactly(777777L);
      Sql.update(open, "rollback");
    }
    assertThat(claimAll()).isEmpty();
  }

  @Test
  void anAdditionToALaneLocksNoOtherTaskAndIsUndoneIfItFailsHalfway() throws SQLException {
    add(task("a"), task("z"));
    try (Connection blocker = connection();
        Connection open = connection()) {
      store().add(blocker, List.of(task("m")), new Lane(0, "other"));
      open.setAutoCommit(true);
      store().add(open, List.of(task("n")), new Lane(1, ""));
      assertThat(ids(claimAll())).containsExactly("n", "a", "z");

      // The procedure does not insert into this gap, but the statement that sets the lane does.
      String gap = "force index (by_slot) where queue = ? and slot > '500z' for update";
      Sql.numbers(blocker, "select seq from synod_task " + gap, QUEUE);
      for (boolean autoCommit : List.of(true, false)) {
        open.setAutoCommit(autoCommit);
        assertThatThrownBy(() -> store().add(open, List.of(task("b")), new Lane(-1, "")))
            .hasMessageContaining("Lock wait timeout");
      }
      open.commit();
    }
    assertThat(store().find(QUEUE, "b")).isEmpty();
  }

  @Test
  void lanesPausesAndSchedulesWorkWithTheseSettings() throws Exception {
    TaskUpgradeContract.useEveryFeature(store());
  }

  @Test
  void theTimeZoneOfASessionDoesNotChangeADelay() throws SQLException {
    try (Connection west = connection()) {
      Sql.update(west, "set time_zone = '-11:00'");
      store().add(west, List.of(task("now"), task("later", null, LONG)));
      west.commit();
      Sql.update(west, "set time_zone = '+13:00'");
    }
    assertThat(claimAll()).extracting(ClaimedTask::attempt).containsExactly(1);
    assertThat(stored("later").dueIn()).isBetween(LONG.dividedBy(2), LONG);
  }
}
