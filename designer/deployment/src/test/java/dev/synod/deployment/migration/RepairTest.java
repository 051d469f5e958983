package dev.synod.deployment.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.migration.MoveServer.Output;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairTest {

  private static Repair repair(String server, String facts, String needs) throws DocumentException {
    String text =
        "{system: hr, regions: [eu-west-1], dataClasses: [{id: staff, reads: 1, writes: 1, %s}]}"
            .formatted(needs);
    return Repair.of(
            MigrationTest.present(
                ("address: 'jdbc:postgresql://%s/hr', engine: PostgreSQL,"
                        + " version: '15.4', classes: [staff], %s")
                    .formatted(server, facts)),
            RequirementsReader.read(
                "r.yaml", text.getBytes(StandardCharsets.UTF_8), name -> new byte[0]))
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "standbys: 0, never: [lost], Add 1 synchronous standby to, 3, only if",
    "standbys: 1, never: [lost], Turn on synchronous, 1, only if",
    "'standbys: 1, synchronousStandbys: 1', never: [lost], Keep, 0, only if",
    "standbys: 0, 'never: [lost, down]', Add 2 synchronous standbys, 3, automatic failover",
    "standbys: 0, durability: {rpoSeconds: {zone: 60}}, Add 1 standby, 2, only if",
    "managed: true, never: [lost], Run synod review, 0, cannot meet"
  })
  @Large
  void theRepairAddsOnlyWhatIsMissingAndKeepsTheVersion(
      String facts, String needs, String title, int steps, String remaining)
      throws DocumentException {
    Repair repair = repair("db", facts, needs);

    assertThat(repair.move().title()).startsWith(title).contains("PostgreSQL 15.4");
    assertThat(repair.move().steps()).hasSize(steps);
    assertThat(repair.remaining()).contains(remaining);
  }

  @ParameterizedTest
  @CsvSource({
    "MariaDB, 10.11.19, 0, 0, Add 1 semi-synchronous replica to, rpl_semi_sync_master_enabled",
    "MySQL, 8.0.25, 1, 0, Turn on semi-synchronous, rpl_semi_sync_master_wait_for_slave_count",
    "MySQL, 9.6.0, 1, 0, Turn on semi-synchronous, rpl_semi_sync_source_wait_for_replica_count",
    "MySQL, 9.6.0, 1, 1, Keep, availability zones",
    "MariaDB, 10.11.19, 1, , Run synod review, only for"
  })
  void mariadbAndMysqlKeepTheirVersionToo(
      String engine, String version, int replicas, Integer awaited, String title, String text)
      throws DocumentException {
    var present =
        MigrationTest.present(
            "address: 'jdbc:mysql://db/hr', engine: %s, version: '%s', classes: [staff], standbys: %d%s"
                .formatted(
                    engine,
                    version,
                    replicas,
                    awaited == null ? "" : ", synchronousStandbys: " + awaited));
    Move move =
        new Repair(
                present.databases().getFirst(),
                repair("db", "standbys: 0", "never: [lost]").classes())
            .move();

    assertThat(move.title()).startsWith(title).contains(engine + " " + version);
    assertThat(String.join(" ", move.paragraphs())).contains(text);
    var design = MigrationTest.design("postgresql", MigrationTest.data().getFirst());
    assertThat(MigrationPage.repairs(design, List.of(move))).doesNotContain("user `postgres`");
  }

  /** The test starts and stops the standby itself, in place of Debian's pg_ctlcluster. */
  @Test
  @RequiresTool({"pg_ctlcluster", "bash"})
  void anAcknowledgedWriteIsOnTheNewStandbyAndEveryStepRollsBack(@TempDir Path directory)
      throws Exception {
    try (MoveServer primary = MoveServer.start("old")) {
      List<Step> steps =
          repair("127.0.0.1:" + primary.port(), "standbys: 0", "never: [lost]").move().steps();
      String shell =
          ("pg_ctlcluster() { :; }; export PGHOST=127.0.0.1 PGPORT=%d PGUSER=postgres"
                  + " PGDATA=clone STANDBY=standby1 REPLICATION_PASSWORD=dummy\n")
              .formatted(primary.port());
      type(directory, shell, steps.get(2).commands());
      assertThat(primary.run("postgres", "postgres", "show synchronous_standby_names"))
          .as("out of order, the last step blocks no commit")
          .isEmpty();

      type(directory, shell, steps.get(0).commands());
      type(directory, shell, steps.get(1).commands());
      try (MoveServer standby = MoveServer.of(directory.resolve("clone"))) {
        primary
            .program()
            .await(
                "the checks pass",
                () -> {
                  type(directory, shell, steps.get(2).commands());
                  return steps.stream()
                      .allMatch(step ->
                          Output.of(directory, shell + step.check().text())
                              .text()
                              .equals(step.answer()));
                });
        primary.run("postgres", "postgres", "create table staff as select 'ann'");
        assertThat(standby.run("postgres", "postgres", "select pg_promote()", "table staff"))
            .isEqualTo("ann");
      }

      steps.reversed().forEach(step -> type(directory, shell, step.backCommands()));
      assertThat(primary.run("postgres", "postgres", "select count(*) from pg_replication_slots"))
          .isEqualTo("0");
    }
  }

  private static void type(Path directory, String shell, List<Step.Block> blocks) {
    for (Step.Block block : blocks) {
      Output output = Output.of(directory, shell + block.text());
      assertThat(output.status()).as(output.text()).isZero();
    }
  }
}
