package dev.synod.deployment.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleOwners;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Design;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which moves a plan has, and their form. Module rehearsal types them. */
class MigrationTest {

  private static final String POSTGRESQL =
      "address: 'jdbc:postgresql://db/shop', engine: PostgreSQL";
  private static final String REDIS = "address: 'redis://cache', engine: Redis";
  private static final String TENANTS =
      ", tenantColumn: tenant, tenants: [{dataClass: carts, values: ['7']}]";

  static List<DataClass> data() throws DocumentException {
    String text =
        """
        system: shop
        regions: [eu-west-1]
        dataClasses: [{id: orders, reads: 10, writes: 10}, {id: carts, reads: 10, writes: 10}]
        """;
    return RequirementsReader.read("r.yaml", text.getBytes(UTF_8), name -> new byte[0])
        .dataClasses();
  }

  static Design design(String id, DataClass data) {
    boolean single = id.equals("postgresql") || id.equals("redis");
    boolean managed = id.matches(".*-postgresql");
    String engine = id.startsWith("redis") ? "Redis" : id.matches("p.*") ? "PostgreSQL" : id;
    Machines first = Sample.machine("a", Role.PRIMARY);
    Machines[] machines =
        single || managed
            ? new Machines[] {managed ? first.of("large") : first}
            : new Machines[] {
              first, Sample.machine("b", Role.VOTER), Sample.machine("c", Role.VOTER)
            };
    return new Sample(
            id,
            engine,
            id.startsWith("redis") ? "8.0" : "17",
            Scheme.PRIMARY_STANDBY,
            id.endsWith("synchronous") ? 2 : 1,
            List.of(),
            machines)
        .design(List.of(data));
  }

  static PresentFile present(String... databases) throws DocumentException {
    String text = "databases: [{%s}]".formatted(String.join("}, {", databases));
    return PresentFile.read("present.yaml", text.getBytes(UTF_8));
  }

  /** The plan for the class orders on one configuration, and perhaps carts on another. */
  private static Migration plan(String database, String... ids) throws DocumentException {
    return plan(present(database + ", classes: [orders]"), ids);
  }

  private static Migration plan(PresentFile present, String... ids) throws DocumentException {
    Design design = design(ids[0], data().getFirst());
    if (ids.length > 1) {
      design = Sample.together(design, design(ids[1], data().getLast()));
    }
    return Migration.of(present, design, Sample.requirements(data())).orElseThrow();
  }

  private static String page(Migration plan) {
    return plan.files().getFirst().text();
  }

