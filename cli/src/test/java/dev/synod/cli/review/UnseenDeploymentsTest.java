package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.ExitStatus;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A review says where the files do not show what is deployed. */
class UnseenDeploymentsTest {

  private static final String CLUSTER =
      """
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: %s}
      spec: {instances: 3, storage: {size: 10Gi}}
      """;
  private static final String APPLICATION =
      "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a}\n"
          + "spec: {source: {%s}}";
  private static final String FLUX =
      "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: a}\n"
          + "spec: {path: %s}";
  private static final String TABLE = "resource \"aws_dynamodb_table\" \"t\" { %s }\n";

  private Repository repository;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    repository = new Repository(directory);
    repository.acceptFindings();
  }

  private int gate() {
    return repository.review("--fail-on-risk").status();
  }

  @ParameterizedTest
  @ValueSource(strings = {"apps/shop", "apps", ".", "'apps/{{name}}'", "'{{path}}'"})
  @Large
  void aStoreBehindAPluginHasResultsButPassesNoGate(String path) throws IOException {
    repository.write("apps/shop/db.yaml", CLUSTER.formatted("main"));
    repository.write("a.yaml", APPLICATION.formatted("path: " + path + ", plugin: {}"));

    assertThat(repository.json().get("stores")).hasSize(1);
    assertThat(repository.review("--json").out())
        .contains("Argo CD plugin", "argocd app manifests");
    assertThat(gate()).isEqualTo(ExitStatus.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apps", "'apps/{{name}}'"})
  void aPluginLeavesOtherDirectoriesAlone(String path) throws IOException {
    repository.write("apps/shop/db.yaml", CLUSTER.formatted("main"));
    repository.write("apps2/shop/db.yaml", CLUSTER.formatted("other"));
    repository.write("a.yaml", APPLICATION.formatted("path: " + path + ", plugin: {}"));

    assertThat(repository.review("--json").out())
        .contains("Cluster/main:not-judged")
        .doesNotContain("Cluster/other:not-judged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "other"})
  @Large
  void aConditionalSourceIsReadOnlyIfItsBranchesNameOneModule(String remote) throws IOException {
    repository.write("modules/db/main.tf", TABLE.formatted(""));
    repository.write(
        "prod/db/terragrunt.hcl",
        """
        terraform {
          source = get_env("PIN") == "" ? "../../modules//db" : "git::ssh://a/b//modules/%s?ref=v3"
        }
        """
            .formatted(remote));

    assertThat(repository.review("--json").out())
        .contains(remote.equals("db") ? "equals the local module" : "source is unknown");
    assertThat(gate()).isEqualTo(ExitStatus.UNKNOWN);

    repository.write(
        "synod-review.yaml",
        "accept: [{finding: '*', reason: a}, {finding: 'db:not-judged', reason: b}]");
    assertThat(gate()).isEqualTo(ExitStatus.DONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "backup_configuration = { enabled = false }"})
  void aFixNamesTheInputThatGeneratesABlockOfAModule(String input) throws IOException {
    repository.write(
        "main.tf",
        """
        module "a" {
          source = "terraform-google-modules/sql-db/google//modules/postgresql"
          %s
        }
        """
            .formatted(input));

    assertThat(repository.review("--json").out())
        .contains("In backup_configuration, set enabled = true")
        .doesNotContain("settings.backup");
  }

  @Test
  @Large
  void aChartBehindAPluginIsNotJudged() throws IOException {
    String chart = "chart: postgresql, repoURL: 'https://charts.bitnami.com/bitnami'";
    repository.write("a.yaml", APPLICATION.formatted(chart));
    assertThat(repository.json().get("stores")).hasSize(1);

    repository.write("a.yaml", APPLICATION.formatted(chart + ", plugin: {name: vault}"));
    assertThat(repository.json().get("stores")).isEmpty();
    assertThat(gate()).isEqualTo(ExitStatus.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "markdown", "json", "sarif"})
  @Large
  void aManifestThatNothingListsMayNotBeDeployed(String format) throws IOException {
    repository.write("apps/old/db.yaml", CLUSTER.formatted("old"));
    repository.write("apps/kustomization.yaml", "resources: [old/db.yaml]");
    assertThat(repository.review("--format=" + format).out()).doesNotContain("no kustomization");

    repository.write("apps/kustomization.yaml", "resources: []");
    assertThat(repository.review("--format=" + format).out()).contains("no kustomization");
  }

  @Test
  void theRowOfAnUnjudgedStoreAlsoSaysThatNothingListsIt() throws IOException {
    repository.write("kustomization.yaml", "resources: [db.yaml]");
    repository.write("db.yaml", CLUSTER.formatted("main"));
    repository.write(
        "old.yaml", "apiVersion: couchbase.com/v2\nkind: CouchbaseCluster\nmetadata: {name: a}");

    assertThat(repository.review().out())
        .containsPattern("CouchbaseCluster/a .*\\s+not judged: .*may not exist")
        .containsOnlyOnce("may not exist");
  }

  @Test
  void aDirectoryMayNotBeDeployedIfItsDeployerOrItsKustomizationIsNotListed() throws IOException {
    repository.write("apps/kustomization.yaml", "resources: [a/ks.yaml]");
    repository.write("apps/a/ks.yaml", FLUX.formatted("./apps/a/app"));
    repository.write("apps/a/app/db.yaml", CLUSTER.formatted("a"));
    assertThat(repository.review().out()).doesNotContain("may not exist");

    repository.write("apps/kustomization.yaml", "resources: []");
    repository.write("apps/b/kustomization.yaml", "resources: [db.yaml]");
    repository.write("apps/b/db.yaml", CLUSTER.formatted("b"));
    assertThat(repository.json().findValuesAsString("mayNotExist")).hasSize(2);

    repository.write("apps/b/kustomization.yaml", "resources: [db.yaml, ..]");
    assertThat(repository.json().findValuesAsString("mayNotExist")).hasSize(1);
  }

  @Test
  void aManifestThatNothingListsReplacesNoContainer() throws IOException {
    repository.write("k8s/kustomization.yaml", "resources: []");
    repository.write("k8s/db.yaml", CLUSTER.formatted("old"));
    repository.write("pom.xml", "");
    repository.write(
        "compose.yaml",
        "services: {db: {image: postgres, ports: [5432]}, app: {build: ., restart: always}}");

    assertThat(repository.review().out()).contains("compose/db").doesNotContain("Left out");
  }

  @Test
  void aWorkspaceThatOnlyAnExpressionNamesMayNotExist() throws IOException {
    repository.write("main.tf", TABLE.formatted("count = terraform.workspace == \"old\" ? 1 : 0"));

    assertThat(repository.review().out())
        .containsPattern("t\\[0] +old .*\n +may not exist: only an expression names");
  }

  @Test
  void aLiteralRevisionOfAKafkaConfigurationDoesNotPassAGate() throws IOException {
    String source =
        """
        resource "aws_msk_configuration" "a" { server_properties = "min.insync.replicas=2" }
        resource "aws_msk_cluster" "a" {
          number_of_broker_nodes = 3
          configuration_info {
            arn      = aws_msk_configuration.a.arn
            revision = %s
          }
        }
        """;
    repository.write("main.tf", source.formatted("aws_msk_configuration.a.latest_revision"));
    assertThat(gate()).isEqualTo(ExitStatus.DONE);

    repository.write("main.tf", source.formatted("1"));
    assertThat(repository.json().at("/stores/0/failures/zone/loss").asString())
        .isEqualTo("unknown");
    assertThat(gate()).isEqualTo(ExitStatus.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other/main.tf | module "a" { source = "acme/platform/aws" }
          other/main.tf | module "a" { source = "acme/orders-lambda/aws" }
          other/terragrunt.hcl | terraform { source = "git::https://example.com/a/platform" }
          kustomization.yaml | resources: ['https://example.com/a/platform']
          argo | chart: platform, repoURL: 'https://example.com'
          argo | path: platform, repoURL: 'https://example.com/a.git'
          flux | ./platform
          """)
  @Large
  void whatIsRemoteMayContainStoresAndFailsAStrictReview(String file, String text)
      throws IOException {
    repository.write("main.tf", TABLE.formatted(""));
    assertThat(repository.review("--strict").status()).isEqualTo(ExitStatus.DONE);

    switch (file) {
      case "argo" -> repository.write("a.yaml", APPLICATION.formatted(text));
      case "flux" -> repository.write("a.yaml", FLUX.formatted(text));
      default -> repository.write(file, text);
    }
    assertThat(repository.review().out()).contains("may contain data stores");
    assertThat(repository.review("--format=markdown").out()).contains("may contain data stores");
    assertThat(repository.review("--strict").status()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(gate()).isEqualTo(ExitStatus.DONE);
  }
}
