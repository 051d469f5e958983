package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationConnection;
import org.postgresql.replication.PGReplicationStream;

/** The store says of itself what the settings of its server allow. */
@UsesSharedServer
class PostgresSettingsTest {

  private final PGSimpleDataSource connections = SharedEngine.engine().dataSource();

  private PostgresStore store() {
    return PostgresStore.over(connections, PostgresOptions.DEFAULT);
  }

  @Test
  void aServerThatForcesItsLogAndStandsAloneIsASingleNode() {
    assertThat(store().capabilities().durability()).isEqualTo(Durability.POWER_LOSS);
    assertThat(store().capabilities().replication()).isEqualTo(Replication.SINGLE_NODE);
  }

  @Test
  void aSessionThatCommitsAsynchronouslyKeepsNothingOverACrash() {
    connections.setOptions("-c synchronous_commit=off");

    assertThat(store().capabilities().durability()).isEqualTo(Durability.MEMORY);
  }

  @Test
  @Large
  void aLogWithoutWholePagesDoesNotSurviveTheLossOfPower() {
    try (PostgresServer engine = StoreDatabase.start("full_page_writes=off");
        PostgresStore torn = PostgresStore.over(engine.dataSource(), PostgresOptions.DEFAULT)) {
      assertThat(torn.capabilities().durability()).isEqualTo(Durability.PROCESS_CRASH);
    }
  }

