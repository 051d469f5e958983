package dev.synod.deployment.engine.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.OutboxContract;
import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleTopics;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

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

  @Test
  void theGeneratedSettingsAllowALogicalSlotAndLimitItsWal() throws SQLException {
    server.value("select pg_create_logical_replication_slot('shop_outbox', 'pgoutput')");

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
