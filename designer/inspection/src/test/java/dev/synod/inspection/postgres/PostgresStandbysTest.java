package dev.synod.inspection.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.PostgresPrograms;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.Program;
import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.server.Inspection;
import dev.synod.inspection.server.Replicas;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.stores.postgres.PostgresReplication;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server without a standby gets one, then a synchronous one, then two; one of them stops. */
@RequiresTool("pg_ctlcluster")
class PostgresStandbysTest {

  private static final List<? extends Check<?>> CHECKS = ReplicationChecks.all();

  private static Map<String, Finding> findings(PostgresServer server) {
    try (PostgresInspection inspection =
        PostgresInspection.open(server.url("postgres"), "postgres", null)) {
      return inspection.findings().stream()
          .collect(Collectors.toMap(Finding::cause, finding -> finding));
    }
  }

  private static String system(PostgresServer server) {
    try (PostgresInspection inspection =
        PostgresInspection.open(server.url("postgres"), "postgres", null)) {
      return inspection.system();
    }
  }

  private static List<Outcome> outcomes(PostgresServer server) {
    Map<String, Finding> findings = findings(server);
    return CHECKS.stream().map(check -> findings.get(check.cause()).outcome()).toList();
  }

  private static Outcome outcome(PostgresServer server, Check<?> check) {
    return findings(server).get(check.cause()).outcome();
  }

  private static void awaitStandbys(PostgresServer server, String state, int count) {
    String query =
        "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = '%s'";
    server.await(() -> server.value("postgres", query.formatted(state)).equals("" + count));
  }

  @Test
  void whatALostServerCosts() {
    try (PostgresServer primary = PostgresServer.startInstalled()) {
      // No standby, none synchronous, none that blocks, none that lags, none that is paused.
      assertThat(outcomes(primary))
          .containsExactly(
              Outcome.FOUND,
              Outcome.FOUND,
              Outcome.NONE,
              Outcome.NONE,
              Outcome.NONE,
              Outcome.NONE,
              Outcome.NONE);
      assertThat(outcome(primary, ReplicationChecks.NO_STANDBY)).isEqualTo(Outcome.FOUND);
      assertThat(outcome(primary, DurabilityChecks.BACKUPS)).isEqualTo(Outcome.FOUND);

      try (PostgresServer one = primary.standby("one")) {
        awaitStandbys(primary, "async", 1);
        assertThat(outcome(one, ReplicationChecks.DISCONNECTED)).isEqualTo(Outcome.NONE);
        assertThat(system(one)).isEqualTo(system(primary)).isNotEmpty();
        assertThat(outcomes(primary)).startsWith(Outcome.NONE, Outcome.FOUND, Outcome.NONE);
        assertAStandbyWithAnotherNameIsNamed(primary);

        primary.execute(
            "postgres",
            "alter system set synchronous_standby_names = 'ANY 1 (one, two)'",
            "select pg_reload_conf()");
        awaitStandbys(primary, "quorum", 1);
        assertThat(outcomes(primary)).startsWith(Outcome.NONE, Outcome.NONE);
        assertThat(outcome(primary, ReplicationChecks.BLOCKING)).isEqualTo(Outcome.FOUND);

        try (PostgresServer two = primary.standby("two")) {
          awaitStandbys(primary, "quorum", 2);
          assertThat(outcomes(primary)).containsOnly(Outcome.NONE);
          assertThat(replicas(primary)).isEqualTo(new Replicas(false, 2, 1));
          assertCommitsThatDoNotWaitAreFound(primary);

          two.execute("postgres", "select pg_wal_replay_pause()");
          primary.execute(
              "postgres",
              "create table big as select repeat('x', 100) from generate_series(1, 200000)");
          primary.await(() -> outcome(primary, ReplicationChecks.NOT_APPLIED) == Outcome.FOUND);
          assertThat(findings(two).get(ReplicationChecks.PAUSED.cause()))
              .returns(Outcome.FOUND, Finding::outcome)
              .returns(Urgency.NOW, Finding::urgency)
              .returns(new Finding.Detail.Stopped(), Finding::detail);
          assertAStandbyThatDoesNotStreamIsFailing(one);
          assertThat(outcomes(two).subList(0, 4)).containsOnly(Outcome.UNKNOWN);
        }
      }
    }
  }

