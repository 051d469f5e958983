package dev.synod.stores.mariadb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.commit.JdbcParticipant;
import dev.synod.patterns.commit.Participant;
import dev.synod.patterns.commit.ParticipantException;
import dev.synod.patterns.commit.TransactionId;
import dev.synod.patterns.commit.TransferContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Transactions over two databases of a server that ends a part only where it was prepared. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@ParameterizedClass(autoCloseArguments = false)
@MethodSource("dev.synod.fixtures.MysqlServer#ofEachDistribution")
@UsesSharedServer
@Essential
class MariadbCommitTest implements TransferContract<Connection> {

  private final MysqlServer server;

  private static final List<String> NAMES = List.of("orders", "stock");

  private HikariDataSource connections;
  private MariadbStore store;

  MariadbCommitTest(MysqlServer server) {
    this.server = server;
  }

  @BeforeEach
  void open() {
    connections = StoreDatabase.pool(server, "decisions", 12);
    StoreDatabase.empty(server, "decisions");
    for (String name : NAMES) {
      server.administer(
          "create database if not exists " + name,
          "drop table if exists " + name + ".account",
          "create table " + name + ".account (balance int not null)",
          "insert into " + name + ".account values (" + TOTAL / 2 + ")");
    }
    store = MariadbStore.over(connections);
  }

  @AfterEach
  void close() {
    store.close();
    connections.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public List<Participant<Connection>> databases() throws SQLException {
    return List.of(participant("orders"), participant("stock"));
  }

  private Participant<Connection> participant(String name) throws SQLException {
    return new JdbcParticipant(name, server.source(name)::getConnection);
  }

  @Override
  public List<Participant<Connection>> databasesAfterLongWork() {
    return NAMES.stream().map(this::participantAnHourAgo).toList();
  }

  private Participant<Connection> participantAnHourAgo(String name) {
    return new JdbcParticipant(
        name,
        () -> {
          Connection connection = server.source(name).getConnection();
          try (Statement statement = connection.createStatement()) {
            statement.execute("set timestamp = unix_timestamp() - 3600");
          }
          return connection;
        });
  }

  @Override
  public void add(Connection account, int amount) throws SQLException {
    try (account;
        Statement statement = account.createStatement()) {
      statement.executeUpdate("update account set balance = balance + " + amount);
    }
  }

  @Override
  public List<Integer> balances() throws SQLException {
    List<Integer> balances = new ArrayList<>();
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement()) {
      for (String name : NAMES) {
        try (ResultSet row = statement.executeQuery("select balance from " + name + ".account")) {
          row.next();
          balances.add(row.getInt(1));
        }
      }
    }
    return balances;
  }

  @Override
  public void restart() {
    server.killAndRestart();
  }

  /** After a crash it would have forgotten that it is prepared. */
  @Test
  void aServerThatForgetsPreparedPartsIsRefused() throws SQLException {
    String setting = "set global innodb_flush_log_at_trx_commit = ";
    Participant<Connection> orders = participant("orders");
    server.administer(setting + 0);
    try {
      assertThatExceptionOfType(ParticipantException.class)
          .isThrownBy(() -> orders.begin(new TransactionId(nonce(1), nonce(1))))
          .withMessageContaining("innodb_flush_log_at_trx_commit is 0");
    } finally {
      server.administer(setting + 2);
    }
  }

  /** So that what the store keeps is committed with the rest. */
  @Test
  void aStoreJoinsAPart() throws SQLException {
    Participant<Connection> orders = participant("orders");
    Participant<Connection> decisions =
        new JdbcParticipant(
            "decisions",
            () -> {
              Connection connection = connections.getConnection();
              connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
              return connection;
            });

    undisturbed()
        .run(transaction -> {
          add(transaction.join(orders), -1);
          CoordinationStore joined = store.joining(transaction.join(decisions));
          assertThat(joined.apply(claim("one", 1))).isInstanceOf(Result.Applied.class);
          assertThat(joined.severalKeys().orElseThrow().applyAll(List.of(claim("two", 2))))
              .isInstanceOf(Answer.AllApplied.class);
        });

    assertThat(store.read("one")).isPresent();
    assertThat(store.read("two")).isPresent();
  }
}
