package dev.synod.deployment.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.cloud.Workstation.Result;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Scripts with the arguments of release 4b79ef9e, on programs that only record their calls. {@link
 * AwsModulesTest} runs them with the real AWS CLI.
 */
@RequiresTool("sh")
class NoEnvironmentTest {

  @TempDir private Path directory;

  private Workstation workstation;

  @BeforeEach
  void replacePrograms() {
    workstation = new Workstation(directory);
    workstation.write("calls", "");
    workstation.write("existing", "");
    for (String program :
        List.of("aws", "az", "gcloud", "tofu", "psql", "mysql", "curl", "jq", "openssl")) {
      workstation.program(
          program,
          """
          case $* in
            *' list '* | *'s[].'*) exec cat "$HOME/existing" ;;
            *describe-table*) echo ResourceNotFoundException; exit 1 ;;
          esac
          echo "${0##*/} $*" >>"$HOME/calls"
          """);
    }
  }

  private Result run(String service, String command) {
    workstation.write("db", ManagedSample.of(service, "17", "large", "home").files());
    return workstation.run("sh -u db/" + command);
  }

  private String calls() {
    return workstation.run("cat calls").successful();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rds-postgresql | create.sh --port 1 | create-db-instance .*identifier rds-postgresql .*--port 1
          rds-postgresql | tables.sh | identifier rds-postgresql .*psql .*user=service dbname=shop
          rds-postgresql | restore.sh 2027-01-31 | rds-postgresql-restored .*--restore-time 2027-01-31
          rds-mysql | tables.sh | mysql .*--user=service .* shop
          rds-mysql | restore.sh "" | rds-mysql-restored .*--use-latest
          aurora-mysql | create.sh | READ-COMMITTED.*identifier aurora-mysql .*aurora-mysql-2
          aurora-postgresql | back-up.sh | snapshot .*identifier aurora-postgresql --
          aurora-postgresql | restore.sh | --use-latest.*aurora-postgresql-restored-2
          elasticache | create.sh --port 1 | --replication-group-id elasticache .*--port 1
          dynamodb | tables.sh | create-table --region home --table-name shop.orders --
          dynamodb | back-up.sh | --table-name shop.orders --backup-name
          dynamodb | restore.sh 2027-01-31 | shop.orders.restored --restore-date-time 2027-01-31
          cloud-sql-postgresql | create.sh --network=a | create cloud-sql-postgresql .*--network=a
          cloud-sql-postgresql | tables.sh | describe cloud-sql-postgresql .*dbname=shop
          cloud-sql-postgresql | back-up.sh | --instance=cloud-sql-postgresql --
          cloud-sql-postgresql | restore.sh 2027-01-31 | cloud-sql-postgresql-restored --point-in-time=2027
          memorystore | create.sh --network=a | create memorystore .*--network=a
          spanner-regional | create.sh | instances create spanner-regional .*--ddl-file=schema.sql
          spanner-regional | back-up.sh | --instance=spanner-regional --database=shop
          spanner-regional | restore.sh 2027-01-31 | --database=shop --version-time=2027-01-31
          azure-postgresql | create.sh db team --vnet a | create --name db --resource-group team .*--vnet a
          azure-postgresql | tables.sh shop-db | host=shop-db.postgres.database.azure.com user=service
          azure-postgresql | restore.sh db team | --name db-restored --resource-group team
          azure-postgresql | restore.sh db team 2027-01-31 | --source-server db --restore-time 2027
          managed-redis | create.sh db team | create --cluster-name db --resource-group team
          cosmos-db-strong | create.sh db team | create --name db .*--database-name shop --name orders
          cosmos-db-strong | restore.sh db team 2027-01-31 | --account-name db .*timestamp 2027-01-31
          """)
  void scriptsAddressTheResourcesOfThatRelease(String service, String command, String expected) {
    run(service, command).successful();

    assertThat(calls()).containsPattern(expected).doesNotContain("tofu");
  }

  @ParameterizedTest
  @CsvSource({
    "azure-postgresql, create.sh production -auto-approve",
    "azure-postgresql, tables.sh production",
    "azure-postgresql, restore.sh production",
    "azure-postgresql, restore.sh production 2027-01-31T12:00:00Z",
    "azure-postgresql, restore.sh production 2027-01-31T12:00:00Z --yes",
    "cosmos-db-strong, restore.sh production 2027-01-31T12:00:00Z",
    "rds-postgresql, restore.sh production 2027-01-31T12:00:00Z"
  })
  void anEnvironmentStillSelectsTheModule(String service, String command) {
    workstation.write("db/production.tfvars", "");

    run(service, command);

    assertThat(calls()).startsWith("tofu ").doesNotContain("az ", "aws ", "psql ");
  }

  @ParameterizedTest
  @CsvSource({
    "rds-postgresql, create.sh, shop-rds-postgresql-production, already has an environment",
    "rds-postgresql, create.sh, rds-postgresql, already exists",
    "rds-postgresql, create.sh \"\", other, must be the environment",
    "rds-postgresql, back-up.sh Production, other, must be the environment",
    "rds-postgresql-single, create.sh, other, must be the environment",
    "azure-postgresql, create.sh -var size=1, other, must be the environment",
    "managed-redis, create.sh \"\" team, other, must be the environment",
    "memorystore, create.sh, shop-memorystore-staging, already has an environment",
    "cosmos-db-strong, create.sh db team, db, already exists"
  })
  void nothingIsCreatedTwiceOrByMistake(
      String service, String command, String existing, String error) {
    workstation.write("existing", "first\t" + existing);

    Result result = run(service, command);

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.output()).contains(error);
    assertThat(calls()).isEmpty();
  }

  /** An empty variable or a mistyped environment results in these commands. */
  @ParameterizedTest
  @CsvSource({
    "rds-postgresql, create.sh, staging.settings, create-db-instance",
    "rds-postgresql, tables.sh, provider.tf, psql",
    "rds-postgresql, restore.sh \"\", provider.tf, restore-db-instance",
    "spanner-regional, restore.sh 2027-01-31, provider.tf, databases restore",
    "dynamodb, back-up.sh, staging.settings, create-backup",
    "azure-postgresql, tables.sh pre-production, provider.tf, psql"
  })
  void resourcesAlongsideTheModuleNeedConsent(
      String service, String command, String file, String call) {
    workstation.write("db/" + file, "");

    Result result = run(service, command);

    assertThat(calls()).isEmpty();
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.output()).contains("WITHOUT_ENVIRONMENT=true");
    workstation.run("WITHOUT_ENVIRONMENT=true sh db/" + command).successful();
    assertThat(calls()).contains(call);
  }

  @Test
  void aTableIsBackedUpEvenIfItsDescriptionIsThrottled() {
    assertThat(run("dynamodb", "back-up.sh").successful()).contains("skipping");
    int others = calls().split("create-backup", -1).length;
    workstation.write("calls", "");
    workstation.program(
        "aws",
        """
        case $* in *describe-table*) echo ThrottlingException >&2; exit 254 ;; esac
        echo "$*" >>"$HOME/calls"
        """);

    assertThat(run("dynamodb", "back-up.sh").successful()).doesNotContain("skipping");
    assertThat(calls().split("create-backup", -1)).hasSize(others + 1);
  }

  @Test
  void aShortNameIsAnAzureServerOnlyIfTheSubscriptionHasIt() {
    assertThat(run("azure-postgresql", "tables.sh orders").status()).isEqualTo(2);
    assertThat(calls()).doesNotContain("psql");

    workstation.write("existing", "orders");
    run("azure-postgresql", "tables.sh orders").successful();
    assertThat(calls()).contains("host=orders.postgres.database.azure.com");
  }

  @Test
  void createNamesWhatOnlyTheModuleApplies() {
    ManagedSample sample = ManagedSample.of("rds-postgresql", "17", "db.m7g.large", "eu-west-1");
    workstation.write("db", sample.promotedIn("us-east-1").files());

    assertThat(workstation.run("sh db/create.sh").successful())
        .contains("is not applied: the replicas or the recovery in another region");
  }
}
