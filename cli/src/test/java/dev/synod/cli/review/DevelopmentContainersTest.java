package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.ExitStatus;
import dev.synod.review.findings.Settings;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A container is left out only on good evidence, and otherwise does not pass a gate. */
class DevelopmentContainersTest {

  private static final String RDS = "resource \"aws_db_instance\" \"a\" { engine = \"postgres\" }";
  private static final String PUBLISHED = "services:\n  db: {image: postgres, ports: [5432], %s}\n";
  private static final String BUILDS =
      PUBLISHED.formatted("") + "  app: {build: ., restart: always}\n";

  private Repository repository;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    repository = new Repository(directory);
    repository.write("pom.xml", "");
    repository.acceptFindings();
  }

  private void assertUndecided(String reason) {
    var gate = repository.review("--fail-on-risk");
    assertThat(gate.out())
        .contains("not judged: it may be a development container", reason, "exclude the file")
        .doesNotContain("Left out");
    assertThat(gate.status()).isEqualTo(ExitStatus.UNKNOWN);
  }

  @Test
  void oneEngineThatIsDeployedElsewhereDoesNotHideTheOtherStores() throws IOException {
    repository.write("infra/main.tf", RDS);
    repository.write("compose.yaml", BUILDS + "  blobs: {image: minio/minio}");
    assertThat(repository.review().out()).contains("Left out");

    repository.write("compose.yaml", BUILDS + "  jobs: {image: redis, ports: [6379]}");
    assertThat(repository.json().get("stores").findValuesAsString("id"))
        .containsExactlyInAnyOrder("aws_db_instance.a", "compose/db", "compose/jobs");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "infra/main.tf|module \"database\" { source = \"a/database/aws\" }",
        "config/postgresql.conf|wal_level = replica\nmax_connections = 100\nshared_buffers = 1GB"
      })
  @Large
  void neitherAnUnknownEngineNorAServerFileReplacesAContainer(String other) throws IOException {
    repository.write("compose.yaml", BUILDS);
    repository.write(other.split("\\|", 2)[0], other.split("\\|", 2)[1]);

    assertThat(repository.review().out()).contains(" 2 data stores").doesNotContain("Left out");
    assertThat(repository.json().get("stores").findValuesAsString("id")).contains("compose/db");
  }

  @Test
  void aDataClassCanBeAssignedToAContainerThatIsNotJudged() throws IOException {
    repository.write("compose.dev.yaml", "services: {db: {image: clickhouse/clickhouse-server}}");
    repository.write(Settings.FILE, "stores: {orders: compose/db}");
    repository.write(
        "requirements.yaml",
        """
        system: shop
        regions: [us-east-1]
        dataClasses:
          - {id: orders, reads: {us-east-1: 1}, writes: {us-east-1: 1}, never: [lost]}
        """);

    assertThat(repository.review().status()).isEqualTo(ExitStatus.UNKNOWN);
    assertThat(repository.review().out()).contains("orders is in a store that was not judged");
  }

  @Test
  void anAssignedFileIsJudgedLikeOneThatIsNamed() throws IOException {
    Path file =
        repository.write(
            "compose.dev.yaml",
            """
            services:
              db: {image: 'postgres:17', volumes: ['data:/var/lib/postgresql/data']}
              blobs: {image: minio/minio}
            """);
    repository.write(
        "application.properties",
        """
        spring.datasource.url=jdbc:postgresql://db/shop
        spring.datasource.hikari.connection-init-sql=SET synchronous_commit = off
        """);
    String named = repository.review(file.toString(), "--json").out();
    repository.write(
        Settings.FILE, "accept: [{finding: '*', reason: known}]\nstores: {orders: compose/db}");

    assertThat(repository.review("--json").out())
        .contains("no rules for object storage")
        .isEqualTo(named);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "environment: [POSTGRES_PASSWORD=secret]",
        "environment: {POSTGRES_PASSWORD: petclinic, POSTGRES_USER: '${USER}'}",
        "environment: {POSTGRES_PASSWORD: '${DB_PASSWORD:-postgres}'}",
        "environment: {POSTGRES_PASSWORD: 'yourStrong(!)Password'}",
        "volumes: ['./data:/var/lib/postgresql', '/etc/localtime:/etc/localtime']"
      })
  @Large
  void theUsualFileOfADeveloperTakesOneLine(String setting) throws IOException {
    repository.write("compose.yaml", PUBLISHED.formatted(setting));
    repository.write(DeskSource.FILE, DeskSource.with("", ""));

    assertThat(repository.review("--fail-on-risk").status()).isEqualTo(ExitStatus.DONE);
    assertThat(repository.review().out()).contains("Left out 1").doesNotContain("compose/db");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "environment: {POSTGRES_PASSWORD: '${DB_PASSWORD}'}",
        "environment: [POSTGRES_PASSWORD]",
        "environment: [POSTGRES_PASSWORD=x9Kq2mVt7RwZ]",
        "environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}",
        "command: [postgres, --password, '${DB_PASSWORD}']",
        "env_file: [db.env]",
        "volumes: ['/srv/shop:/var/lib/postgresql']"
      })
  @Large
  void aMissingRestartPolicyDoesNotOutweighSignsOfAServer(String setting) throws IOException {
    repository.write("compose.yaml", PUBLISHED.formatted(setting));

    assertUndecided("but it ");
    assertThat(repository.review("--json").out()).doesNotContain("x9Kq2mVt7RwZ");
  }

  @Test
  void aStoreThatRestartsIsDeployedOnlyWithAnotherSignOfAServer() throws IOException {
    String file = PUBLISHED + "  app: {build: .}";
    repository.write("compose.yaml", file.formatted("restart: unless-stopped"));
    assertThat(repository.review().out()).contains("Left out 1");

    repository.write("compose.yaml", file.formatted("restart: unless-stopped, secrets: [a]"));
    assertThat(repository.review("--json").out()).contains("compose/db:node");
  }

  @Test
  void signsOfAServerCountInAnOverrideFile() throws IOException {
    repository.write("compose.yaml", PUBLISHED.formatted(""));
    repository.write("compose.override.yaml", "services: {db: {secrets: [password]}}");

    assertUndecided("password");
  }

  @Test
  void bothRemediesSettleAnUndecidedFile() throws IOException {
    repository.write("infra/main.tf", RDS);
    Path file = repository.write("wiki/compose.yaml", PUBLISHED.formatted("secrets: [a]"));
    assertUndecided("password");

    assertThat(repository.review(file.toString()).out())
        .contains("compose/db")
        .doesNotContain("not judged");
    repository.write(
        Settings.FILE, "accept: [{finding: '*', reason: known}]\nexclude: [wiki/compose.yaml]");
    assertThat(repository.review("--fail-on-risk").status()).isEqualTo(ExitStatus.DONE);
  }

  @Test
  void aStoreThatDevelopersCannotReachIsUndecided() throws IOException {
    repository.write("infra/main.tf", RDS);
    repository.write("compose.yaml", "services: {db: {image: postgres}, app: {build: .}}");

    assertUndecided("publishes no port");
  }
}
