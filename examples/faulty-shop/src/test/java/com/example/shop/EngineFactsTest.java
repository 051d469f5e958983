package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.fixtures.MysqlServer;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the guides state about PostgreSQL, MySQL and MariaDB, shown with two connections. */
@Large
class EngineFactsTest {

  private static final int READ_COMMITTED = Connection.TRANSACTION_READ_COMMITTED;
  private static final int REPEATABLE_READ = Connection.TRANSACTION_REPEATABLE_READ;
  private static final int SERIALIZABLE = Connection.TRANSACTION_SERIALIZABLE;
  private static final String SERIALIZATION_FAILURE = "40001";
  private static final String STOCK = "select stock from item where id = 1";
  private static final String SELL_ALL = "update item set stock = 0 where id = 1 and stock = 10";

  record Session(Connection connection) {
    void begin(int isolation) throws SQLException {
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(false);
    }

    int update(String sql) throws SQLException {
      try (Statement statement = connection.createStatement()) {
        return statement.executeUpdate(sql);
      }
    }

    /** Returns the first value of the result, or -1 if there is no row. */
    long read(String sql) throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery(sql)) {
        return row.next() ? row.getLong(1) : -1;
      }
    }

    /** Executes a statement and commits. Returns "committed", or the SQLState of the failure. */
    String finish(String sql) {
      try {
        update(sql);
        connection.commit();
        return "committed";
      } catch (SQLException failure) {
        return failure.getSQLState();
      }
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class EveryEngine {
    Session ann;
    Session bob;

    abstract String url();

    @BeforeEach
    void connect() throws SQLException {
      ann = new Session(DriverManager.getConnection(url()));
      bob = new Session(DriverManager.getConnection(url()));
      ann.update("drop table if exists item");
      ann.update("create table item (id serial primary key, stock int, code int unique)");
      ann.update("insert into item (stock) values (10), (10)");
    }

    @AfterEach
    void disconnect() throws SQLException {
      ann.connection().close();
      bob.connection().close();
    }

    /** Ann reads the stock, and then Bob commits a sale. */
    void staleRead(int isolation) throws SQLException {
      ann.begin(isolation);
      ann.read(STOCK);
      bob.update("update item set stock = 9 where id = 1");
    }

    /** Ann and Bob both read two rows, and each changes a different one. */
    List<String> writeSkew(int annsLevel, int bobsLevel) throws SQLException {
      ann.begin(annsLevel);
      bob.begin(bobsLevel);
      ann.read("select sum(stock) from item");
      bob.read("select sum(stock) from item");
      return together(
          "update item set stock = 0 where id = 1", "update item set stock = 0 where id = 2");
    }

    List<String> together(String anns, String bobs) {
      var first = CompletableFuture.supplyAsync(() -> ann.finish(anns));
      String second = bob.finish(bobs);
      return List.of(first.join(), second);
    }

    List<String> lockMissingRowAndInsert(int isolation) throws SQLException {
      ann.begin(isolation);
      bob.begin(isolation);
      ann.read("select id from item where id > 5 for update");
      bob.read("select id from item where id > 5 for update");
      return together("insert into item (id) values (6)", "insert into item (id) values (7)");
    }

    @Test
    void readCommittedLosesAnUpdate() throws SQLException {
      staleRead(READ_COMMITTED);
      assertThat(ann.finish("update item set stock = 9 where id = 1")).isEqualTo("committed");
    }

    @Test
    void readCommittedSeesTheLatestCommit() throws SQLException {
      staleRead(READ_COMMITTED);
      assertThat(ann.update(SELL_ALL)).isZero();
      assertThat(ann.read(STOCK + " for update")).isEqualTo(9);
      assertThat(ann.read(STOCK)).isEqualTo(9);
    }

    @Test
    void repeatableReadAllowsWriteSkew() throws SQLException {
      assertThat(writeSkew(REPEATABLE_READ, REPEATABLE_READ)).containsOnly("committed");
    }

    @Test
    void aCommonRowLockPreventsWriteSkewAtReadCommitted() throws SQLException {
      String total = "select sum(stock) from item";
      ann.begin(READ_COMMITTED);
      bob.begin(READ_COMMITTED);
      ann.read(STOCK + " for update");
      assertThat(bob.read(total)).isEqualTo(20);
      assertThat(bob.read(STOCK + " for update skip locked")).as("Bob must wait").isEqualTo(-1);
      ann.finish("update item set stock = 0 where id = 2");
      bob.read(STOCK + " for update");
      assertThat(bob.read(total)).isEqualTo(10);
    }

    @Test
    void serializableRollsOneBack() throws SQLException {
      assertThat(writeSkew(SERIALIZABLE, SERIALIZABLE))
          .containsExactlyInAnyOrder("committed", SERIALIZATION_FAILURE);
    }

    @Test
    void aMissingRowCannotBeLockedAtReadCommitted() throws SQLException {
      assertThat(lockMissingRowAndInsert(READ_COMMITTED)).containsOnly("committed");
    }

    @Test
    void aUniqueKeyAllowsSeveralNulls() throws SQLException {
      assertThat(ann.read("select count(*) from item where code is null")).isEqualTo(2);
    }

    @Test
    void anUpdateCountsARowThatItDoesNotChange() throws SQLException {
      assertThat(ann.update("update item set stock = 10 where id = 1")).isEqualTo(1);
    }

    @Test
    void aHigherIdCanCommitFirst() throws SQLException {
      ann.begin(READ_COMMITTED);
      ann.update("insert into item (stock) values (1)");
      bob.update("insert into item (stock) values (2)");
      long cursor = bob.read("select max(id) from item");
      ann.connection().commit();
      assertThat(bob.read("select id from item where stock = 1")).isBetween(1L, cursor - 1);
    }

    @Test
    void aLaterTimestampCanCommitFirst() throws SQLException {
      ann.update("alter table item add created timestamp(6) null");
      ann.begin(READ_COMMITTED);
      ann.update("insert into item (stock, created) values (1, current_timestamp(6))");
      bob.update("insert into item (stock, created) values (2, current_timestamp(6))");
      ann.connection().commit();
      assertThat(bob.read("select stock from item where created is not null order by created"))
          .isEqualTo(1);
    }
  }

  @Nested
  class OnPostgres extends EveryEngine {
    @Override
    String url() {
      return Postgres.url("engine");
    }

    @Test
    void theDefaultIsReadCommitted() throws SQLException {
      assertThat(ann.connection().getTransactionIsolation()).isEqualTo(READ_COMMITTED);
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"update item set stock = 9 where id = 1", SELL_ALL, STOCK + " for update"})
    void repeatableReadRejectsAChangedRow(String sql) throws SQLException {
      staleRead(REPEATABLE_READ);
      assertThat(ann.finish(sql)).isEqualTo(SERIALIZATION_FAILURE);
    }

    @Test
    void offsetPagesRepeatARowUnlessTheOrderIsUnique() throws SQLException {
      ann.update("insert into item (stock) select n % 3 from generate_series(1, 48) n");
      assertThat(pages("stock").stream().distinct()).hasSizeLessThan(50);
      assertThat(pages("stock, id")).doesNotHaveDuplicates();
    }

    private List<Long> pages(String order) throws SQLException {
      List<Long> ids = new ArrayList<>();
      for (int offset = 0; offset < 50; offset++) {
        ids.add(ann.read("select id from item order by " + order + " limit 1 offset " + offset));
      }
      return ids;
    }

    @Test
    void theSnapshotBeginsWithALockingRead() throws SQLException {
      ann.begin(REPEATABLE_READ);
      ann.read("select id from item where id = 2 for update");
      bob.update(SELL_ALL);
      assertThat(ann.read(STOCK)).isEqualTo(10);
    }

    @Test
    void aMissingRowCannotBeLockedAtRepeatableRead() throws SQLException {
      assertThat(lockMissingRowAndInsert(REPEATABLE_READ)).containsOnly("committed");
    }

    @Test
    void serializableDoesNotProtectFromAWeakerTransaction() throws SQLException {
      assertThat(writeSkew(SERIALIZABLE, READ_COMMITTED)).containsOnly("committed");
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "insert into item (stock) select %d where not exists (select from item where stock < 5)",
          "update item set stock = 0 where id = %d and (select sum(stock) from item) = 20"
        })
    void aSubqueryDoesNotMakeACheckAtomic(String sql) throws SQLException {
      ann.begin(READ_COMMITTED);
      assertThat(ann.update(sql.formatted(1))).isEqualTo(1);
      assertThat(bob.update(sql.formatted(2))).isEqualTo(1);
    }

    @Test
    void aDuplicateKeyAbortsTheTransactionUnlessOnConflictSkipsIt() throws SQLException {
      ann.begin(READ_COMMITTED);
      assertThat(ann.update("insert into item (id) values (1) on conflict do nothing")).isZero();
      assertThat(ann.finish("insert into item (id) values (1)")).isEqualTo("23505");
      assertThat(ann.finish(SELL_ALL)).isEqualTo("25P02");
    }
  }

  abstract static class InnoDb extends EveryEngine {
    MysqlServer server;

    abstract MysqlServer start(String... options);

    @BeforeAll
    void startServer() throws SQLException {
      server = start("--innodb-flush-log-at-trx-commit=2");
      try (Connection connection = DriverManager.getConnection(url().replace("/engine", "/"))) {
        new Session(connection).update("create database engine");
      }
    }

    @AfterAll
    void stopServer() {
      if (server != null) {
        server.close();
      }
    }

    @Test
    void theDefaultIsRepeatableRead() throws SQLException {
      assertThat(ann.connection().getTransactionIsolation()).isEqualTo(REPEATABLE_READ);
    }

    @Test
    void repeatableReadLosesAnUpdate() throws SQLException {
      staleRead(REPEATABLE_READ);
      assertThat(ann.finish("update item set stock = 9 where id = 1")).isEqualTo("committed");
    }

    @Test
    void locksAndUpdatesSeeTheLatestCommitButPlainReadsDoNot() throws SQLException {
      staleRead(REPEATABLE_READ);
      assertThat(ann.update(SELL_ALL)).isZero();
      assertThat(ann.read(STOCK + " for update")).isEqualTo(9);
      assertThat(ann.read(STOCK)).isEqualTo(10);
    }

    @Test
    void theSnapshotDoesNotBeginWithALockingRead() throws SQLException {
      ann.begin(REPEATABLE_READ);
      ann.read("select id from item where id = 2 for update");
      bob.update(SELL_ALL);
      assertThat(ann.read(STOCK)).isZero();
    }

    @Test
    void lockingAMissingRowEndsInADeadlock() throws SQLException {
      assertThat(lockMissingRowAndInsert(REPEATABLE_READ))
          .containsExactlyInAnyOrder("committed", SERIALIZATION_FAILURE);
    }

    @Test
    void aDuplicateKeyFailsOnlyTheStatement() throws SQLException {
      ann.begin(REPEATABLE_READ);
      assertThat(ann.finish("insert into item (id) values (1)")).isEqualTo("23000");
      assertThat(ann.finish(SELL_ALL)).isEqualTo("committed");
    }

    @Test
    void onDuplicateKeyUpdateCountsADuplicateLikeAnInsert() throws SQLException {
      String upsert = "insert into item (id) values (3) on duplicate key update id = id";
      assertThat(ann.update(upsert)).isEqualTo(1);
      assertThat(ann.update(upsert)).isEqualTo(1);
      assertThat(ann.update("insert ignore into item (id) values (3)")).isZero();
    }
  }

  @Nested
  @RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
  class OnMariadb extends InnoDb {
    private static final int RECORD_HAS_CHANGED = 1020;

    @Override
    MysqlServer start(String... options) {
      return MysqlServer.mariadb(options);
    }

    /** The default of the variable depends on the version. */
    @Override
    String url() {
      return "jdbc:mariadb://127.0.0.1:"
          + server.port()
          + "/engine?user=root&sessionVariables=innodb_snapshot_isolation=OFF";
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"update item set stock = 9 where id = 1", SELL_ALL, STOCK + " for update"})
    void snapshotIsolationRejectsAChangedRow(String sql) throws SQLException {
      ann.update("set innodb_snapshot_isolation = ON");
      staleRead(REPEATABLE_READ);
      assertThatThrownBy(() -> ann.update(sql))
          .hasFieldOrPropertyWithValue("errorCode", RECORD_HAS_CHANGED);
    }
  }

  @Nested
  @Integration
  class OnMysql extends InnoDb {
    @Override
    MysqlServer start(String... options) {
      return MysqlServer.mysql(options)
          .orElseGet(() -> Assumptions.abort("MySQL is not installed"));
    }

    @Override
    String url() {
      return "jdbc:mysql://127.0.0.1:" + server.port() + "/engine?user=root";
    }
  }
}
