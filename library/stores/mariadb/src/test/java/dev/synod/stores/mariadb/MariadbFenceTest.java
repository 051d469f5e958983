package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.guard.FenceColumn;
import dev.synod.patterns.guard.JdbcFence;
import dev.synod.patterns.guard.StaleTokenException;
import dev.synod.patterns.observation.Observer;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;

/** The guards on JDBC, on a server whose collations and isolation are as they come. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@UsesSharedServer
@Essential
class MariadbFenceTest {

  private final FenceColumn column = new FenceColumn("stock", "id", "fence", Observer.none());
  private MariaDbDataSource database;
  private JdbcFence fence;
  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    MysqlServer server = MysqlServer.shared();
    server.administer(
        "drop database if exists fence", "create database fence character set utf8mb4");
    database = server.source("fence");
    fence = new JdbcFence(database::getConnection, Observer.none());
    connection = database.getConnection();
    execute(connection, "create table stock (id int primary key, owner varchar(10))");
    execute(connection, "insert into stock values (17, null)");
    execute(connection, column.ddl());
    execute(connection, JdbcFence.DDL);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private String owner() throws SQLException {
    try (Connection other = database.getConnection();
        Statement statement = other.createStatement();
        ResultSet row = statement.executeQuery("select owner from stock where id = 17")) {
      row.next();
      return String.valueOf(row.getString(1));
    }
  }

  private void write(Connection through, long token, String owner) throws SQLException {
    column.update(through, 17, token, new TreeMap<>(Map.of("owner", owner)));
  }

  /** At REPEATABLE READ the transaction goes on to see the row as it was at its first read. */
  @ParameterizedTest
  @ValueSource(strings = {"OFF", "ON"})
  void aLateWriterIsToldSoThoughItHasReadTheRowBefore(String snapshotIsolation)
      throws SQLException {
    execute(connection, "set session innodb_snapshot_isolation = " + snapshotIsolation);
    connection.setAutoCommit(false);
    execute(connection, "select * from stock");
    try (Connection later = database.getConnection()) {
      write(later, 2, "bob");
    }

    assertThatExceptionOfType(StaleTokenException.class)
        .isThrownBy(() -> write(connection, 1, "alice"))
        .satisfies(stale -> assertThat(stale.greatest()).isEqualTo(2));
    connection.rollback();

    assertThat(owner()).isEqualTo("bob");
  }

  /** The collation as it comes folds case, accents, and blanks at the end. */
  @Test
  void namesThatTheCollationFoldsAreDifferentResources() {
    fence.admit("order/aB", 200);

    for (String other : List.of("order/ab", "order/AB", "order/aB ", "order/\u00e4B")) {
      fence.admit(other, 100);
      assertStale(other, 99);
    }
    assertStale("order/aB", 199);
  }

  @Test
  void longNamesAndThoseOfOtherScriptsAreRemembered() {
    String end = "x".repeat(250);
    for (String name :
        List.of("a" + end, "b" + end, end + "a", end + "b", "\ud83d\ude00", "\ud83d\ude01")) {
      fence.admit(name, 2);
      assertStale(name, 1);
    }
  }

  @Test
  void tokensInRowsByTheBareNameStillCount() throws SQLException {
    execute(connection, "insert into synod_fence values ('order/17', 50)");

    assertStale("order/17", 49);
    fence.admit("order/17", 50);
    fence.admit("order/17", 51);
    assertStale("order/17", 50);
  }

  private void assertStale(String resource, long token) {
    assertThatExceptionOfType(StaleTokenException.class)
        .isThrownBy(() -> fence.admit(resource, token));
  }
}
