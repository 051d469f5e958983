package dev.synod.cli.hunt.report;

import static dev.synod.cli.hunt.report.Entries.DEPOSIT;
import static dev.synod.cli.hunt.report.Entries.RENAME;
import static dev.synod.cli.hunt.report.Entries.TEST;
import static dev.synod.cli.hunt.report.Entries.WITHDRAW;
import static dev.synod.cli.hunt.report.Entries.at;
import static dev.synod.cli.hunt.report.Entries.called;
import static dev.synod.cli.hunt.report.Entries.endpoints;
import static dev.synod.cli.hunt.report.Entries.race;
import static dev.synod.cli.hunt.report.Entries.tried;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.Terminal;
import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.Entry.Use;
import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.hunt.result.Place;
import dev.synod.testing.Large;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What a report says about the code that the trials have not covered. */
class ReachTest {

  private final List<Entry> entries = new ArrayList<>();

  @TempDir private Path project;

  private void add(Entry... more) {
    Collections.addAll(entries, more);
  }

  private void addTrial(String one, String other) {
    add(new Entry.Planned(List.of(race(one, other))), tried(race(one, other)));
  }

  private void addDirectCall(String endpoint, int line, Use use) {
    Place handler = at("update", line);
    Entry.Called call = new Entry.Called(Operation.Kind.SERVICE, "Wallets.update", use, TEST);
    add(
        new Entry.Declared(
            List.of(new Operation(Operation.Kind.ENDPOINT, endpoint, handler, List.of()))),
        call,
        new Entry.CalledDirectly(handler, call));
  }

