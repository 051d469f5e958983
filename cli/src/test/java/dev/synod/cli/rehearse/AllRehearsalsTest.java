package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.runbook.ReadmeSection;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whole rehearsals of each engine that runs here, and known faults that they must find. They take
 * about an hour: {@code ./synod test --rehearse}.
 */
@Tag("rehearsal")
@RequiresTool({"mmdebstrap", "ip"})
@EnabledIfSystemProperty(named = "user.name", matches = "root")
class AllRehearsalsTest {

  private static final String CUSTOMERS =
      """
        - id: customers
          ops:
            - {id: look, kind: read, rate: 50}
            - {id: join, kind: insert, rate: 5}
            - {id: save, kind: write, rate: 5}
            - {id: spend, kind: rmw, rate: 5}
            - {id: leave, kind: delete, rate: 1}
      """;

  private static final String NO_DEBT =
      """
          invariants:
            - {id: no-debt, expr: balance >= 0, type: lower-bound, ops: [spend]}
      """;

  private static final String ONE_MAIL =
      """
            - {id: one-mail, expr: unique(customers.mail), type: unique, ops: [join, save]}
      """;

  @TempDir private Path folder;

  private RehearsedDesign design(String configuration, String engine, String needs)
      throws Exception {
    String data =
        switch (configuration) {
          case "cassandra" -> CUSTOMERS + "    conflict: {semantics: lww}\n";
          case "cassandra-transactions" -> CUSTOMERS + NO_DEBT;
          // More than the memory of one server, and an index that spans partitions is not offered.
          case "redis-cluster" -> CUSTOMERS + NO_DEBT + "    storageGb: 20\n";
          default -> CUSTOMERS + NO_DEBT + ONE_MAIL;
        };
    // At equal cost, an automatic failover would be selected.
    String[] avoided =
        configuration.startsWith("postgresql") ? new String[] {"Patroni"} : new String[0];
    RehearsedDesign design =
        RehearsedDesign.of(folder, engine, data + "    %s%n".formatted(needs), avoided);
    assertThat(design.folder().resolve("build").resolve(configuration)).isDirectory();
    return design;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql              | PostgreSQL | durability: {rpoSeconds: {zone: 600}, rtoSeconds: {zone: 1day}}
          postgresql-standbys     | PostgreSQL | durability: {rpoSeconds: {zone: 60}, rtoSeconds: {zone: 1h}}
          postgresql-synchronous  | PostgreSQL | durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 1h}}
          patroni                 | PostgreSQL | durability: {rpoSeconds: {zone: 15}, rtoSeconds: {zone: 60}}
          patroni-synchronous     | PostgreSQL | never: [lost, stale, down]
          mariadb                 | MariaDB    | durability: {rpoSeconds: {zone: 600}, rtoSeconds: {zone: 1day}}
          mariadb-semisynchronous | MariaDB    | durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 1h}}
          mariadb-galera          | MariaDB    | never: [lost, down]
          redis                   | Redis      | durability: {rpoSeconds: {zone: 1day}, rtoSeconds: {zone: 1day}}
          redis-sentinel          | Redis      | durability: {rpoSeconds: {zone: 10}, rtoSeconds: {zone: 60}}
          redis-cluster           | Redis      | durability: {rpoSeconds: {zone: 10}, rtoSeconds: {zone: 60}}
          etcd                    | etcd       | never: [lost, stale, down]
          zookeeper               | ZooKeeper  | never: [lost, down]
          cassandra               | Cassandra  | durability: {nodeFailures: 1}
          cassandra-transactions  | Cassandra  | never: [lost, stale, down]
          """)
  void aDesignKeepsItsPromises(String configuration, String engine, String needs) throws Exception {
    RehearsalResult result =
        design(configuration, engine, needs).rehearse("node,zone,replace,restore");

    assertThat(result.instructions()).allMatch(each -> each.verdict() == Verdict.HOLDS);
    assertThat(RehearsedDesign.violated(result)).isEmpty();
    assertThat(RehearsedDesign.finding(result, "customers", "survival").verdict())
        .isEqualTo(Verdict.HOLDS);
  }

  @Test
  void aStatementThatOverwritesAnotherRowIsFound() throws Exception {
    RehearsedDesign design =
        design(
            "mariadb",
            "MariaDB",
            "durability: {rpoSeconds: {zone: 600}, rtoSeconds: {zone: 1day}}");
    design.edit(
        "build/mariadb/operations.md",
        page -> page.replace("IF(`id` = :id, `customers`.`version` + 1, NULL)", "`version` + 1"));

    assertThat(RehearsedDesign.violated(design.rehearse("none"))).containsExactly("one-mail");
  }

  @Test
  void mostOfEtcdInThePrimarysZoneIsFound() throws Exception {
    RehearsedDesign design =
        design("patroni-synchronous", "PostgreSQL", "never: [lost, stale, down]");
    design.edit(
        "design.yaml", text -> text.replace("zone: b, role: voter", "zone: a, role: voter"));

    assertThat(RehearsedDesign.violated(design.rehearse("us-east-1/a"))).contains("survival");
  }

  @Test
  void patronisDefaultLagLimitIsFound() throws Exception {
    RehearsedDesign design =
        design("patroni-synchronous", "PostgreSQL", "never: [lost, stale, down]");
    design.edit(
        "build/patroni-synchronous/patroni.yml",
        text -> text.replaceFirst(" *maximum_lag_on_failover: \\d+\n", ""));

    RehearsalResult.Finding survival =
        RehearsedDesign.finding(design.rehearse("primary"), "customers", "survival");

    assertThat(survival.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(survival.explanation()).contains("exceeds maximum_lag_on_failover");
  }

  @Test
  @RequiresTool({"aws", "node", "dynalite"})
  void dynamodbsRestoreIsJudgedByTheRestoredTables() throws Exception {
    RehearsedDesign design = RehearsedDesign.of(folder, "Amazon DynamoDB", CUSTOMERS);
    assertThat(
            RehearsedDesign.instruction(design.rehearse("restore"), ReadmeSection.RESTORE)
                .verdict())
        .isEqualTo(Verdict.HOLDS);
    design.edit(
        "build/dynamodb/restore.sh",
        script ->
            script
                + """
                aws dynamodb delete-item --table-name shop.customers.production.restored \\
                  --key '{"id": {"S": "hot-3"}}'
                """);

    assertThat(
            RehearsedDesign.instruction(design.rehearse("restore"), ReadmeSection.RESTORE)
                .explanation())
        .startsWith("customers hot-3 changed from");
  }

  @Test
  void commandsWithoutAPasswordAreFound() throws Exception {
    RehearsedDesign design =
        design(
            "redis-cluster",
            "Redis",
            "durability: {rpoSeconds: {zone: 10}, rtoSeconds: {zone: 60}}");
    design.edit(
        "build/README.md",
        text -> text.replaceFirst("sh cli.sh --cluster create", "redis-cli --cluster create"));

    assertThat(design.rehearse("none").verdict()).isEqualTo(Verdict.VIOLATED);
  }
}
