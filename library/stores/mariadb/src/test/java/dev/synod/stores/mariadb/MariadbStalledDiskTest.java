package dev.synod.stores.mariadb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.patterns.conformance.StalledCalls;
import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.stores.jdbc.JdbcStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.DiskStall;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.mariadb.jdbc.MariaDbDataSource;

/** InnoDB shows a commit before it is on disk, unless the commit goes through the binary log. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
class MariadbStalledDiskTest {

  /** A stalled update of a table's statistics blocks all its readers, which would hide defects. */
  private static final String NO_STATISTICS = "--innodb-stats-persistent=0";

  @Nested
  class MariadbDefaults extends Configuration {
    @Override
    MysqlServer start() {
      return MysqlServer.mariadb(NO_STATISTICS);
    }

    @Test
    @RequiresTool("strace")
    void theContractRejectsAStoreThatReportsWhatItSees() {
      other = new JdbcStore(new MariadbDialect(pool, false), store.capabilities());

      assertThatThrownBy(() -> stallAndCrash(StalledCalls.expectingViolation()))
          .hasMessageContaining("reported a write that is not on disk");
    }

    @Test
    @RequiresTool("strace")
    void patternsDoNotActOnAWriteThatTimedOut() throws Exception {
      server.administer("use stall", StepGuard.DDL);
      MariadbStore timed = MariadbStore.over(pool, Schema.DEFAULT, Duration.ofMillis(500));
      AtomicInteger charges = new AtomicInteger();
      StalledCalls calls = new StalledCalls();
      try (DiskStall stall = stallLog()) {
        calls.start(
            "lock", () -> DistributedLock.over(timed).tryAcquire("stock", LONG).isPresent());
        calls.start("idempotent action", () -> charge(timed, charges) > 0);
        for (String attempt : List.of("first", "second")) {
          calls.start(attempt + " step", () -> guarded("reserve", false));
          calls.start(attempt + " compensation", () -> guarded("ship", true));
        }
        stall.awaitBlockedWrite();
        calls.crashAndVerify(
            stall,
            () -> {
              // A retry that outlives the restart would rightly run the action.
              timed.close();
              killAndRestart();
            });
      }

      untilKnown(claim("reconnected", 1));
      charge(store, charges);
      assertThat(charges).hasValueLessThan(2);
    }

    private int charge(CoordinationStore over, AtomicInteger charges) throws InterruptedException {
      Idempotency.over(over)
          .run(
              new IdempotencyScope("shop", "charge"),
              new IdempotencyKey("1"),
              "",
              () -> "charge " + charges.incrementAndGet());
      return charges.get();
    }

    private boolean guarded(String step, boolean undo) throws Exception {
      try (Connection connection = pool.getConnection()) {
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(false);
        if (undo) {
          StepGuard.undoes(connection, step);
        } else {
          StepGuard.begins(connection, step);
        }
        connection.commit();
        return true;
      }
    }

    /** Both attempts start before either writes, so the time of the write fits both. */
    @Test
    @RequiresTool("strace")
    void aRetryThatOverlapsItsFirstAttemptWaitsForTheDisk() throws Exception {
      List<CoordinationStore> clients = List.of(store, otherClient());
      String waiting =
          "select count(*) n from information_schema.processlist where state like '%metadata lock'";
      StalledCalls calls = new StalledCalls();
      try (Connection blocker = server.source("stall").getConnection();
          DiskStall stall = stallLog()) {
        Sql.update(blocker, "lock tables synod_entry write");
        for (CoordinationStore client : clients) {
          calls.start("attempt", () -> client.apply(claim("key", 1)) instanceof Result.Applied);
        }
        await("both attempts wait", () -> server.show(waiting, "n").equals("2"));
        Sql.update(blocker, "unlock tables");
        stall.awaitBlockedWrite();
        calls.crashAndVerify(stall, this::killAndRestart);
      }
    }

    @Test
    void firstAttemptsAndKnownEntriesNeedNoFlush() {
      long before = flushes();

      Entry held = applied(claim("key", 1));
      applied(Operation.renew(held, nonce(2), LONG));
      refused(claim("key", 3));
      applied(Operation.release(held, nonce(4)));
      applied(claim("key", 5));
      store.applyAll(List.of(claim("a", 6), claim("b", 7)));
      assertThat(store.byKey("", "", 9)).hasSize(3);
      assertThat(store.read("absent")).isEmpty();

      assertThat(flushes()).isEqualTo(before);
    }

    @Test
    void aClientThatPollsAHeldLockFlushesOnceAndLeavesNoRow() {
      otherClient().apply(claim("key", 1));
      long before = flushes();

      for (int poll = 0; poll < 10; poll++) {
        refused(claim("key", 2));
      }

      assertThat(store.byKey("", "", 9)).hasSize(1);
      assertThat(flushes()).isEqualTo(before + 1);
    }

    @Test
    void aUserWhoCannotWriteCanStillRead() throws SQLException {
      applied(claim("key", 1));
      server.administer("create user reader", "grant select, execute on stall.* to reader");
      String url = "jdbc:mariadb://127.0.0.1:" + server.port() + "/stall?user=reader";

      assertThat(MariadbStore.over(new MariaDbDataSource(url)).read("key")).isPresent();
    }

    @Test
    void aReadOnlyTransactionFlushesOnAnotherConnection() throws SQLException {
      otherClient().apply(claim("key", 1));
      long before = flushes();
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        Sql.update(connection, "start transaction read only");

        assertThat(store.joiningAtHigherIsolation(connection).read("key")).isPresent();

        assertThat(flushes()).isEqualTo(before + 1);
        connection.commit();
      }
    }

    @Test
    void aReadOnlyTransactionOnAnotherServerIsNotCoveredByTheStoresFlush() throws SQLException {
      try (MysqlServer tenant = start()) {
        tenant.administer("create database tenant");
        MariadbStore.createSchema(tenant.source("tenant"));
        MariadbStore.over(tenant.source("tenant")).apply(claim("key", 1));
        try (Connection connection = tenant.connect("tenant")) {
          connection.setAutoCommit(false);
          Sql.update(connection, "start transaction read only");

          assertThatThrownBy(() -> store.joiningAtHigherIsolation(connection).read("key"))
              .hasMessageContaining("Use a read-write transaction");
        }
      }
    }

    /** MySQL's driver rejects the write itself, without the server's error code. */
    @Test
    void aReadOnlyConnectionOfMysqlsDriverFlushesOnAnotherConnection() throws SQLException {
      otherClient().apply(claim("key", 1));
      long before = flushes();
      String url =
          "jdbc:mysql://127.0.0.1:" + server.port() + "/stall?user=root&useLocalSessionState=true";
      try (Connection connection = DriverManager.getConnection(url)) {
        connection.setReadOnly(true);
        connection.setAutoCommit(false);

        assertThat(store.joiningAtHigherIsolation(connection).read("key")).isPresent();

        assertThat(flushes()).isEqualTo(before + 1);
      }
    }

    @Test
    void readsContinueWhileTheServerIsReadOnly() throws SQLException {
      applied(claim("key", 1));
      server.administer("create user shop", "grant all on stall.* to shop");
      String url = "jdbc:mariadb://127.0.0.1:" + server.port() + "/stall?user=shop";
      MariadbStore shop = MariadbStore.over(new MariaDbDataSource(url));
      server.administer("set global read_only = on");
      try {
        assertThat(shop.read("key")).isPresent();
      } finally {
        server.administer("set global read_only = off");
      }
    }

    @Test
    void aTransactionThatRollsBackDoesNotMakeAnEntryKnown() throws SQLException {
      otherClient().apply(claim("key", 1));
      try (Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        assertThat(store.joiningAtHigherIsolation(connection).read("key")).isPresent();
        connection.rollback();
      }
      long before = flushes();

      entry("key");

      assertThat(flushes()).isEqualTo(before + 1);
    }
  }

  @Nested
  class MariadbWithABinaryLogForOtherDatabases extends Configuration {
    @Override
    MysqlServer start() {
      return MysqlServer.mariadb(
          NO_STATISTICS, "--log-bin=binlog", "--sync-binlog=1", "--binlog-do-db=logged");
    }

    @Test
    void aDatabaseInTheBinaryLogNeedsNoFlush() {
      try (HikariDataSource logged = StoreDatabase.pool(server, "logged", 1)) {
        MariadbStore.over(logged).apply(claim("key", 1));
        MariadbStore reader = MariadbStore.over(logged);
        long before = flushes();

        assertThat(reader.read("key")).isPresent();

        assertThat(flushes()).isEqualTo(before);
      }
    }
  }

  @Nested
  @Tag("soak")
  class MariadbWithABinaryLog extends Configuration {
    @Override
    MysqlServer start() {
      return MysqlServer.mariadb(NO_STATISTICS, "--log-bin=binlog", "--sync-binlog=1");
    }
  }

  @Nested
  class MysqlDefaults extends Configuration {
    @Override
    MysqlServer start() {
      return mysql(NO_STATISTICS);
    }

    @Test
    void theBinaryLogMakesAFlushUnnecessary() {
      other.apply(claim("key", 1));
      long before = flushes();

      refused(claim("key", 2));

      assertThat(flushes()).isEqualTo(before);
    }

    @Test
    void mariadbsRecoveryDefectIsNotReported() {
      assertThat(store.limitations()).isEmpty();
    }
  }

  @Nested
  @Tag("soak")
  class MysqlWithoutABinaryLog extends Configuration {
    @Override
    MysqlServer start() {
      return mysql(NO_STATISTICS, "--skip-log-bin");
    }
  }

  private static MysqlServer mysql(String... options) {
    return MysqlServer.mysql(options).orElseGet(() -> abort("MySQL is not installed"));
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Configuration implements StalledDiskContract {
    MysqlServer server;
    HikariDataSource pool;
    MariadbStore store;
    CoordinationStore other;

    abstract MysqlServer start();

    @BeforeAll
    void startServer() {
      server = start();
    }

    @AfterAll
    void stopServer() {
      if (server != null) {
        server.close();
      }
    }

    @BeforeEach
    void open() {
      pool = StoreDatabase.pool(server, "stall", STALLED_CALLS);
      StoreDatabase.empty(server, "stall");
      store = MariadbStore.over(pool);
      other = MariadbStore.over(pool);
    }

    @AfterEach
    void close() {
      pool.close();
    }

    /** In these tests, only a flush deletes a row. */
    long flushes() {
      return Long.parseLong(server.show("show global status like 'Com_delete'", "Value"));
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    @Override
    public CoordinationStore otherClient() {
      return other;
    }

    @Override
    public DataSource database() {
      return pool;
    }

    @Override
    public DiskStall stallLog() {
      return server.stallLog();
    }

    @Override
    public void killAndRestart() {
      server.killAndRestart();
    }

    @Override
    public void tick() {}
  }
}
