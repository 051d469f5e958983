package dev.synod.deployment.engine.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.OutboxContract;
import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleTopics;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PreferQueryMode;

@Large
class PostgresqlOutboxTest implements OutboxContract {

  private static final Sample.Files FILES =
      SampleTopics.files(Sample.oneServer("postgresql", "PostgreSQL", "17"));

  private static PostgresDatabase server;

  @BeforeAll
  static void start() {
    PostgresServer configured =
        PostgresServer.start(
            FILES
                .text("postgresql/synod.conf")
                .lines()
                .filter(line -> line.matches("(wal_level|max_slot_wal_keep_size) = .*"))
                .map(line -> line.replace(" ", ""))
                .toArray(String[]::new));
    server = new PostgresDatabase(configured, "postgres");
    server.execute(FILES.text("postgresql/schema.sql"));
    // As in a managed service, the administrator is not a superuser and does not own the outbox.
    server.execute(
        """
        CREATE ROLE dbowner CREATEROLE REPLICATION;
        SET ROLE dbowner;
        CREATE ROLE service;
        RESET ROLE;
        GRANT CREATE ON DATABASE postgres TO service;
        ALTER TABLE outbox_ OWNER TO service;
        SET ROLE dbowner;
        """
            + FILES.text("kafka/relay-postgresql/prepare.sql"));
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.server().close();
    }
  }

  @Override
  public Connection connect() throws SQLException {
    return server.connect();
  }

  @Override
  public String page() {
    return FILES.text("postgresql/operations.md");
  }

  @AfterEach
  void dropSlotAndRows() throws SQLException {
    server.execute("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
    server.execute("truncate outbox_, processed_messages");
  }

  @Override
  public void cleanUpBehindTheRelay() throws SQLException {
    createSlot();
    cleanUpWhileStreaming();
  }

  @Test
  void theCleanupDeletesNothingIfTheSlotIsMissingOrNoRelayReadsIt() throws SQLException {
    server.execute(oldEvent("a"));
    server.execute(
        "insert into processed_messages (consumer, event_id, processed) values ('mail', 'a',"
            + " '2000-01-02')");

    cleanUp();
    createSlot();
    cleanUp();

    assertThat(events()).isEqualTo("a");
    assertThat(server.value("select count(*) from processed_messages")).isEqualTo("1");
  }

  @Test
  void theCleanupKeepsAnEventUntilTheRelayHasConfirmedItsCommit() throws SQLException {
    createSlot();
    server.execute(oldEvent("published"));
    confirmAll();
    try (Connection late = connect();
        Statement statement = late.createStatement()) {
      late.setAutoCommit(false);
      statement.execute(oldEvent("late"));
      confirmAll();
      late.commit();
    }
    server.execute(oldEvent("unread"));
    server.execute("checkpoint");

    cleanUpWhileStreaming();
    assertThat(events()).isEqualTo("late,unread");

    confirmAll();
    cleanUpWhileStreaming();
    assertThat(events()).isEmpty();
  }

  private static String oldEvent(String key) {
    return "insert into outbox_ (id, aggregatetype, aggregateid, type, created)"
        + " values (gen_random_uuid(), 'orders', '%s', 'place', '2000-01-01')".formatted(key);
  }

  private static String events() throws SQLException {
    return server.value("select concat(string_agg(aggregateid, ',' order by seq)) from outbox_");
  }

  private static void createSlot() throws SQLException {
    server.value("select pg_create_logical_replication_slot('shop_outbox', 'pgoutput')");
  }

  /** A confirmation moves the slot's horizon to one record of running transactions at a time. */
  private static void confirmAll() throws SQLException {
    for (int round = 0; round < 3; round++) {
      server.execute("checkpoint");
      server.value("select pg_replication_slot_advance('shop_outbox', pg_current_wal_lsn())");
    }
  }

  /** Runs the cleanup while a client holds the slot and confirms nothing. */
  private void cleanUpWhileStreaming() throws SQLException {
    PGSimpleDataSource source = server.server().dataSource();
    source.setReplication("database");
    source.setAssumeMinServerVersion("10");
    source.setPreferQueryMode(PreferQueryMode.SIMPLE);
    try (Connection relay = source.getConnection()) {
      relay
          .unwrap(PGConnection.class)
          .getReplicationAPI()
          .replicationStream()
          .logical()
          .withSlotName("shop_outbox")
          .withSlotOption("proto_version", 1)
          .withSlotOption("publication_names", "outbox")
          .start();
      cleanUp();
    }
    server
        .server()
        .await(() -> server.value("select active from pg_replication_slots").equals("f"));
  }

  @Test
  void theGeneratedSettingsAllowALogicalSlotAndLimitItsWal() throws SQLException {
    createSlot();

    assertThat(server.value("select safe_wal_size / 1024 / 1024 / 1024 from pg_replication_slots"))
        .isEqualTo("10");
  }

  @Test
  void theRelayMayReadTheOutboxAndNothingElse() throws SQLException {
    assertThat(server.value("select string_agg(tablename, ',') from pg_publication_tables"))
        .isEqualTo("outbox_");
    assertThat(server.value("select rolreplication from pg_roles where rolname = 'relay'"))
        .isEqualTo("t");
    assertThat(server.value("select has_table_privilege('relay', 'orders', 'select')"))
        .isEqualTo("f");
  }
}
