package dev.synod.deployment;

import static dev.synod.deployment.Sample.machine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Design;
import dev.synod.design.document.DocumentException;
import dev.synod.design.document.YamlReader;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.Program;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds of the files of every engine. */
class BuildFilesTest {

  private static Sample sample(String id, Machines... machines) {
    return new Sample(id, id, "1", Scheme.SINGLE_LEADER, 2, List.of("look"), machines);
  }

  private static Sample sample(String id) {
    return sample(
        id,
        machine("a", Role.PRIMARY),
        machine("b", Role.VOTER),
        new Machines("us-east-1", "a", Role.VOTER, 1),
        machine("c", Role.COORDINATOR));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgresql-synchronous",
        "patroni-synchronous",
        "mariadb-semisynchronous",
        "mariadb-galera",
        "mysql-semisynchronous",
        "mysql-innodb-cluster",
        "cockroachdb",
        "yugabytedb",
        "spanner-multi-region",
        "dynamodb-global-strong",
        "cosmos-db-strong",
        "rds-postgresql",
        "rds-mysql",
        "aurora-postgresql",
        "aurora-mysql",
        "cloud-sql-postgresql",
        "azure-postgresql",
        "elasticache",
        "memorystore",
        "managed-redis",
        "cassandra",
        "mongodb",
        "mongodb-sharded",
        "redis-sentinel",
        "redis-cluster",
        "etcd",
        "zookeeper"
      })
  @RequiresTool("sh")
  void everyEngineHasStepsChecksAndAStatementForEachOperation(String id, @TempDir Path folder)
      throws IOException, DocumentException {
    Sample.Files files = sample(id).files();

    assertThat(files.all().getFirst().path()).isEqualTo("README.md");
    assertThat(files.text("README.md"))
        .contains(
            "## " + id,
            "### Installation\n\n1. ",
            "Replication is not a substitute for backups",
            "### Acceptance tests\n\n1. ",
            "It keeps what it promises.");
    Sample.REQUIREMENTS.dataClasses().stream()
        .flatMap(data -> data.ops().stream())
        .forEach(operation -> assertThat(files.statement(id, operation.id())).isNotBlank());
    for (BuildFile file : files.all()) {
      // That of MariaDB's store is not generated, and DynamoDB's shared Java has the literal null.
      boolean fixed = file.path().matches(".*/(store.sql|Dynamodb(Action|Sender).java)");
      String text = fixed ? "\n" : file.text();
      // Null is also a literal of OpenTofu.
      text =
          file.path().matches(".*(\\.tf|tables.json)")
              ? text.replaceAll("(?<= )null\\b", "")
              : text;
      assertThat(text.replaceAll("printf [^\\n]*|/dev/null|date (-u )?[+]%[^)]*", ""))
          .as(file.path())
          .endsWith("\n")
          .doesNotContain("%s", "%d", "null")
          .doesNotContainPattern("\\{\\{[a-z#/^>]");
      assertParses(file, folder);
    }
  }

  /** By what is at hand: a shell, and a reader of YAML. */
  private static void assertParses(BuildFile file, Path folder)
      throws IOException, DocumentException {
    if (file.path().endsWith(".sh")) {
      Files.writeString(folder.resolve("script"), file.text());
      Program.run(folder, List.of("sh", "-n", "script"));
    } else if (file.path().endsWith(".yml") || file.path().endsWith(".yaml")) {
      for (String document : file.text().split("\n---\n", -1)) {
        YamlReader.read(file.path(), document.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  @Test
  @Large
  void copiesAreWhereTheDesignHasThem() {
    assertThat(sample("cockroachdb").files().text("cockroachdb/placement.sql"))
        .contains(
            "num_voters = 3",
            "voter_constraints = '{\"+region=eu-west-1\": 2, \"+region=us-east-1\": 1}'",
            "lease_preferences = '[[\"+region=eu-west-1\"]]'");
    Sample.Files global = sample("dynamodb-global-strong").files();
    assertThat(global.text("dynamodb-global-strong/tables.json"))
        .contains("\"region\": \"eu-west-1\", \"replicas\": [\"us-east-1\"]");
    assertThat(global.text("dynamodb-global-strong/main.tf")).contains("= \"STRONG\"");
  }

  @Test
  void aCommitWaitsForAsManyStandbysAsTheDesignSays() {
    assertThat(sample("postgresql-synchronous").files().text("postgresql-synchronous/synod.conf"))
        .contains(
            "synchronous_standby_names = 'ANY 1 (\"postgresql-synchronous-1\","
                + " \"postgresql-synchronous-2\", \"postgresql-synchronous-3\")'");
    assertThat(sample("patroni-synchronous").files().text("patroni-synchronous/patroni.yml"))
        .contains("synchronous_mode_strict: true\n", "synchronous_node_count: 1\n");
  }

  @Test
  void etcdIsBesideServersInThreeZones() {
    Sample.Files files =
        sample(
                "patroni-synchronous",
                machine("a", Role.PRIMARY),
                machine("b", Role.VOTER),
                machine("c", Role.VOTER),
                new Machines("us-east-1", "a", Role.READER, 1))
            .files();

    assertThat(files.text("patroni-synchronous/patroni.yml"))
        .contains(
            "hosts: patroni-synchronous-1:2379,patroni-synchronous-2:2379,"
                + "patroni-synchronous-3:2379\n");
    // The round trip between the regions takes 80 ms, less than etcd's own heartbeat.
    assertThat(files.text("patroni-synchronous/etcd.conf")).contains("HEARTBEAT_INTERVAL=100\n");
  }

  @Test
  @Large
  void serversThatMayLoseASecondDoNotWaitForTheirDisks() throws Exception {
    String text =
        new String(
            BuildFilesTest.class.getResourceAsStream("requirements.yaml").readAllBytes(),
            StandardCharsets.UTF_8);
    Requirements loose =
        RequirementsReader.read(
            "requirements.yaml",
            text.replace("    ops:", "    durability: {rpoSeconds: {zone: 60}}\n    ops:")
                .getBytes(StandardCharsets.UTF_8),
            name -> new byte[0]);

    for (String id : List.of("redis-sentinel", "cassandra")) {
      String path = id + (id.equals("cassandra") ? "/cassandra.yaml" : "/redis.conf");
      Sample sample = sample(id);

      assertThat(sample.files().text(path))
          .containsPattern("(?m)^(appendfsync always|commitlog_sync: batch)$");
      assertThat(new Sample.Files(BuildFiles.of(sample.design(), loose)).text(path))
          .containsPattern("(?m)^(appendfsync everysec|commitlog_sync: periodic)$");
    }
  }

  @Test
  void whoLosesTheFirstRegionIsToldHowCommitsGoOn() {
    assertThat(sample("postgresql-synchronous").files().text("postgresql-synchronous/take-over.sh"))
        .as("one standby is enough then")
        .contains("enough=${1:-1}");
    assertThat(sample("patroni-synchronous").files().text("README.md"))
        .contains(
            "### Regional failover from eu-west-1\n",
            "On `patroni-synchronous-3`, start a new single-member etcd cluster:",
            "### Failback to eu-west-1\n")
        .as("two of three servers are left, which is enough")
        .doesNotContain("### Regional failover from us-east-1")
        .as("commits are in both regions only where the first server leads")
        .containsPattern("(?s)### Failback to eu-west-1((?!###).)* switchover ");
  }

  @Test
  void machinesThatDifferInTheirNamesAloneShareARow() {
    assertThat(
            sample(
                    "cassandra",
                    new Machines("eu-west-1", "a", Role.VOTER, 15),
                    machine("b", Role.VOTER))
                .files()
                .text("README.md"))
        .contains("| `cassandra-1` to `cassandra-15` | eu-west-1 | a | ");
  }

  @Test
  void aDeploymentIsNamedByItsEngineAndItsData() {
    Sample.Files files = sample("redis-cluster.us_customers").files();

    assertThat(files.text("redis-cluster-us-customers/operations.md")).isNotBlank();
    assertThat(files.text("README.md")).contains("`redis-cluster-us-customers-1`");
  }

  @Test
  void aDesignWithoutEnginesHasNoFiles() {
    Design design = sample("postgresql").design();
    Design bare =
        new Design(
            design.apiVersion(),
            design.design(),
            design.inputs(),
            design.environment(),
            design.classes(),
            design.undecided(),
            design.conflicts(),
            design.assumptions(),
            design.handoffs(),
            List.of(),
            design.transactions(),
            null);

    assertThat(BuildFiles.of(bare, Sample.REQUIREMENTS)).isEmpty();
  }

  @Test
  void aDesignOfOtherRequirementsIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> BuildFiles.of(sample("postgresql").design(), Sample.requirements(List.of())))
        .withMessage(
            "deployment postgresql stores data class inventory, which is missing from the design"
                + " or the requirements");
  }

  @Test
  void anUnknownConfigurationIsNotTakenForAKnownOne() {
    assertThatThrownBy(() -> Sample.oneServer("postgresql-new", "PostgreSQL", "17").files())
        .hasMessage("unknown engine configuration postgresql-new");
  }
}