  private static List<String> titles(Migration plan) {
    return plan.parts().stream().map(Migration.Part::title).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          '17.2', standbys: 0                         | postgresql             | Nothing to migrate | already meet the design
          '18.1', standbys: 0                         | postgresql             | Nothing to migrate | already meet the design
          '15.4', standbys: 0                         | postgresql             | Migrate            | version 17 instead of 15.4
          '17.2', standbys: 0                         | postgresql-standbys    | Migrate            | copy-data.sh old
          '17.2'                                      | postgresql-standbys    | Migrate            | current number is unknown
          '17.2', standbys: 2                         | postgresql-standbys    | Nothing to migrate | already meet the design
          '17.2', standbys: 2                         | postgresql-synchronous | Migrate            | synchronous commit to 1 standby
          '17.2', standbys: 2, synchronousStandbys: 1 | postgresql-synchronous | Nothing to migrate | already meet the design
          '17.2', standbys: 0, copy: logical          | postgresql-standbys    | Migrate            | subscribe.sql
          '17.2', standbys: 2                         | patroni                | Migrate            | failover: automatic
          '17.2', standbys: 2, failover: automatic    | patroni                | Nothing to migrate | already meet the design
          '18.1', standbys: 0                         | patroni                | No plan            | does not plan downgrades
          '12.9', standbys: 0                         | patroni                | No plan            | pg_upgrade
          '17.2', standbys: 0                         | rds-postgresql         | Migrate            | not been run on a managed
          '17.2', managed: true                       | cloud-sql-postgresql   | Nothing to migrate | already runs on
          '15.4', managed: true                       | cloud-sql-postgresql   | No plan            | provider's upgrade
          '17.2', managed: true                       | patroni                | No plan            | platform: managed
          '15.4', standbys: 0                         | cockroachdb            | Migrate            | procedure is untested
          '15.4', standbys: 0                         | yugabytedb             | Migrate            | procedure is untested
          '15.4', standbys: 0                         | cassandra              | No plan            | outbox
          """)
  @Large
  void postgresqlMovesOnlyIfItLacksSomething(String facts, String id, String title, String says)
      throws DocumentException {
    Migration plan = plan(POSTGRESQL + ", version: " + facts, id);

    assertThat(titles(plan)).singleElement().asString().startsWith(title);
    assertThat(page(plan)).contains(says);
    assertThat(plan.parts().getFirst().steps().isEmpty()).isEqualTo(!title.equals("Migrate"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7.0.15, standbys: 0                      | redis          | Nothing to migrate | as many servers
          7.0.15, standbys: 0                      | redis-sentinel | Migrate            | lead.sh new
          7.0.15, standbys: 2, failover: automatic | redis-sentinel | Nothing to migrate | as many servers
          6.0.16, standbys: 0                      | redis-sentinel | No plan            | requires Redis 6.2
          8.2.1, standbys: 0                       | redis-sentinel | No plan            | unable to load this data
          7.0.15, managed: true                    | redis-sentinel | No plan            | only self-managed
          7.0.15, standbys: 0                      | redis-cluster  | Migrate            | All writes that the cluster
          7.0.15, standbys: 0                      | postgresql     | No plan            | Sentinel or Cluster
          """)
  @Large
  void redisMovesToSentinelOrCluster(String facts, String id, String title, String says)
      throws DocumentException {
    Migration plan = plan(REDIS + ", version: " + facts, id);

    assertThat(titles(plan)).singleElement().asString().startsWith(title);
    assertThat(page(plan)).contains(says);
  }

  @Test
  @Large
  void tenantsMoveFirstAndTablesArePartitionedLastOnTheNewServers() throws DocumentException {
    String large =
        ", largeTables: [{name: events, gigabytes: 300, generatedKey: id},"
            + " {name: lines, gigabytes: 200}]";

    Migration plan =
        plan(POSTGRESQL + ", version: '15.4'" + TENANTS + large, "patroni", "postgresql");

    assertThat(titles(plan))
        .containsExactly(
            "Migrate the tenants of carts from shop on db to PostgreSQL 17 (postgresql)",
            "Migrate shop on db to PostgreSQL 17 (patroni)",
            "Partition the table events",
            "No plan to partition the table lines");
    assertThat(text(plan, "move-3/shell.sh")).contains("host=patroni-1,patroni-2,patroni-3");
  }

  @Test
  void aDatabaseIsNotDividedAmongItsOwners() throws DocumentException {
    Design design = SampleOwners.design(Sample.oneServer("postgresql", "PostgreSQL", "17"));
    PresentFile present = present(POSTGRESQL + ", version: '15.4', classes: [orders, stock]");

    Migration plan = Migration.of(present, design, SampleOwners.REQUIREMENTS).orElseThrow();

    assertThat(titles(plan)).singleElement().asString().startsWith("No plan");
    assertThat(page(plan)).contains("does not plan how to divide one");
  }

  @Test
  void tenantsOfAVersionWithoutRowFiltersHaveNoPlanYet() throws DocumentException {
    Migration plan = plan(POSTGRESQL + ", version: '14.4'" + TENANTS, "patroni", "postgresql");

    assertThat(titles(plan).getFirst()).isEqualTo("No plan for the tenants of carts");
    assertThat(page(plan)).contains("PostgreSQL 15 or later");
  }

