package dev.synod.cli.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Interrupt;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresTool("pg_ctlcluster")
@Essential
class MeasureCommandTest {

  private static final String REQUIREMENTS =
      """
      system: shop # ours
      regions: [eu-west-1]
      dataClasses: [{id: orders, reads: 5, writes: 1}]
      """;

  private static final String SCHEMAS =
      "select count(*) from pg_namespace where nspname like 'synod%'";

  private static PostgresServer server;

  @TempDir private Path folder;

  private Path file;

  @BeforeAll
  static void start() {
    // Each durable commit waits 50 ms more, which no computer's own disk hides.
    server = PostgresServer.startInstalled("commit_delay=50000", "commit_siblings=0");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void write() throws IOException {
    file = Files.writeString(folder.resolve("requirements.yaml"), REQUIREMENTS);
    Files.writeString(folder.resolve("databases.txt"), server.url("postgres") + "\n");
  }

  @AfterEach
  void nothingIsLeft() {
    assertThat(server.value("postgres", SCHEMAS)).isEqualTo("0");
  }

  private String design() throws IOException {
    Path out = folder.resolve("out");
    Synod.Outcome design = Synod.run("design", file.toString(), "-o", out.toString());
    assertThat(design.status()).as(design.err()).isEqualTo(ExitStatus.DONE);
    return Files.readString(out.resolve("design.yaml"));
  }

  @Test
  void aDesignUsesTheFiguresInPlaceOfItsAssumptions() throws Exception {
    assertThat(design()).contains("fsync-p99");

    Synod.Outcome measure =
        Synod.run(
            "measure",
            folder.toString(),
            "--yes",
            "--commits=20",
            "--seconds=1",
            "--here=eu-west-1/a",
            "--machine=eu-west-1/b=" + server.url("postgres"));

    assertThat(measure.status()).as(measure.out() + measure.err()).isEqualTo(ExitStatus.DONE);
    assertThat(Figure.Fsync.given(new RequirementsFile(file).read()).p50()).isGreaterThan(20);
    assertThat(Files.readString(file))
        .startsWith("system: shop # ours\n")
        .containsPattern("# measured nodes.fsyncMs: 2.* UTC, on jdbc:.*/postgres, 15 commits\n")
        .containsPattern("# measured network.interZoneRttMs: .* in eu-west-1/b, \\d+ requests\n");
    assertThat(design()).doesNotContain("fsync-p99");
  }

  @Test
  void pointReadsGiveTheSpeedOfTheEngine() throws Exception {
    Synod.Outcome measure =
        Synod.run("measure", folder.toString(), "--yes", "--commits=20", "--reads=4000");

    assertThat(measure.status()).as(measure.out() + measure.err()).isEqualTo(ExitStatus.DONE);
    assertThat(measure.out()).contains("lookups", "Point read: ");
    assertThat(new RequirementsFile(file).read().givenNodes().overrides())
        .singleElement()
        .satisfies(row -> {
          assertThat(row.engine()).isEqualTo("PostgreSQL");
          assertThat(row.pointReadMs()).isGreaterThan(0.025);
        });
  }

  @Test
  void readsNeedTheSchemaOfTheCommits() {
    Synod.Outcome measure = Synod.run("measure", folder.toString(), "--commits=0", "--reads=4000");

    assertThat(measure.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(measure.err()).contains("--reads needs the commit benchmark");
  }

  @Test
  void withoutAgreementItOnlyShowsThePlan() {
    String next = "select pg_snapshot_xmax(pg_current_snapshot())";
    String before = server.value("postgres", next);

    Synod.Outcome measure = Synod.run("measure", folder.toString());

    assertThat(measure.status()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(measure.out())
        .contains("track_wal_io_timing is off", "600 commits", "Use --yes", "was not changed");
    assertThat(server.value("postgres", next)).isEqualTo(before);
    assertThat(file).hasContent(REQUIREMENTS);
  }

  @Test
  void aPausedStandbyOfTheSystemKeepsItFromBeginning() throws IOException {
    try (PostgresServer standby = server.standby("one")) {
      standby.execute("postgres", "select pg_wal_replay_pause()");
      Files.writeString(
          folder.resolve("databases.txt"), server.url("postgres") + "\n" + standby.url("postgres"));

      Synod.Outcome measure = Synod.runOn(300, "measure", folder.toString(), "--yes");

      assertThat(measure.status()).isEqualTo(ExitStatus.UNKNOWN);
      assertThat(measure.out())
          .containsPattern("Not started: .*Paused WAL replay")
          .doesNotContain("create schema");
      assertThat(Synod.run("review", folder.toString()).out()).doesNotContain("is a standby");
    }
  }

  @Test
  void anInterruptLeavesTheServerAndTheFileAsTheyWere() {
    AtomicBoolean begun = new AtomicBoolean();
    Interrupt interrupt =
        Interrupt.when(() -> {
          begun.compareAndSet(false, server.value("postgres", SCHEMAS).equals("1"));
          return begun.get();
        });

    Synod.Outcome measure = Synod.run(Map.of(), interrupt, "measure", folder.toString(), "--yes");

    assertThat(measure.status()).isEqualTo(ExitStatus.INTERRUPTED);
    assertThat(file).hasContent(REQUIREMENTS);
  }
}