  private String report(String... arguments) throws Exception {
    ReportOptions options = new ReportOptions();
    new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(arguments);
    options.prepare(project);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(new PrintStream(out), System.err, Map.of("SYNOD_COLUMNS", "999"), false);
    Path log = Files.createDirectories(project.resolve("target/synod")).resolve("hunt.log");
    Duration budget = Duration.ofMinutes(5);
    options.print(
        terminal,
        new HuntResult(
            project,
            project,
            entries,
            0,
            HuntResult.End.COMPLETE,
            budget,
            List.of(),
            log,
            new Suspicions(List.of(), List.of())));
    terminal.flush();
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aDirectCallOfAHandlerReachesItsEndpointButNotThatOfAnOverload() throws Exception {
    addDirectCall(RENAME, 10, Use.WROTE);
    addDirectCall(DEPOSIT, 20, Use.REFUSED);
    add(called(RENAME, Use.IDLE));
    assertThat(report("--details")).contains("could not be replayed", "The result is unknown");

    addTrial("Wallets.update", "Wallets.update");

    assertThat(report("--details"))
        .startsWith(
            """
            Reached 1 of 2 write endpoints.
              Not reached, because it rejects or fails each call of the tests:
                POST /wallets/{id}/deposit
              Reached, but only by direct calls of its controller, which bypass filters and request validation:
                PUT /wallets/{id}
            """)
        .contains("No findings");
  }

  @Test
  void aListenerIsReachedByTheTrialsOfItsPublisher() throws Exception {
    add(
        new Entry.Declared(
            List.of(new Operation(Operation.Kind.LISTENER, "Fees.on", null, List.of()))));
    add(new Entry.Notified("Fees.on", WITHDRAW));
    assertThat(report()).contains("0 of 1 listener", "no operation that publishes its event");

    addTrial(WITHDRAW, WITHDRAW);
    assertThat(report()).contains("1 of 1 listener");
  }

  @Test
  void aWriteOutsideAllCallsIsNamedUnlessItIsThatOfAKnownJob() throws Exception {
    add(called(WITHDRAW, Use.WROTE), new Entry.StrayWrite(at("poll", 7), "wallet"));
    addTrial(WITHDRAW, WITHDRAW);
    for (String format : List.of("text", "json", "sarif", "markdown")) {
      assertThat(report("--format", format))
          .contains("bank.Wallets.poll (Wallets.java:7, table wallet)", "incomplete");
    }

    add(
        new Entry.Declared(
            List.of(new Operation(Operation.Kind.JOB, "Wallets.poll", at("poll", 5), List.of()))));
    assertThat(report()).contains("0 of 1 job").doesNotContain("Wallets.java:7");
  }

  @Test
  void routesThatWriteNothingAreNamedAndOnlyAnUpdateAmongThemIsMissed() throws Exception {
    add(endpoints(RENAME, "ANY /list", "POST /auth/logout", "POST /login", "POST /tokens"));
    add(called(RENAME, Use.READ), called("ANY /list", Use.READ));
    add(called("POST /login", Use.WROTE), called("GET /visit", Use.WROTE));
    addTrial("POST /login", "GET /visit");

    assertThat(report("--details"))
        .startsWith(
            """
            Reached 2 of 4 write endpoints.
              Not reached, because no test calls it:
                POST /tokens
              Not reached, because its calls in the tests write nothing; send values that change a row:
                PUT /wallets/{id}
              Not counted, because its calls in the tests only read:
                ANY /list
              Not counted, because it looks like a login or logout, and no test shows that it writes:
                POST /auth/logout
            """);
  }

  @Test
  @Large
  void eachFormatNamesTestsOfRepositoriesAndMethodsThatOnlyFail() throws Exception {
    add(new Entry.OnlySetUp("bank.DaoTest"), new Entry.OnlySetUp("bank.WalletsTest"));
    add(new Entry.Called(Operation.Kind.SERVICE, "Wallets.open", Use.REFUSED, TEST));

    for (String format : List.of("text", "json", "sarif", "markdown")) {
      assertThat(report("--details", "--format", format))
          .containsSubsequence("add one that succeeds", "Wallets.open")
          .containsSubsequence("calls of repositories", "@SpringBootTest", "bank.DaoTest")
          .doesNotContain("bank.WalletsTest");
    }
  }

  @Test
  void writersOfOneTableThatNoContextHasPairedAreListed() throws Exception {
    add(new Entry.Wrote(WITHDRAW, List.of("wallet")), new Entry.Wrote(RENAME, List.of("wallet")));
    add(new Entry.Wrote(DEPOSIT, List.of("deposit")));
    assertThat(report("--details"))
        .contains("1 trial not made", "different Spring contexts", WITHDRAW + " with " + RENAME);

    addTrial(RENAME, WITHDRAW);
    assertThat(report("--details")).doesNotContain("not made");
  }

  @Test
  void closedContextsAreBlamedOnlyIfTimeWasShort() throws Exception {
    add(new Entry.Closed(50_000), new Entry.Closed(70_000));
    assertThat(report("--details")).doesNotContain("@DirtiesContext");

    add(new Entry.Planned(List.of(race(WITHDRAW, WITHDRAW))));
    assertThat(report("--details"))
        .contains("closed 2 contexts early", "took 2 minutes of the budget");
  }

  @Test
  void anEngineIsNamedOnceAndADriverOnlyAsTheProjectsIfItsBuildHasIt() throws Exception {
    add(new Entry.TriedOn(new Entry.Schema("H2", false, false, List.of("MySQL", "Oracle"))));
    add(new Entry.TriedOn(new Entry.Schema("H2", true, false, List.of("MySQL", "Oracle"))));
    assertThat(report("--details"))
        .containsOnlyOnce("The trials use H2")
        .contains("Hibernate generated", "A library brings a driver for MySQL and Oracle.");

    Files.writeString(project.resolve("build.gradle"), "runtimeOnly 'com.mysql:mysql-connector-j'");
    assertThat(report("--details"))
        .contains("project also has a driver for MySQL,")
        .doesNotContain("Oracle");
  }

  @Test
  void theEngineOfAContextWithoutTrialsIsNotNamed() throws Exception {
    add(new Entry.Schema("H2", true, false, List.of("MySQL")));
    assertThat(report("--details")).doesNotContain("The trials use", "MySQL");
  }

  @Test
  void aMissingTrialOfATriedPairIsAFurtherOne() throws Exception {
    add(
        new Entry.Planned(List.of(race("A.a", "B.b"), race("A.a", "C.c"))),
        Entries.tried(race("B.b", "A.a")));
    assertThat(report("--details")).contains("(a further trial of A.a with B.b; A.a with C.c)");
  }
}