  @Test
  void whoeverKnowsOfReplicasThatLagBehindCanSaySo() {
    assertThat(store().assumeAsyncReplicas().capabilities().replication())
        .isEqualTo(Replication.ASYNC_REPLICA);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          on           | true  | ''                |     |     | POWER_LOSS    | SINGLE_NODE
          on           | false | ''                |     |     | PROCESS_CRASH | SINGLE_NODE
          off          | true  | ''                |     |     | MEMORY        | SINGLE_NODE
          on           | true  | ''                | a   |     | POWER_LOSS    | ASYNC_REPLICA
          on           | true  | a                 | a   | cdc | POWER_LOSS    | LINEARIZABLE
          remote_apply | true  | a                 | a   |     | POWER_LOSS    | LINEARIZABLE
          remote_write | true  | a                 | a   |     | POWER_LOSS    | ASYNC_REPLICA
          local        | true  | a                 | a   |     | POWER_LOSS    | ASYNC_REPLICA
          on           | true  | a                 |     |     | POWER_LOSS    | LINEARIZABLE
          on           | true  | b                 | a   |     | POWER_LOSS    | ASYNC_REPLICA
          on           | true  | cdc               | a   | cdc | POWER_LOSS    | ASYNC_REPLICA
          on           | true  | cdc               |     | cdc | POWER_LOSS    | SINGLE_NODE
          on           | true  | *                 | a   | cdc | POWER_LOSS    | ASYNC_REPLICA
          on           | true  | FIRST 1 (a, cdc)  | a   | cdc | POWER_LOSS    | ASYNC_REPLICA
          on           | true  | any 2 (a, cdc)    | a   | cdc | POWER_LOSS    | LINEARIZABLE
          on           | true  | 1 ("A, ""b", c)   | a, "b | b | POWER_LOSS    | LINEARIZABLE
          """)
  void settingsMeanWhatTheManualSays(
      String commit,
      boolean forced,
      String names,
      String standby,
      String reader,
      Durability durability,
      Replication replication) {
    PostgresReplication senders =
        new PostgresReplication(
            names, Stream.ofNullable(standby).toList(), Stream.ofNullable(reader).toList());
    PostgresSettings settings =
        new PostgresSettings(180_000, false, commit, forced, senders, false, true);

    assertThat(settings.durability()).isEqualTo(durability);
    assertThat(settings.replication()).isEqualTo(replication);
  }

  /** With one snapshot for all of an operation, revisions went backwards. */
  @ParameterizedTest
  @ValueSource(strings = {"repeatable\\ read", "serializable"})
  @Large
  void operationsAreReadCommittedWhateverTheServerSays(String isolation) throws SQLException {
    connections.setOptions("-c default_transaction_isolation=" + isolation);
    String key = "isolation-" + isolation.length();

    assertThat(store().apply(StoreUnderTest.claim(key, 1))).isInstanceOf(Result.Applied.class);
    assertThat(store().read(key)).isPresent();
  }

  /** All three have a row in {@code pg_stat_replication}. */
  @Test
  @Large
  void aStandbyMayTakeOverAndASubscriberOrABackupMayNot() throws SQLException {
    try (PostgresServer engine = StoreDatabase.start("wal_level=logical")) {
      StoreDatabase.execute(engine.dataSource(), "create publication changes for all tables");
      assertThat(replicationWhile(engine, "subscriber", PostgresSettingsTest::subscribe))
          .isEqualTo(Replication.SINGLE_NODE);
      assertThat(replicationWhile(engine, "pg_basebackup", PostgresSettingsTest::follow))
          .isEqualTo(Replication.SINGLE_NODE);
      assertThat(replicationWhile(engine, "walreceiver", PostgresSettingsTest::follow))
          .isEqualTo(Replication.ASYNC_REPLICA);
    }
  }

  /** The role lacks {@code pg_monitor}, as that of an application does. */
  @Test
  @Large
  void commitsThatOnlyAReaderOfTheWalConfirmsMayBeLostInAFailover() throws SQLException {
    // Only the role app waits for a confirmation, which no client here ever sends.
    String[] settings = {"synchronous_standby_names=pg_receivewal", "synchronous_commit=local"};
    try (PostgresServer engine = StoreDatabase.start(settings);
        Connection reader = streaming(engine, "pg_receivewal");
        Connection standby = streaming(engine, "walreceiver")) {
      StoreDatabase.execute(
          engine.dataSource(),
          "create role app login; grant select on synod_floor to app;"
              + " alter role app set synchronous_commit = on");
      follow(reader.unwrap(PGConnection.class).getReplicationAPI());
      follow(standby.unwrap(PGConnection.class).getReplicationAPI());
      PGSimpleDataSource application = engine.dataSource();
      application.setUser("app");

      try (Connection connection = application.getConnection()) {
        PostgresSettings found = PostgresSettings.read(connection);
        assertThat(found.synchronousCommit()).isEqualTo("on");
        assertThat(found.senders().synchronousReaders()).isOne();
        assertThat(found.replication()).isEqualTo(Replication.ASYNC_REPLICA);
      }
    }
  }

  private interface Streaming {
    PGReplicationStream start(PGReplicationConnection server) throws SQLException;
  }

  private static Connection streaming(PostgresServer engine, String name) throws SQLException {
    PGSimpleDataSource streaming = engine.dataSource();
    streaming.setReplication("database");
    streaming.setPreferQueryMode(PreferQueryMode.SIMPLE);
    streaming.setAssumeMinServerVersion("14");
    streaming.setApplicationName(name);
    return streaming.getConnection();
  }

  private static Replication replicationWhile(PostgresServer engine, String name, Streaming begin)
      throws SQLException {
    try (Connection connection = streaming(engine, name);
        PGReplicationStream stream =
            begin.start(connection.unwrap(PGConnection.class).getReplicationAPI());
        PostgresStore store = PostgresStore.over(engine.dataSource(), PostgresOptions.DEFAULT)) {
      assertThat(stream.isClosed()).isFalse();
      return store.capabilities().replication();
    }
  }

  private static PGReplicationStream subscribe(PGReplicationConnection server) throws SQLException {
    server
        .createReplicationSlot()
        .logical()
        .withSlotName("changes")
        .withOutputPlugin("pgoutput")
        .make();
    return server
        .replicationStream()
        .logical()
        .withSlotName("changes")
        .withSlotOption("proto_version", 1)
        .withSlotOption("publication_names", "changes")
        .start();
  }

  private static PGReplicationStream follow(PGReplicationConnection server) throws SQLException {
    return server
        .replicationStream()
        .physical()
        .withStartPosition(LogSequenceNumber.valueOf("0/1000000"))
        .start();
  }

  @Test
  void aSessionThatOnlyReadsIsRefused() {
    connections.setOptions("-c default_transaction_read_only=on");

    assertThatIllegalArgumentException().isThrownBy(this::store).withMessageContaining("primary");
  }

  @Test
  void aDatabaseWithoutTheSchemaIsRefused() {
    StoreDatabase.execute(SharedEngine.pool(), "create schema if not exists nothing");
    connections.setCurrentSchema("nothing");

    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(this::store)
        .withMessageContaining("synod_floor")
        .matches(failure -> !failure.isTransient());
  }

  @Test
  void theSchemaCanBeCreatedAgain() {
    PostgresSchema.create(connections);
    PostgresSchema.create(connections);
  }

  @Test
  void aTimeoutOfNothingIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new PostgresOptions(Duration.ZERO, false))
        .withMessage("Invalid call timeout PT0S, expected 1 ms to PT1H");
  }
}
