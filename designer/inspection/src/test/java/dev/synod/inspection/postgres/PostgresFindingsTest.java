package dev.synod.inspection.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.fixtures.PostgresPrograms;
import dev.synod.fixtures.PostgresServer;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each cause of trouble is found on a server that has it, and not on one that was mended. */
@RequiresTool("pg_ctlcluster")
class PostgresFindingsTest {

  private static PostgresServer server;

  @BeforeAll
  static void start() {
    server =
        PostgresServer.startInstalled(
            "archive_mode=on", "max_connections=20", "max_prepared_transactions=5");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Finding ask(PostgresServer server, String user, Check<?> check) {
    String url = server.url("postgres").replace("user=postgres", "user=" + user);
    try (PostgresInspection inspection = PostgresInspection.open(url, user, null)) {
      return inspection.findings().stream()
          .filter(finding -> finding.cause().equals(check.cause()))
          .findFirst()
          .orElseThrow();
    }
  }

  private static void assertFound(Check<?> check, String measured) {
    assertFound(server, check, measured);
  }

  private static void assertFound(PostgresServer server, Check<?> check, String measured) {
    Finding finding = ask(server, "postgres", check);
    assertThat(finding.outcome()).as(finding.toString()).isEqualTo(Outcome.FOUND);
    assertThat(finding.measured()).contains(measured);
  }

  private static void assertNone(Check<?> check) {
    assertNone(server, check);
  }

  private static void assertNone(PostgresServer server, Check<?> check) {
    Finding finding = ask(server, "postgres", check);
    assertThat(finding.outcome()).as(finding.toString()).isEqualTo(Outcome.NONE);
  }

  private static void set(PostgresServer server, String setting) {
    server.execute("postgres", "alter system set " + setting, "select pg_reload_conf()");
    String[] words = setting.split(" = ", 2);
    server.await(
        () -> server.value("postgres", "show " + words[0]).equals(words[1].replace("'", "")));
  }

  @Test
  void settingsThatDamageData() {
    assertNone(DurabilityChecks.DAMAGE);
    set(server, "full_page_writes = off");
    assertFound(DurabilityChecks.DAMAGE, "fsync on, full_page_writes off");
    set(server, "full_page_writes = on");
  }

  @Test
  void rolesWhoseCommitsAreAcknowledgedEarly() {
    assertNone(DurabilityChecks.ACKNOWLEDGED_EARLY);
    server.execute(
        "postgres", "create role batch login", "alter role batch set synchronous_commit = off");
    assertFound(DurabilityChecks.ACKNOWLEDGED_EARLY, "synchronous_commit of batch off");
    assertThat(ask(server, "postgres", DurabilityChecks.ACKNOWLEDGED_EARLY).detail())
        .isEqualTo(new Finding.Detail.Loss(0.6));
    server.execute("postgres", "drop role batch");
  }

  @Test
  void archiveThatFails() {
    String archived = "select archived_count > 0 from pg_stat_archiver";
    String log = "select pg_logical_emit_message(false, '', 'x'), pg_switch_wal()";
    set(server, "archive_command = 'true'");
    server.execute("postgres", log);
    server.await(() -> server.value("postgres", archived).equals("t"));
    assertNone(DurabilityChecks.ARCHIVE);
    assertFound(DurabilityChecks.BACKUPS, "discards");
    set(server, "archive_command = '/bin/true'");
    assertFound(DurabilityChecks.BACKUPS, "discards");
    set(server, "archive_command = 'cp %p ../%f'");
    assertNone(DurabilityChecks.BACKUPS);

    set(server, "archive_command = 'false'");
    server.execute("postgres", log);
    server.await(() ->
        server.value("postgres", "select failed_count > 0 from pg_stat_archiver").equals("t"));
    assertFound(DurabilityChecks.ARCHIVE, "failed at ");
  }

  @Test
  void tablesThatDoNotSurviveACrash() {
    assertNone(DurabilityChecks.UNLOGGED);
    server.execute("postgres", "create unlogged table visits (id int primary key)");
    assertFound(DurabilityChecks.UNLOGGED, "visits");
    server.execute("postgres", "drop table visits");
  }

  @Test
  void pagesWithoutChecksums() {
    assumeTrue(server.value("postgres", "show data_checksums").equals("off"));
    assertFound(DurabilityChecks.CHECKSUMS, "data_checksums off");
  }

  @Test
  void forgottenSlots() {
    server.execute("postgres", "select pg_create_physical_replication_slot('old', true)");
    assertNone(LimitChecks.SLOTS);
    set(server, "max_slot_wal_keep_size = '1MB'");
    for (int file = 0; file < 4; file++) {
      server.execute(
          "postgres",
          "select pg_logical_emit_message(false, '', 'x'), pg_switch_wal()",
          "checkpoint");
    }
    assertFound(LimitChecks.SLOTS, "old, ");
    server.execute("postgres", "select pg_drop_replication_slot('old')");
  }

  @Test
  void transactionIdsThatRunOut() {
    assertNone(Wraparound.CHECK);
    try (PostgresServer old =
        PostgresServer.start(
            PostgresPrograms.installed(),
            data -> Aging.skipTransactions(data, 1_600_000_000L),
            PostgresServer.Address.free(),
            "autovacuum_freeze_max_age=2000000000",
            "autovacuum=off",
            "max_wal_senders=0",
            "max_prepared_transactions=1")) {
      assertFound(old, Wraparound.CHECK, "1,599 million");
      assertFound(old, Wraparound.AUTOVACUUM, "autovacuum off");
      assertThat(ask(old, "postgres", ReplicationChecks.NO_SYNCHRONOUS).mend())
          .containsSubsequence("max_wal_senders", "restart", "pg_basebackup");
      assertThat(ask(old, "postgres", Wraparound.CHECK).urgency().critical()).isTrue();

      Aging.addRoleTwoHoursAhead(old);
      old.execute(
          "postgres",
          "begin",
          "prepare transaction 'transfer'",
          "set synchronous_commit = off",
          "do $$ begin for n in 1..20000 loop perform txid_current(); commit; end loop; end $$");
      Finding finding = ask(old, "later", Wraparound.CHECK);
      assertThat(finding.mend())
          .containsSubsequence("ROLLBACK PREPARED", "transfer", "autovacuum on", "vacuumdb");
      // The remaining 544 million last that long at 20,000 in two hours.
      assertThat(((Urgency.Soon) finding.urgency()).days()).isBetween(2_200.0, 2_400.0);
    }
  }

  @Test
  void idsThatRunOut() {
    server.execute("postgres", "create table tickets (id serial primary key)");
    assertNone(GeneratedIds.CHECK);
    server.execute(
        "postgres", "select setval('tickets_id_seq', 1600000000)", "create role reader login");
    assertFound(GeneratedIds.CHECK, "tickets.id: 75% used");
    server.execute("postgres", "alter sequence tickets_id_seq restart with 2000000000");
    assertFound(GeneratedIds.CHECK, "tickets.id: 93% used");
    assertThat(ask(server, "reader", GeneratedIds.CHECK).outcome()).isEqualTo(Outcome.UNKNOWN);
    server.execute("postgres", "drop table tickets", "drop role reader");
  }

  @Test
  void idsThatRunOutOfASequenceThatNoColumnOwns() {
    server.execute(
        "postgres",
        "create sequence numbers start 30000",
        "create table films (id smallint primary key default nextval('numbers'))",
        "insert into films default values",
        // More than one query reads.
        "create schema many",
        "do $$ begin for n in 1..600 loop execute 'create sequence many.s' || n; end loop; end $$");
    assertFound(GeneratedIds.CHECK, "films.id: 92% used");
    server.execute(
        "postgres", "drop table films", "drop sequence numbers", "drop schema many cascade");
  }

  @Test
  void aForeignKeyThatIsNarrowerThanItsIdFailsNow() {
    server.execute(
        "postgres",
        "create table p (id bigserial primary key)",
        "create table r (p integer references p)",
        "select setval('p_id_seq', 2147483650)");
    Finding finding = ask(server, "postgres", GeneratedIds.CHECK);
    server.execute("postgres", "drop table r, p");

    assertThat(finding.measured()).isEqualTo("r.p: 100% used");
    assertThat(finding.urgency()).isEqualTo(Urgency.NOW);
  }

  @Test
  void idsThatRunOutWithinAYear() {
    Row tickets =
        new Row(Map.of("name", "tickets.id", "seen", true, "percent", 20.0, "left_days", 90.0));
    Map<String, Object> older = new TreeMap<>(tickets.values());
    older.put("days", 30.0);

    assertThat(GeneratedIds.judge(List.of(tickets)).outcome()).isEqualTo(Outcome.NONE);
    assertThat(GeneratedIds.judge(List.of(new Row(older))).measured())
        .isEqualTo("tickets.id: 20% used, exhausted in 90 days");
  }

  @Test
  void connectionsThatRunOut() throws SQLException {
    assertNone(LimitChecks.CONNECTIONS);
    List<Connection> open = new ArrayList<>();
    try {
      for (int client = 0; client < 16; client++) {
        open.add(server.connect("postgres"));
      }
      // The backend of the previous inspection may not have exited yet.
      server.await(() -> {
        assertFound(LimitChecks.CONNECTIONS, "17 of 20");
        return true;
      });
    } finally {
      for (Connection connection : open) {
        connection.close();
      }
    }
  }

  /** The role {@code later} asks the same server, but finds a clock that is two hours ahead. */
  @Test
  void transactionsThatNobodyEnds() throws SQLException {
    Aging.addRoleTwoHoursAhead(server);
    try (Connection connection = server.connect("postgres");
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("prepare transaction 'transfer'");
      String session;
      try (var rows = statement.executeQuery("select pg_backend_pid()")) {
        rows.next();
        session = "session " + rows.getInt(1);
      }
      assertNone(LimitChecks.OLD_TRANSACTION);

      assertThat(ask(server, "later", LimitChecks.OLD_TRANSACTION))
          .returns(Outcome.FOUND, Finding::outcome)
          .extracting(Finding::measured)
          .asString()
          .contains("prepared transaction transfer", session, "for 12");
      assertThat(ask(server, "later", LimitChecks.OLD_TRANSACTION).mend())
          .contains("ROLLBACK PREPARED");
    }
    server.execute("postgres", "rollback prepared 'transfer'");
  }

  @Test
  void partitionsThatEnd() {
    server.execute(
        "postgres",
        "create table events (at date) partition by range (at)",
        """
        do $$ declare today date := date_trunc('month', now()); begin
          execute format('create table events_1 partition of events for values from (%L) to (%L)',
                         today, (today + interval '1 month')::date);
        end $$
        """);
    assertFound(LimitChecks.PARTITIONS, "events ends on 2");
    assertThat(ask(server, "postgres", LimitChecks.PARTITIONS).urgency())
        .isInstanceOf(Urgency.Soon.class);
    server.execute(
        "postgres",
        """
        do $$ declare today date := date_trunc('month', now()) + interval '1 month'; begin
          execute format('create table events_2 partition of events for values from (%L) to (%L)',
                         today, (today + interval '3 months')::date);
          execute format('create table events_3 partition of events for values from (%L) to (%L)',
                         (today + interval '3 months')::date, (today + interval '4 months')::date);
        end $$
        """,
        "create table events_rest partition of events default");
    assertNone(LimitChecks.PARTITIONS);
    server.execute("postgres", "insert into events values ('1999-01-01')", "analyze events_rest");
    assertFound(LimitChecks.PARTITIONS, "events has rows in its default partition");
    server.execute("postgres", "drop table events");
    assertNone(LimitChecks.PARTITIONS);
  }

  @Test
  void aLastPartitionThatHasEndedFailsNowUnlessAnotherTakesTheRows() {
    server.execute(
        "postgres",
        "create table log (at date) partition by range (at)",
        "create table log_1 partition of log for values from (current_date - 9) to (current_date -"
            + " 3)");
    Urgency ended = ask(server, "postgres", LimitChecks.PARTITIONS).urgency();
    server.execute(
        "postgres",
        "create table log_2 partition of log for values from (current_date - 2) to (maxvalue)");
    Urgency open = ask(server, "postgres", LimitChecks.PARTITIONS).urgency();
    server.execute("postgres", "drop table log");

    assertThat(List.of(ended, open)).containsExactly(Urgency.NOW, Urgency.RISK);
  }

  @Test
  void rulesThatAreNotEnforced() {
    assertNone(RuleChecks.NOT_ENFORCED);
    server.execute(
        "postgres",
        "create table stock (id int primary key, pieces int)",
        "insert into stock values (1, -1)",
        "alter table stock add constraint enough check (pieces >= 0) not valid");
    assertFound(RuleChecks.NOT_ENFORCED, "constraint enough of stock (NOT VALID: only new rows");
    server.execute("postgres", "drop table stock");
  }

  @Test
  void tablesWithoutAKey() {
    assertNone(RuleChecks.NO_KEY);
    server.execute("postgres", "create table notes (text text)");
    assertFound(RuleChecks.NO_KEY, "notes");
    server.execute("postgres", "drop table notes");
  }

  @Test
  void sortOrderOfAnotherLibrary() {
    assertNone(RuleChecks.SORT_ORDER);
    server.execute(
        "postgres",
        "create database texts template template0 locale_provider icu icu_locale 'en'",
        "update pg_database set datcollversion = '1' where datname = 'texts'");
    assertFound(RuleChecks.SORT_ORDER, "texts: 1, now ");
    server.execute("postgres", "drop database texts");
  }

  /** The check for PostgreSQL 13 and 14 reads only catalogs that later versions have too. */
  private static Outcome outcomeIn(String database, Check<ReadingSession> check)
      throws SQLException {
    try (ReadingSession session =
        new ReadingSession(server.connect(database), millis -> "select")) {
      return check.ask(session).outcome();
    }
  }

  @Test
  void indexesWhoseOwnCollationHasChanged() throws SQLException {
    server.create(
        "names",
        "create collation english (provider = icu, locale = 'en')",
        "create table people (name text collate english)",
        "update pg_collation set collversion = '1' where collname = 'english'");
    assertThat(outcomeIn("names", RuleChecks.SORT_ORDER_WITHOUT_VERSIONS)).isEqualTo(Outcome.NONE);
    server.execute("names", "create unique index on people (name)");

    assertThat(outcomeIn("names", RuleChecks.SORT_ORDER)).isEqualTo(Outcome.FOUND);
    assertThat(outcomeIn("names", RuleChecks.SORT_ORDER_WITHOUT_VERSIONS)).isEqualTo(Outcome.FOUND);
  }

  @Test
  void aDefaultCollationWithoutAVersionIsUnknown() throws SQLException {
    server.execute("postgres", "create database words template template0 locale 'C.UTF-8'");

    assertThat(outcomeIn("words", RuleChecks.SORT_ORDER_WITHOUT_VERSIONS))
        .isEqualTo(Outcome.UNKNOWN);
  }
}