  @Test
  @Large
  void eachClassAndEachClusterIsAccountedFor() throws DocumentException {
    String old = POSTGRESQL + ", version: '15.4', tenantColumn: tenant";

    assertThat(titles(plan(present(old + ", classes: [carts, orders]"), "redis", "patroni")))
        .containsExactly(
            "Migrate shop on db to PostgreSQL 17 (patroni)",
            "No plan for orders, from shop on db to Redis 8.0 (redis)");
    assertThat(page(plan(old, "patroni", "postgresql")))
        .contains("Nothing to migrate to PostgreSQL 17 (postgresql)", "list them under `tenants`");
    assertThat(page(plan(present(old + ", classes: [renamed]"), "patroni")))
        .contains("No plan for shop on db", "If you renamed them");
    assertThat(
            page(plan("address: 'jdbc:mariadb://db/a', engine: MariaDB, version: '11'", "redis")))
        .contains("only from PostgreSQL and Redis");
  }

  @Test
  @Large
  void aSecondDatabaseNeitherReplacesNorRestartsTheServersOfTheFirst() throws DocumentException {
    String one = POSTGRESQL + ", version: '17.2', classes: [orders]";

    Migration plan = plan(present(one, one.replace("shop", "bills")), "postgresql-standbys");

    assertThat(page(plan)).doesNotContain("copy-data.sh");
    assertThat(plan.parts().getLast().steps())
        .contains("Copy roles and schema")
        .noneMatch(title -> title.contains("Install") || title.contains("settings"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jdbc:postgresql://localhost/shop  | cannot reach the old server at `localhost`
          jdbc:postgresql://db;reboot/shop  | Set its `address`
          jdbc:postgresql://[::1]/shop      | Set its `address`
          jdbc:postgresql://db/             | Set its `address`
          jdbc:postgresql://db/a%0Ab        | Set its `address`
          jdbc:postgresql://db/100%         | Set its `address`
          redis://db                        | Set its `address`
          jdbc:postgresql://a:5433,b/shop   | jdbc:postgresql://a:5433,b:5432,patroni-1:5432
          """)
  @Large
  void onlyAddressesThatMachinesCanUseGetIntoCommands(String address, String says)
      throws DocumentException {
    String database = "address: '%s', engine: PostgreSQL, version: '15.4'".formatted(address);

    assertThat(page(plan(database, "patroni"))).contains(says);
  }

  @Test
  @RequiresTool("bash")
  void everyStepIsWholeAndItsCommandsAreShellAndItsFilesAreThere() throws Exception {
    String old = POSTGRESQL + ", version: '15.4'";
    StringBuilder commands = new StringBuilder();
    for (Migration plan :
        List.of(
            plan(old + TENANTS, "patroni", "postgresql"),
            plan(
                old + ", largeTables: [{name: a, gigabytes: 100, generatedKey: id}]",
                "rds-postgresql"),
            plan(old, "aurora-postgresql"),
            plan(old, "cloud-sql-postgresql"),
            plan(old, "azure-postgresql"),
            plan(old, "cockroachdb"),
            plan(old, "yugabytedb"),
            plan(POSTGRESQL + ", version: '17.2'", "postgresql-standbys"),
            plan(REDIS + ", version: 7.0.15", "redis-sentinel"),
            plan(REDIS + ", version: 7.0.15", "redis-cluster"))) {
      String page = page(plan);
      for (String step : List.of(page.split("\n### ", -1)).stream().skip(1).toList()) {
        assertThat(step)
            .containsSubsequence(
                "**Before you start:** ",
                "**Procedure:** ",
                "**Check:** On ",
                "**Expected:**",
                "**Rollback:** ",
                "**Data loss on rollback:** ");
      }
      for (String move : List.of(page.split("\n## ", -1)).stream().skip(1).toList()) {
        assertThat(move).containsAnyOf("**point of no return**", "Every step of this migration");
      }
      Pattern.compile("(?s)```sh on=\\S+\n(.*?)```")
          .matcher(page)
          .results()
          .forEach(block -> commands.append(block.group(1)));
      assertFilesAreThere(plan);
    }

    assertThat(bash(Path.of(""), commands.toString(), "-n")).isEmpty();
  }

  private static void assertFilesAreThere(Migration plan) {
    List<String> names =
        plan.files().stream().map(file -> file.path().replaceAll(".*/", "")).toList();
    String all = plan.files().stream().map(BuildFile::text).collect(Collectors.joining());
    assertThat(
            Pattern.compile("(?:-f|\\\\i|cat|sh|python3) ([a-z-]+\\.(?:sql|sh|py))")
                .matcher(all)
                .results()
                .map(found -> found.group(1))
                // Commands or people make these.
                .filter(name ->
                    !name.matches("(schema|values|checks|converted|later)\\.sql|copy\\.sh")))
        .isSubsetOf(names);
  }

  @Test
  @RequiresTool("bash")
  void namesStayTextInTheShellAndOnThePage(@TempDir Path folder) throws Exception {
    String name = "a'b \"$(touch x)\" `touch x` \\ {{first}} <b>\n```\n## c";
    String quoted = '"' + name.replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n") + '"';
    Migration plan =
        plan(
            "address: 'jdbc:postgresql://db/%27%24%28touch+x%29', engine: PostgreSQL, version: '17'"
                + ", largeTables: [{name: %s, gigabytes: 100, generatedKey: %<s}]"
                    .formatted(quoted),
            "postgresql");
    Files.writeString(folder.resolve("shell.sh"), text(plan, "move-2/shell.sh"));

    assertThat(bash(folder, ". ./shell.sh; printf '%s|%s' \"$PGDATABASE\" \"$TABLE\"", "-e"))
        .isEqualTo("'$(touch x)|" + name);
    assertThat(folder.resolve("x")).doesNotExist();
    assertThat(page(plan).lines().filter(line -> line.startsWith("## "))).hasSize(2);
    assertThat(page(plan).lines().filter(line -> line.contains("touch")))
        .noneMatch(
            line -> line.startsWith("psql") || line.startsWith("`") && !line.contains(" GB"));
  }

  @Test
  @Large
  void thePlanReplacesNoFileOfTheDesign() throws DocumentException {
    List<String> paths =
        BuildFiles.of(design("patroni", data().getFirst()), Sample.requirements(data())).stream()
            .map(BuildFile::path)
            .toList();

    assertThat(plan(POSTGRESQL + ", version: '15.4'", "patroni").files())
        .extracting(BuildFile::path)
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(paths);
  }

  @Test
  void theDescriptionIsReadAsItWasWritten() throws DocumentException {
    PresentFile present =
        present(
            POSTGRESQL
                + ", version: '17.0', standbys: 0, gigabytes: 0.000016, classes: ['no', '12']"
                + ", tablesWithoutKey: [\"a\\nb: #\"]"
                + TENANTS);

    assertThat(PresentFile.read("present.yaml", present.text().getBytes(UTF_8))).isEqualTo(present);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          version: '15', standby: 1                               | did you mean \"standbys\"
          version: '15', standbys: -1                             | found the number -1
          version: '15', failover: yes                            | automatic
          version: '15', tenants: [{dataClass: a, values: ['1']}] | tenants requires tenantColumn
          standbys: 1                                             | version
          """)
  void aMistakeInTheDescriptionIsNamedWithItsPlace(String facts, String says) {
    assertThatThrownBy(() -> present(POSTGRESQL + ", " + facts))
        .isInstanceOf(DocumentException.class)
        .hasMessageContaining("present.yaml:1:")
        .hasMessageContaining(says);
  }

  private static String text(Migration plan, String path) {
    return plan.files().stream()
        .filter(file -> file.path().equals(path))
        .findFirst()
        .orElseThrow()
        .text();
  }

  private static String bash(Path folder, String commands, String option)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("bash", option, "-c", commands)
            .directory(folder.toAbsolutePath().toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @Test
  @Large
  void keysThatWereNotInspectedAreNotLeftBlank() throws DocumentException {
    String database = POSTGRESQL + ", version: '15.4'";

    assertThat(page(plan(database, "postgresql"))).contains("| not checked | not checked |");
    assertThat(page(plan(database + ", generatedKeys: 2", "postgresql")))
        .contains("| 2 | none listed |");
  }
}
