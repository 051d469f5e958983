package dev.synod.deployment.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.database.EngineSettings;
import dev.synod.deployment.database.Line;
import dev.synod.deployment.engine.redis.RedisFamily;
import dev.synod.deployment.trace.Citations;
import dev.synod.design.architecture.Deployment.Provisioned;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Deployment.Throughput;
import dev.synod.design.architecture.Design.Subject;
import dev.synod.design.architecture.Implementation.By;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names, citations and scripts of managed services, without a provider. */
class ManagedFilesTest {

  private static final ManagedSample RDS =
      ManagedSample.of("rds-postgresql", "17", "db.m7g.large", "eu-west-1");

  @TempDir private Path directory;

  @Test
  void systemsKeepDifferentNamesWithinTheProvidersLimit() {
    List<String> names =
        Stream.of("shop", "Shop", "shop_", "1shop", "x1shop", "s".repeat(60), "s".repeat(61), "店")
            .map(system -> ResourceNames.prefix(system, "elasticache", 40) + "-development1")
            .toList();

    assertThat(names)
        .startsWith("shop-elasticache-development1")
        .doesNotHaveDuplicates()
        .allMatch(name -> name.length() <= 40 && name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*"));
  }

  @ParameterizedTest
  @CsvSource({"shop, shop", "one-region, one_region", "24h, db_24h", "postgres, db_postgres"})
  @Large
  void databasesHaveNamesThatProvidersAccept(String system, String database) {
    assertThat(RDS.system(system).text("main.tf")).contains("= \"" + database + "\"\n");
  }

  @Test
  void mysqlReadsFallBackToThePrimaryWhereARegionHasOneReplica() {
    ManagedSample lone =
        ManagedSample.of("rds-mysql", "8.4", "db.m7g.large", "eu-west-1", List.of("look"))
            .plus("us-east-1", Role.READER);
    ManagedSample mixed = lone.plus("eu-west-1", Role.READER).plus("eu-west-1", Role.READER);
    String ordered = "sequential://${RDS_MYSQL_REPLICA_HOSTS},${RDS_MYSQL_HOST}/";

    assertThat(lone.files().text("application.yaml"))
        .contains(ordered)
        .doesNotContain("loadbalance");
    assertThat(mixed.files().text("application.yaml"))
        .containsSubsequence(
            "loadbalance://${RDS_MYSQL_REPLICA_HOSTS}/", "region-us-east-1", ordered);
  }

  @Test
  void theUsersTextIsNotInterpolated() {
    assertThat(Hcl.string("\"${file(x)}%{if}")).isEqualTo("\"\\\"$${file(x)}%%{if}\"");
  }

  @Test
  void theRunbookNamesWhatTheProviderWouldReject() {
    ManagedSample burstable =
        ManagedSample.of("aurora-postgresql", "17", "db.t4g.medium", "eu-west-1");

    assertThat(burstable.files().text("README.md")).doesNotContain("cannot be applied");
    assertThat(burstable.promotedIn("us-east-1").files().text("README.md"))
        .contains("cannot be applied", "does not support burstable");
    assertThat(
            ManagedSample.of("elasticache", "8.0", "cache.t4g.small", "basement")
                .files()
                .text("README.md"))
        .contains("region basement");
  }

  @ParameterizedTest
  @CsvSource({
    "rds-postgresql, db.m7g.large, eu-west-1, us-east-1",
    "aurora-postgresql, db.r7g.large, eu-west-1, us-east-1",
    "cloud-sql-postgresql, db-custom-2-8192, europe-west1, europe-west4",
    "azure-postgresql, Standard_D2ds_v5, westeurope, northeurope"
  })
  @Large
  void eachPartOfATopologyIsCitedOnlyIfTheModuleHasIt(
      String id, String type, String home, String away) {
    ManagedSample sample = ManagedSample.of(id, "17", type, home);
    ManagedSample promoted = sample.promotedIn(away);
    ManagedSample copied = sample.restoredIn(away);
    ManagedSample single = sample.single();

    assertThat(finds(promoted, settings(promoted).replication())).isTrue();
    assertThat(finds(promoted, settings(promoted).failover())).isTrue();
    assertThat(finds(promoted, settings(promoted).regionalFailover())).isTrue();
    assertThat(finds(promoted, List.of(settings(promoted).servicePlacement(away)))).isTrue();
    assertThat(finds(copied, settings(copied).providerBackups())).isTrue();
    assertThat(finds(copied, settings(copied).providerRestore())).isTrue();
    assertThat(finds(single, settings(single).providerBackups())).isTrue();
    assertThat(finds(single, settings(single).providerRestore())).isTrue();
    assertThat(finds(single, settings(sample).failover())).isFalse();
    assertThat(finds(sample, settings(promoted).regionalFailover())).isFalse();
    assertThat(finds(sample, settings(copied).providerRestore())).isFalse();
    assertThat(promoted.files().text("README.md")).contains(id + "/promote.sh production");
  }

  private static EngineSettings settings(ManagedSample sample) {
    return CloudSql.instances(sample.cluster()).settings();
  }

  private static boolean finds(ManagedSample sample, List<Line> lines) {
    return new Citations(sample.files().all(), Subject.DATA_CLASS, "any")
            .files("any", "", lines)
            .by()
        == By.FILES;
  }

  @Test
  @Large
  void aDynamodbTableGetsTheCapacityThatTheDesignPaysFor() {
    ManagedSample onDemand = ManagedSample.of("dynamodb", "2026", "none", "eu-west-1");
    String id = onDemand.deployment().classes().getFirst();
    Throughput load = new Throughput(id, 70, 35, null, new Provisioned(100, 50, 20));

    assertThat(onDemand.service("throughput", List.of(load)).text("tables.json"))
        .containsPattern(id + "\".*\"capacity\": .\"reads\": 100, \"writes\": 50")
        .containsPattern("shop-requests.*\"writes\": 20");
    assertThat(onDemand.text("tables.json")).doesNotContain("\"capacity\": {");
  }

  @Test
  @RequiresTool("sh")
  void createExplainsWhatIsMissing() {
    Workstation workstation = new Workstation(directory);
    workstation.write("db", RDS.files());
    workstation.program("tofu", "exit 1");

    assertThat(workstation.run("sh db/create.sh -auto-approve").output())
        .contains("the first argument must be the environment");
    assertThat(workstation.run("sh db/create.sh staging").output())
        .contains("staging.tfvars does not exist");
    assertThat(workstation.run("touch db/staging.tfvars; sh db/create.sh staging"))
        .matches(result -> result.status() == 2 && result.output().contains("init failed"));
    workstation.program("dirname", "echo db");
    assertThat(workstation.run("rm bin/tofu; PATH=$PWD/bin /bin/sh db/create.sh staging").output())
        .contains("neither tofu nor terraform is on the PATH");
  }

  @Test
  @RequiresTool("sh")
  void azureRestoresInTheNetworkOfTheTargetRegion() {
    ManagedSample azure =
        ManagedSample.of("azure-postgresql", "17", "Standard_D2ds_v5", "westeurope");
    ManagedSample copied = azure.restoredIn("northeurope");
    Workstation workstation = new Workstation(directory);
    workstation.program("az", "echo \"$@\"");

    assertThat(workstation.runWithoutState(azure, "restore.sh", "").successful())
        .contains("--source-server name --subnet subnet --private-dns-zone dns_zone");
    assertThat(workstation.runWithoutState(copied, "restore-region.sh", "").successful())
        .contains("--location backup-region --subnet backup_subnet");
    assertThat(
            workstation
                .runWithoutState(azure.promotedIn("northeurope"), "promote.sh", "")
                .successful())
        .contains("replica promote --name recovery_name");
    assertThat(azure.text("main.tf")).contains("geo_redundant_backup_enabled = false");
  }

  @Test
  @RequiresTool("sh")
  void cloudSqlRestoresTheNewestBackupOfItsOwnInstance() {
    ManagedSample sql =
        ManagedSample.of("cloud-sql-postgresql", "17", "db-custom-2-8192", "europe-west1");
    Workstation workstation = new Workstation(directory);
    workstation.program(
        "gcloud",
        """
        [ "$3" = list ] || { echo "$@"; exit; }
        printf '%s\\t%s\\t%s\\n' name-2 SUCCESSFUL 4 name FAILED 3 name SUCCESSFUL 2 name SUCCESSFUL 1
        """);

    assertThat(
            workstation
                .runWithoutState(sql.restoredIn("europe-west4"), "restore-region.sh", "")
                .successful())
        .contains(
            "--network=network --no-assign-ip", "--database-flags=flags", "backups restore 2 ");
    assertThat(
            workstation
                .runWithoutState(sql.promotedIn("europe-west4"), "promote.sh", "")
                .successful())
        .contains("promote-replica recovery_name", "--availability-type=regional");
    assertThat(workstation.runWithoutState(sql, "back-up.sh", "").successful())
        .contains("--instance=name --location=backup_location");
  }

  @ParameterizedTest
  @ValueSource(strings = {"back-up.sh", "restore.sh", "restore-region.sh", "promote.sh"})
  @RequiresTool("sh")
  void cloudSqlScriptsOutlastTheTimeoutOfGcloudAndReportAFailedOperation(String script) {
    ManagedSample home =
        ManagedSample.of("cloud-sql-postgresql", "17", "db-custom-2-8192", "europe-west1");
    ManagedSample sql =
        script.equals("promote.sh")
            ? home.promotedIn("europe-west4")
            : home.restoredIn("europe-west4");
    String slow =
        """
        case "$*" in
        *"backups list"*) echo name SUCCESSFUL 1 ;;
        *--async*) echo op-1 ;;
        "sql operations wait op-1 "*--timeout=unlimited) exit %d ;;
        *describe*) echo 10.0.0.9 ;;
        *) echo "The operation is taking longer than expected." >&2; exit 1 ;;
        esac
        """;
    Workstation workstation = new Workstation(directory);

    workstation.program("gcloud", slow.formatted(0));
    assertThat(workstation.runWithoutState(sql, script, "2>/dev/null").successful())
        .isEqualTo(script.equals("back-up.sh") ? "" : "10.0.0.9");
    workstation.program("gcloud", slow.formatted(7));
    assertThat(workstation.runWithoutState(sql, script, "").status()).isEqualTo(7);
  }

  @Test
  void anAzureReplicaThatMayBePromotedCannotBeDestroyed() {
    String module =
        ManagedSample.of("azure-postgresql", "17", "Standard_D2ds_v5", "westeurope")
            .promotedIn("northeurope")
            .text("main.tf");

    assertThat(module.substring(module.indexOf("_server\" \"replica\"")))
        .contains("prevent_destroy = true");
  }

  @Test
  @Large
  void aGlobalDatastoreIsPromotedByItsScriptAndKeepsItsLocalReplicas() {
    ManagedSample local = ManagedSample.of("elasticache", "8.0", "cache.r7g.large", "eu-west-1");
    ManagedSample global = local.promotedIn("us-east-1");
    EngineSettings settings = new RedisFamily().settings(global.cluster());

    assertThat(finds(global, settings.replication())).isTrue();
    assertThat(finds(global, settings.regionalFailover())).isTrue();
    assertThat(global.text("main.tf")).contains("replicas_per_node_group    = 1");
    assertThat(global.files().text("README.md"))
        .contains("promote.sh production")
        .doesNotContain("cannot be applied");
    assertThat(new RedisFamily().settings(local.cluster()).regionalFailover()).isEmpty();
    assertThat(local.text("main.tf")).doesNotContain("global_replication_group");
  }

  @Test
  void aRedisThatIsNotACacheCannotBeDestroyed() {
    assertThat(
            ManagedSample.of("elasticache", "8.0", "cache.r7g.large", "eu-west-1").text("main.tf"))
        .contains("noeviction", "prevent_destroy = true");
    assertThat(
            ManagedSample.of("managed-redis", "7.4", "Balanced_B3", "westeurope").text("main.tf"))
        .contains("NoEviction", "prevent_destroy = true");
  }

  @Test
  void clientsOfAzureManagedRedisAreToldToMapTheAddressesOfShards() {
    assertThat(
            ManagedSample.of("managed-redis", "7.4", "Balanced_B3", "westeurope")
                .files()
                .text("application.yaml"))
        .contains("MappingSocketAddressResolver");
  }
}