  @Test
  void commitsThatWaitForAFrozenOrMissingStandbyAreAnOutageNow(@TempDir Path directory)
      throws IOException {
    try (PostgresServer primary = PostgresServer.startInstalled()) {
      Aging.addRoleTwoHoursAhead(primary);
      try (PostgresServer one = primary.standby("one")) {
        primary.execute(
            "postgres",
            "alter system set synchronous_standby_names = 'one'",
            "select pg_reload_conf()");
        awaitStandbys(primary, "sync", 1);
        assertThat(outcome(primary, ReplicationChecks.HANGING)).isEqualTo(Outcome.NONE);
        assertThat(findings(primary).get(ReplicationChecks.NO_SYNCHRONOUS.cause()).measured())
            .startsWith("1 standby, 1 synchronous");

        String receiver = one.value("postgres", "select pid from pg_stat_wal_receiver");
        Program.runScript(directory, "kill -STOP " + receiver);
        try (Program client =
                Program.start(
                    directory,
                    PostgresPrograms.installed()
                        .command(
                            "psql",
                            primary.url("postgres").substring("jdbc:".length()),
                            "-c",
                            "create table t ()"));
            Inspection later = PostgresInspection.open(primary.url("postgres"), "later", null)) {
          client.await(() ->
              later.findings().stream()
                  .anyMatch(each ->
                      each.urgency().equals(Urgency.NOW)
                          && each.measured().endsWith("no reply from one")));
        } finally {
          Program.runScript(directory, "kill -KILL " + receiver);
        }
      }
      awaitStandbys(primary, "sync", 0);

      assertThat(findings(primary).get(ReplicationChecks.HANGING.cause()))
          .returns(Outcome.FOUND, Finding::outcome)
          .returns(Urgency.NOW, Finding::urgency);
    }
  }

  private static void assertAStandbyWithAnotherNameIsNamed(PostgresServer primary) {
    primary.execute(
        "postgres",
        "alter system set synchronous_standby_names = 'standby1'",
        "select pg_reload_conf()");
    primary.await(() -> outcome(primary, ReplicationChecks.HANGING) == Outcome.FOUND);
    Map<String, Finding> findings = findings(primary);
    for (Check<?> check :
        List.of(
            ReplicationChecks.HANGING,
            ReplicationChecks.NO_SYNCHRONOUS,
            ReplicationChecks.BLOCKING)) {
      assertThat(findings.get(check.cause()).measured()).endsWith("application_name 'one'");
      assertThat(findings.get(check.cause()).mend()).contains("primary_conninfo");
    }
    assertThat(findings.get(ReplicationChecks.HANGING.cause()).urgency()).isEqualTo(Urgency.NOW);
    try (PostgresInspection inspection =
        PostgresInspection.open(primary.url("postgres"), "postgres", null)) {
      assertThat(inspection.plan("a").obstacles())
          .anyMatch(line -> line.contains("application_name 'one'"));
    }
  }

  private static void assertAStandbyThatDoesNotStreamIsFailing(PostgresServer standby) {
    assertThat(outcome(standby, ReplicationChecks.DISCONNECTED)).isEqualTo(Outcome.NONE);
    standby.execute(
        "postgres",
        "alter system set wal_retrieve_retry_interval = '1ms'",
        "alter system set primary_slot_name = 'missing'",
        "select pg_reload_conf()");
    standby.await(() -> {
      Finding finding = findings(standby).get(ReplicationChecks.DISCONNECTED.cause());
      return finding.urgency().equals(Urgency.NOW)
          && finding.detail() instanceof Finding.Detail.Stopped;
    });
    assertThat(outcome(standby, ReplicationChecks.DISCONNECTED)).isEqualTo(Outcome.FOUND);
    // The receiver reports that it is streaming during a part of each retry.
    // Such a sample takes two seconds, and the retries keep a core busy, so the samples overlap.
    try (ExecutorService threads = Executors.newFixedThreadPool(10)) {
      List<CompletableFuture<Outcome>> samples =
          Stream.generate(() -> CompletableFuture.supplyAsync(() -> disconnected(standby), threads))
              .limit(30)
              .toList();
      assertThat(samples).map(CompletableFuture::join).containsOnly(Outcome.FOUND);
    }
  }

