package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.advisor.Advisor;
import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.GeneratedJava;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.CallPolicy;
import dev.synod.design.architecture.Design;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.CallsBuilder;
import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.testing.Large;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the call policies that a design generates against PostgreSQL. */
@Large
class GeneratedTimeoutTest {

  private static final String REQUIREMENTS =
      """
      system: reports
      regions: [us-east-1]
      platform: managed
      engines: {have: [PostgreSQL]}
      dataClasses:
        - id: items
          storageGb: 20
          ops:
            - {id: report, kind: read, rate: 300, work: 200}
            - {id: export, kind: read, rate: 0.01, durationMs: 20s}
            - {id: put, kind: write, rate: 5}
      """;

  private static Design design;
  private static List<BuildFile> files;
  private static URLClassLoader generated;

  @BeforeAll
  static void generate(@TempDir Path folder) throws Exception {
    Requirements requirements =
        RequirementsReader.read(
            "reports.yaml", REQUIREMENTS.getBytes(StandardCharsets.UTF_8), name -> new byte[0]);
    design = Advisor.advise(requirements, "test");
    files = BuildFiles.of(design, requirements);
    List<BuildFile> calls =
        files.stream().filter(file -> file.path().endsWith("Calls.java")).toList();
    assertThat(GeneratedJava.complaints(folder, calls)).isEmpty();
    generated =
        new URLClassLoader(
            new URL[] {folder.resolve("out").toUri().toURL()}, Calls.class.getClassLoader());
  }

  @AfterAll
  static void close() throws Exception {
    generated.close();
  }

  /** Attempts run in threads of their own, because a JDBC driver ignores an interrupt. */
  private static CallsBuilder report() throws Exception {
    Class<?> type = generated.loadClass("reports.ItemsCalls");
    return ((CallsBuilder) type.getMethod("reportFromUsEast1").invoke(null)).inOwnThreads();
  }

  /** The driver's exception must reach the policy, which passes an assertion error on as it is. */
  private static String value(PostgresDatabase database, String query) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      rows.next();
      return rows.getString(1);
    }
  }

  private static boolean twentySucceed(Calls calls, PostgresDatabase database, String query)
      throws Exception {
    try {
      for (int call = 0; call < 20; call++) {
        assertThat(calls.idempotent(() -> value(database, query))).isEqualTo("1");
      }
      return true;
    } catch (DeadlineExceededException timedOut) {
      return false;
    }
  }

  private static String text(String path) {
    return files.stream()
        .filter(file -> file.path().endsWith(path))
        .findFirst()
        .orElseThrow()
        .text();
  }

  @Test
  void aQueryOf90MsSucceedsAtOnceEvenOnANewConnection() throws Exception {
    PostgresDatabase database = PostgresServer.unforced().newDatabase();
    String query = "SELECT 1 FROM pg_sleep(0.09)";
    // A stall of the machine rightly causes a timeout, so it ends a series without failing the
    // test.
    boolean uninterrupted = false;
    for (int series = 0; series < 10 && !uninterrupted; series++) {
      uninterrupted = twentySucceed(report().maxAttempts(1).build(), database, query);
    }
    Calls tooShort = report().timeoutDuration(Duration.ofMillis(50)).maxAttempts(1).build();

    assertThat(uninterrupted).isTrue();
    assertThatThrownBy(
            () -> tooShort.idempotent(() -> value(database, "SELECT 1 FROM pg_sleep(2)")))
        .isInstanceOf(DeadlineExceededException.class);
  }

  @Test
  void theLimitsOfTheDesignAreInTheGeneratedClass() {
    CallPolicy report = design.classes().getFirst().calls().getFirst();

    // 150 calls a second from each of two zones, for 90 ms each.
    assertThat(report.concurrency()).isGreaterThan(14);
    assertThat(text("ItemsCalls.java"))
        .contains(
            "limit(%d, %d, processesPerZone)".formatted(report.concurrency(), report.queue()));
  }

  @Test
  void neitherTheDriverNorThePoolGivesUpBeforeTheSlowestCall() {
    long slowestMs = (long) design.classes().getFirst().calls().get(1).timeoutMs();

    assertThat(slowestMs).isGreaterThan(60_000);
    assertThat(text("application.yaml"))
        .contains("connection-timeout: " + slowestMs)
        .contains("socketTimeout=" + Math.ceilDiv(2 * slowestMs, 1_000));
  }
}
