package dev.synod.inspection.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Outcome;
import dev.synod.inspection.sql.Check;
import dev.synod.testing.RequiresTool;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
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

  private static void awaitStandbys(PostgresServer server, String state, int count) {
    String query =
        "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = '%s'";
    server.await(() -> server.value("postgres", query.formatted(state)).equals("" + count));
  }

  @Test
  void whatALostServerCosts() {
    try (PostgresServer primary = PostgresServer.start()) {
      // No standby, none synchronous, none that blocks, none that lags, none that is paused.
      assertThat(outcomes(primary))
          .containsExactly(Outcome.FOUND, Outcome.FOUND, Outcome.NONE, Outcome.NONE, Outcome.NONE);
      assertThat(findings(primary).get(DurabilityChecks.BACKUPS.cause()).outcome())
          .isEqualTo(Outcome.FOUND);

      try (PostgresServer one = primary.standby("one")) {
        awaitStandbys(primary, "async", 1);
        assertThat(system(one)).isEqualTo(system(primary)).isNotEmpty();
        assertThat(outcomes(primary)).startsWith(Outcome.NONE, Outcome.FOUND, Outcome.NONE);

        primary.execute(
            "postgres",
            "alter system set synchronous_standby_names = 'ANY 1 (one, two)'",
            "select pg_reload_conf()");
        awaitStandbys(primary, "quorum", 1);
        assertThat(outcomes(primary)).startsWith(Outcome.NONE, Outcome.NONE, Outcome.FOUND);

        try (PostgresServer two = primary.standby("two")) {
          awaitStandbys(primary, "quorum", 2);
          assertThat(outcomes(primary)).containsOnly(Outcome.NONE);

          two.execute("postgres", "select pg_wal_replay_pause()");
          primary.execute(
              "postgres",
              "create table big as select repeat('x', 100) from generate_series(1, 200000)");
          assertThat(outcomes(primary)).contains(Outcome.FOUND);
          assertThat(outcomes(two))
              .containsExactly(
                  Outcome.UNKNOWN,
                  Outcome.UNKNOWN,
                  Outcome.UNKNOWN,
                  Outcome.UNKNOWN,
                  Outcome.FOUND);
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
    assertThat(ReplicationChecks.required(names)).isEqualTo(required);
  }
}