  private static Outcome disconnected(PostgresServer standby) {
    try (ReadingSession session =
        new ReadingSession(
            standby.connect("postgres"), millis -> "set local statement_timeout = " + millis)) {
      return ReplicationChecks.DISCONNECTED.ask(session).outcome();
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }

  private static Replicas replicas(PostgresServer server) {
    try (PostgresInspection inspection =
        PostgresInspection.open(server.url("postgres"), "postgres", null)) {
      return inspection.replicas();
    }
  }

  private static Outcome lossAfter(PostgresServer server, String... statements) {
    server.execute("postgres", statements);
    return loss(server);
  }

  private static Outcome loss(PostgresServer server) {
    return findings(server).get(ReplicationChecks.NO_SYNCHRONOUS.cause()).outcome();
  }

  private static void assertCommitsThatDoNotWaitAreFound(PostgresServer primary) {
    String set = "alter %s set synchronous_commit = %s";
    assertThat(lossAfter(primary, set.formatted("database template1", "local")))
        .isEqualTo(Outcome.NONE);
    assertThat(lossAfter(primary, "create role app login", set.formatted("role app", "'FALSE'")))
        .isEqualTo(Outcome.FOUND);
    assertThat(lossAfter(primary, set.formatted("role app in database postgres", "true")))
        .isEqualTo(Outcome.NONE);
    assertThat(lossAfter(primary, set.formatted("database postgres", "remote_write")))
        .isEqualTo(Outcome.FOUND);
    primary.execute(
        "postgres",
        "alter database postgres reset all",
        set.formatted("system", "local"),
        "select pg_reload_conf()");
    primary.await(() -> primary.value("postgres", "show synchronous_commit").equals("local"));
    assertThat(loss(primary)).isEqualTo(Outcome.FOUND);
    assertThat(replicas(primary)).isEqualTo(new Replicas(false, 2, 0));
    assertThat(lossAfter(primary, set.formatted("role postgres", "on"))).isEqualTo(Outcome.UNKNOWN);
  }

  @Test
  void readersOfTheWalAreNoStandbysEvenIfTheyConfirmCommits(@TempDir Path directory)
      throws IOException {
    try (PostgresServer primary = PostgresServer.startInstalled("wal_level=logical")) {
      String address = "host=127.0.0.1 user=postgres dbname=postgres port=" + primary.port();
      List<String> logical =
          PostgresPrograms.installed()
              .command(
                  "pg_recvlogical",
                  "-d",
                  address,
                  "-S",
                  "cdc",
                  "--create-slot",
                  "--start",
                  "-f",
                  "-");
      List<String> physical =
          PostgresPrograms.installed()
              .command(
                  "pg_receivewal",
                  "-d",
                  address + " application_name=wal",
                  "-D",
                  ".",
                  "--synchronous");
      try (Program changes = Program.start(directory, logical);
          Program archive = Program.start(directory, physical)) {
        awaitStandbys(primary, "async", 2);
        changes.await(() -> replicas(primary).equals(new Replicas(false, 0, 0)));
        assertThat(outcomes(primary)).startsWith(Outcome.FOUND, Outcome.FOUND);

        try (PostgresServer one = primary.standby("one")) {
          primary.execute(
              "postgres",
              "alter system set synchronous_standby_names = 'ANY 1 (one, wal)'",
              "select pg_reload_conf()");
          awaitStandbys(primary, "quorum", 2);
          archive.await(() -> replicas(primary).equals(new Replicas(false, 1, 0)));
          assertThat(outcomes(primary)).startsWith(Outcome.NONE, Outcome.FOUND);
          assertThat(replicas(one)).isEqualTo(Replicas.UNKNOWN);

          // The reader takes over as soon as the standby disconnects.
          primary.execute(
              "postgres",
              "alter system set synchronous_standby_names = 'FIRST 1 (one, wal)'",
              "select pg_reload_conf()");
          awaitStandbys(primary, "potential", 1);
          assertThat(outcome(primary, ReplicationChecks.NO_SYNCHRONOUS)).isEqualTo(Outcome.FOUND);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                | 0
          a                 | 1
          *                 | 1
          2 (a, b, c)       | 2
          FIRST 1 (a, b)    | 1
          any 2 (a, b, c)   | 2
          """)
  void numberOfRequiredStandbys(String names, int required) {
    assertThat(new PostgresReplication(names, List.of(), List.of()).required()).isEqualTo(required);
  }
}
