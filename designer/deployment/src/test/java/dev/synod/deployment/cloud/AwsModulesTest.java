package dev.synod.deployment.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.deployment.cloud.Workstation.Result;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Connections.Kind;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Deployment.StorageTier;
import dev.synod.design.architecture.Volume;
import dev.synod.design.document.Resources;
import dev.synod.fixtures.Ports;
import dev.synod.fixtures.Program;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The modules and scripts for AWS, with the real provider and CLI against moto, an emulator of the
 * AWS API on this computer.
 */
@RequiresTool({"tofu", "moto_server", "aws"})
@Order(1) // The longest classes start first.
class AwsModulesTest {

  private static final String HOME = "eu-west-1";
  private static final String AWAY = "us-east-1";
  private static final String AT_HOME = "keys(data.aws_subnets.one_zone)";
  private static final String EVERYWHERE = "keys(data.aws_subnets.all)";
  private static final ManagedSample RDS =
      ManagedSample.of("rds-postgresql", "17", "db.m7g.large", HOME);

  @TempDir private static Path directory;

  private static Program moto;
  private static Workstation workstation;
  private static String provider;

  @BeforeAll
  static void start() throws Exception {
    int port = Ports.free();
    String server = Workstation.installed("moto_server").toString();
    moto =
        Program.start(
            directory,
            Map.of(),
            List.of(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                server,
                "-H",
                "127.0.0.1",
                "-p" + port));
    moto.await("moto listens", () -> listens(port));
    String endpoint = "http://127.0.0.1:" + port;
    provider = Resources.text(AwsModulesTest.class, "moto.tf").replace("ENDPOINT", endpoint);
    workstation = Workstation.in(directory);
    workstation.awsAt(endpoint);
  }

