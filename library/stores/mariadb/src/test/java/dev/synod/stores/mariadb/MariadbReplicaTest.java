package dev.synod.stores.mariadb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.MysqlServer;
import dev.synod.patterns.commit.Branch;
import dev.synod.patterns.commit.JdbcParticipant;
import dev.synod.patterns.commit.ParticipantException;
import dev.synod.patterns.commit.TransactionId;
import dev.synod.patterns.commit.Vote;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A primary and its replica. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
class MariadbReplicaTest implements StoreUnderTest {

  private static final int CLAIMS = 50;

  private MysqlServer primary;
  private MysqlServer replica;
  private HikariDataSource connections;
  private MariadbStore store;

  @BeforeEach
  void start() {
    primary = MysqlServer.mariadb("--server-id=1", "--log-bin=binlog", "--sync-binlog=1");
    replica = MysqlServer.mariadb("--server-id=2", "--read-only=ON");
    connections = StoreDatabase.pool(primary, "synod", 2);
    store = MariadbStore.over(connections);
  }

  @AfterEach
  void end() {
    connections.close();
    primary.close();
    replica.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {}

  private Replication replication() {
    return MariadbStore.over(connections).capabilities().replication();
  }

  private void attachReplica() {
    replica.administer(
        "set global rpl_semi_sync_slave_enabled = on",
        "change master to master_host = '127.0.0.1', master_port = "
            + primary.port()
            + ", master_user = 'root', master_use_gtid = slave_pos",
        "start slave");
    await(
        "the replica is attached",
        () -> primary.show("show global status like 'Slaves_connected'", "Value").equals("1"));
  }

  private void waitForReplicas() {
    primary.administer(
        "set global rpl_semi_sync_master_wait_point = 'AFTER_SYNC'",
        "set global rpl_semi_sync_master_timeout = 18446744073709551615",
        "set global rpl_semi_sync_master_enabled = on");
  }

  /** After its restart the server has what no replica has: every answer must wait for one. */
  @Test
  void whatIsSeenAfterACrashIsUnknownUntilAReplicaHasIt() throws SQLException {
    connections.close();
    connections = StoreDatabase.pool(primary, primary.port(), "synod", 1, "socketTimeout=1000");
    attachReplica();
    waitForReplicas();
    await("it is waited for", () -> replication() == Replication.LINEARIZABLE);
    store = MariadbStore.over(connections);
    applied(claim("before", 1));
    replica.administer("stop slave");
    assertThat(store.read("before")).as("in a session that has waited").isPresent();
    assertThat(store.apply(claim("key", 1))).isInstanceOf(Result.Unknown.class);

    primary.killAndRestart();
    waitForReplicas();
    assertThat(primary.show("select count(*) as n from synod.synod_entry", "n")).isEqualTo("2");
    await("the lost connections are replaced", this::isConnected);
    for (Operation operation : List.of(claim("key", 1), claim("key", 2), claim("other", 3))) {
      assertThat(store.apply(operation)).isInstanceOf(Result.Unknown.class);
    }
    assertThat(store.applyAll(List.of(claim("a", 4), claim("key", 5))))
        .isInstanceOf(Answer.Unknown.class);
    assertThatExceptionOfType(StoreException.class).isThrownBy(() -> store.read("key"));
    assertThatExceptionOfType(StoreException.class).isThrownBy(() -> store.byKey("", "", 1));
    assertThatExceptionOfType(StoreException.class).isThrownBy(() -> store.due("", 1));
    assertThatThrownBy(this::readInATransaction)
        .isInstanceOfAny(SQLException.class, StoreException.class);

    attachReplica();
    await("a replica has it", () -> store.apply(claim("key", 1)) instanceof Result.Applied);
    assertThat(store.read("key")).isPresent();
    readInATransaction();
  }

  @Test
  void aPartOfATransactionIsNoVoteBeforeAReplicaHasIt() throws SQLException {
    connections.close();
    connections = StoreDatabase.pool(primary, primary.port(), "synod", 1, "socketTimeout=1000");
    attachReplica();
    waitForReplicas();
    await("it is waited for", () -> replication() == Replication.LINEARIZABLE);
    primary.administer("create table synod.account (balance int)");
    JdbcParticipant database = new JdbcParticipant("database", connections::getConnection);

    for (boolean attached : new boolean[] {true, false}) {
      TransactionId transaction = new TransactionId(nonce(1), nonce(attached ? 1 : 2));
      try (Branch<Connection> part = database.begin(transaction);
          Statement statement = part.resource().createStatement()) {
        statement.execute("insert into account values (1)");
        if (attached) {
          assertThat(part.prepare()).isInstanceOf(Vote.Prepared.class);
        } else {
          replica.administer("stop slave");
          assertThatExceptionOfType(ParticipantException.class).isThrownBy(part::prepare);
        }
      }
    }
  }

  /** At the latest, the commit waits; what was read before it counts only then. */
  private void readInATransaction() throws SQLException {
    try (Connection connection = begin()) {
      assertThat(store.joining(connection).read("key")).isPresent();
      connection.commit();
    }
  }

  private Connection begin() throws SQLException {
    Connection connection = connections.getConnection();
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }

  /** A row that each of them wrote would stay locked until the commit. */
  @Test
  void transactionsWithDifferentKeysDoNotWaitForEachOther() throws SQLException {
    attachReplica();
    waitForReplicas();
    await("it is waited for", () -> replication() == Replication.LINEARIZABLE);
    store = MariadbStore.over(connections);

    try (Connection first = begin();
        Connection second = begin()) {
      for (int nonce = 1; nonce <= 2; nonce++) { // applied, and refused
        Class<?> answer = nonce == 1 ? Result.Applied.class : Result.Refused.class;
        assertThat(store.joining(first).apply(claim("one", nonce))).isInstanceOf(answer);
        assertThat(store.joining(second).apply(claim("two", nonce))).isInstanceOf(answer);
      }
      second.commit();
      first.commit();
    }

    assertThat(store.byKey("", "", 9)).extracting(Entry::key).containsExactly("one", "two");
  }

  private boolean isConnected() {
    try (Connection connection = connections.getConnection()) {
      return connection.isValid(1);
    } catch (SQLException lost) {
      return false;
    }
  }

  @Test
  void whatAReplicaIsWaitedForSurvivesTheLossOfThePrimary() {
    assertThat(replication()).isEqualTo(Replication.SINGLE_NODE);
    attachReplica();
    assertThat(replication()).isEqualTo(Replication.ASYNC_REPLICA);
    waitForReplicas();
    await("it is waited for", () -> replication() == Replication.LINEARIZABLE);

    long last = 0;
    for (int number = 1; number <= CLAIMS; number++) {
      last = applied(claim("key" + number, number)).revision();
    }
    primary.close();
    connections.close();
    failOver();

    for (int number = 1; number <= CLAIMS; number++) {
      assertThat(entry("key" + number).heldBy(nonce(number))).as("key %d", number).isTrue();
    }
    assertThat(applied(claim("another", 100)).revision()).isGreaterThan(last);
  }

  private void failOver() {
    replica.administer("stop slave io_thread");
    await(
        "the replica has worked off what it received",
        () ->
            replica
                .show("show slave status", "Exec_Master_Log_Pos")
                .equals(replica.show("show slave status", "Read_Master_Log_Pos")));
    connections = StoreDatabase.pool(replica, "synod", 2);
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> MariadbStore.over(connections))
        .withMessageContaining("read_only=ON");
    replica.administer("set global read_only = off");
    store = MariadbStore.over(connections);
  }
}