  private static boolean listens(int port) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    }
  }

  @AfterAll
  static void stop() {
    moto.close();
  }

  /**
   * The two systems use Aurora. Moto gives all RDS instances one resource ID, so the provider can
   * read back only one per region.
   */
  @Test
  void twoSystemsShareAnAccountAndEachScriptReachesOnlyItsOwnDatabase() {
    ManagedSample aurora = ManagedSample.of("aurora-postgresql", "17", "db.r7g.large", HOME);
    workstation.write("tickets", aurora.system("tickets").single().files());
    workstation.write("billing", aurora.system("billing").single().files());
    workstation.write(
        "orders",
        ManagedSample.of("rds-postgresql", "17", "db.m7g.large", AWAY).system("orders").files());
    workstation.write("tables", ManagedSample.of("dynamodb", "2026", "none", HOME).files());
    String network = network(HOME);
    workstation.write("billing/provider.tf", provider);
    workstation.write("billing/staging.tfvars", network);
    workstation.write(
        "own/main.tf",
        provider
            + Resources.text(AwsModulesTest.class, "own.tf")
                .replace("# HOME", network)
                .replace("# AWAY", network(AWAY)));

    // The provider waits for more than a minute per instance, so both run at once.
    workstation
        .run(
            """
            sh billing/create.sh staging -auto-approve & billing=$!
            (cd own && tofu init && tofu apply -auto-approve) || failed=true
            wait $billing
            [ -z "$failed" ]
            tofu -chdir=own output -raw tickets >tickets.settings
            tofu -chdir=own output -raw orders >orders.settings
            tofu -chdir=own output -raw tables >tables.settings
            sh billing/back-up.sh staging
            SETTINGS=orders.settings sh orders/back-up.sh staging
            SETTINGS=orders.settings sh orders/restore.sh staging
            """)
        .successful();
    assertThat(workstation.run(". ./tables.settings; echo $tables").successful().split(" ", -1))
        .allMatch(table -> table.matches("shop.*\\.staging"))
        .containsExactlyInAnyOrder(
            aws(HOME, "dynamodb list-tables --query TableNames").split(" ", -1));
    assertThatEnvironmentsAreNotDuplicated();
    Result otherEnvironment = workstation.run("sh billing/back-up.sh production");
    Result otherSystem = workstation.run("SETTINGS=tickets.settings sh billing/back-up.sh staging");

    assertThat(otherEnvironment.output())
        .contains("does not describe billing-aurora-postgresql-pr");
    assertThat(otherSystem.output())
        .contains("does not describe billing-aurora-postgresql-staging");
    assertThat(
            aws(HOME, "rds describe-db-clusters --query 'sort(DBClusters[].DBClusterIdentifier)'"))
        .isEqualTo("billing-aurora-postgresql-staging tickets-aurora-postgresql-staging");
    assertThat(
            aws(
                HOME,
                "rds describe-db-cluster-snapshots --snapshot-type manual"
                    + " --query DBClusterSnapshots[].DBClusterIdentifier"))
        .isEqualTo("billing-aurora-postgresql-staging");
    assertThat(
            aws(
                AWAY,
                "rds describe-db-instances --query 'DBInstances[].[DBInstanceIdentifier, MultiAZ,"
                    + " DBSubnetGroup.DBSubnetGroupName,"
                    + " VpcSecurityGroups[0].VpcSecurityGroupId]'"))
        .matches("(orders-rds-postgresql-staging) True \\1 (sg-\\w+) \\1-restored True \\1 \\2");
  }

  /** These directories have no state, so only the account shows that the module was applied. */
  private static void assertThatEnvironmentsAreNotDuplicated() {
    for (String script : List.of("orders/create.sh", "tickets/create.sh", "tables/tables.sh")) {
      assertThat(workstation.run("sh " + script).output()).contains("already has an environment");
    }
    assertThat(directory.resolve("own/terraform.tfstate"))
        .content()
        .contains(":*:table/shop.orders.staging")
        .doesNotContain("NoEnvironment");
  }

  @Test
  void withoutAnEnvironmentExistingTablesAreKeptAndMissingOnesAreCreated() {
    String region = AWAY;
    workstation.write("plain", sortedTable(region));
    String create =
        "dynamodb create-table --billing-mode PAY_PER_REQUEST --table-name shop.%s"
            + " --key-schema AttributeName=id,KeyType=HASH"
            + " --attribute-definitions AttributeName=id,AttributeType=S";
    aws(region, create.formatted("devices"));
    aws(region, "dynamodb put-item --table-name shop.devices --item 'id={S=kept}'");
    aws(region, create.formatted("readings"));

    assertThat(workstation.run("sh plain/tables.sh").output())
        .contains("shop.readings has the key id, but the design requires device,time");
    aws(region, "dynamodb delete-table --table-name shop.readings");
    assertThat(workstation.run("sh plain/tables.sh").successful())
        .contains("shop.devices already exists", "shop.readings is ready");
    assertThat(aws(region, "dynamodb scan --table-name shop.devices --query Items[].id.S"))
        .isEqualTo("kept");
  }

  /** Returns the variable for the default subnets of a region and a new security group. */
  private static String network(String region) {
    String group =
        aws(region, "ec2 create-security-group --group-name db --description db --query GroupId");
    String subnets = aws(region, "ec2 describe-subnets --query Subnets[].SubnetId");
    return "networks = { %s = { subnet_ids = [%s], security_group_ids = [\"%s\"] } }"
        .formatted(region, Hcl.words(List.of(subnets.split(" ", -1))), group);
  }

  private static String aws(String region, String arguments) {
    return workstation
        .run("aws --region %s --output text %s".formatted(region, arguments))
        .successful();
  }

  @Test
  @Essential
  void everyTopologyIsPlannedAndOnlyBrokenGuaranteesAreRejected() {
    ManagedSample aurora = ManagedSample.of("aurora-postgresql", "17", "db.r7g.large", HOME);
    ManagedSample cache = ManagedSample.of("elasticache", "8.0", "cache.r7g.large", HOME);
    Map<String, ManagedSample> modules = new TreeMap<>();
    modules.put("single", RDS.single().pooledBy(Kind.RDS_PROXY));
    modules.put(
        "replicas",
        RDS.plus(HOME, Role.READER)
            .promotedIn(AWAY)
            .plus(AWAY, Role.READER)
            .on(new Volume("gp3", 40_000, 700, true, 20_000, 350))
            .pooledBy(Kind.RDS_PROXY));
    modules.put(
        "mysql",
        ManagedSample.of("rds-mysql", "8.4", "db.m7g.large", HOME).restoredIn(AWAY).divided());
    modules.put(
        "global",
        aurora
            .service("storage", StorageTier.IO_OPTIMIZED)
            .promotedIn(AWAY)
            .pooledBy(Kind.RDS_PROXY)
            .divided());
    modules.put(
        "copied", ManagedSample.of("aurora-mysql", "8.0", "db.r7g.large", HOME).restoredIn(AWAY));
    modules.put(
        "cluster",
        ManagedSample.of("rds-postgresql-cluster", "17", "db.m6gd.large", HOME)
            .plus(HOME, Role.VOTER));
    modules.put(
        "mariadb",
        ManagedSample.of("rds-mariadb", "11.4", "db.m7g.16xlarge", HOME)
            .on(new Volume("io2", 80_000, 1_800, true, 57_000, 900)));
    modules.put("cache", cache);
    modules.put("datastore", cache.promotedIn(AWAY));
    modules.put("nonsense", ManagedSample.of("rds-postgresql", "99", "db.r7g.nonsense", HOME));
    StringBuilder root = new StringBuilder(provider);
    modules.forEach((name, sample) -> {
      workstation.write("modules/" + name, sample.files());
      root.append(call(name, name, regions(sample), "all"));
    });
    workstation.write(
        "modules/tables",
        ManagedSample.of("dynamodb-global", "2026", "none", HOME).plus(AWAY, Role.VOTER).files());
    root.append("module \"tables\" {\nsource = \"../modules/tables\"\nenvironment = \"test\"\n}\n");
    workstation.write("modules/sorted", sortedTable(HOME));
    root.append("module \"sorted\" {\nsource = \"../modules/sorted\"\nenvironment = \"test\"\n}\n");
    root.append(call("one-zone", "cache", AT_HOME, "one_zone"));
    root.append(call("abroad", "single", EVERYWHERE, "all"));
    workstation.write("plan/main.tf", root.toString());

    workstation.run("tofu fmt -check -diff -recursive modules").successful();
    workstation.run("for script in modules/*/*.sh; do sh -n $script; done").successful();
    workstation.run("cd plan; tofu init; tofu validate").successful();
    String output = workstation.run("cd plan; tofu plan -input=false").output();

    assertThat(output.split("Error: ", -1))
        .as(output)
        .satisfiesExactlyInAnyOrder(
            plan ->
                assertThat(plan)
                    .contains("module.global.aws_rds_cluster.secondary")
                    .contains("module.global.aws_db_proxy_target.recovery")
                    .contains("module.replicas.aws_db_proxy.recovery")
                    .contains("module.replicas.aws_db_instance.cascaded[\"replica-3\"]")
                    .contains("module.datastore.aws_elasticache_replication_group.secondary")
                    .containsPattern("range_key += \"time\""),
            error -> assertThat(error).contains("subnets in at least 2 availability zones"),
            error -> assertThat(error).contains("keeps its data in eu-west-1.", "for no other"),
            error -> assertThat(error).contains("no major version 99"),
            error -> assertThat(error).contains("\"db.r7g.nonsense\" is not an instance type"));
  }

  private static Sample.Files sortedTable(String region) {
    return new Sample(
            "dynamodb",
            "dynamodb",
            "2026",
            Scheme.SINGLE_SERVER,
            1,
            List.of(),
            new Machines(region, "a", Role.VOTER, 1))
        .files(
            """
            system: shop
            regions: [eu-west-1]
            dataClasses:
              - {id: readings, key: "device,time", rangeScans: true, reads: 1}
              - {id: devices, reads: 1}
            """);
  }

  private static String regions(ManagedSample sample) {
    return sample.deployment().recovery() == null ? AT_HOME : EVERYWHERE;
  }

  /** Calls a module with moto's default subnets, of all zones or of one. */
  private static String call(String name, String module, String regions, String subnets) {
    return """
    module "%s" {
      source      = "../modules/%s"
      environment = "test"
      networks = { for region in %s : region => {
        subnet_ids         = data.aws_subnets.%s[region].ids
        security_group_ids = ["sg-1"]
      } }
    }
    """
        .formatted(name, module, regions, subnets);
  }
}
