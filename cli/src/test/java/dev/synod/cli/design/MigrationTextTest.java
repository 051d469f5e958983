package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.deployment.migration.PresentDatabase;
import dev.synod.deployment.migration.PresentDatabase.LargeTable;
import dev.synod.deployment.migration.PresentFile;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.PostgresServer;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From {@code init --from} to the plan that {@code design} writes. */
class MigrationTextTest {

  @TempDir private Path folder;

  private Synod.Outcome design(String... options) {
    List<String> words = new ArrayList<>(List.of("design", folder + "/requirements.yaml"));
    words.addAll(List.of("-o", folder + "/out"));
    words.addAll(List.of(options));
    return Synod.runOn(300, words.toArray(String[]::new));
  }

  private List<PresentDatabase> present() throws Exception {
    return PresentFile.read("present.yaml", Files.readAllBytes(folder.resolve("present.yaml")))
        .databases();
  }

  @Test
  @RequiresTool("pg_ctlcluster")
  void initKeepsWhatThePlanNeedsSoThatDesignNeedsNoServer() throws Exception {
    try (PostgresServer server = PostgresServer.startInstalled()) {
      server.create(
          "shop",
          "create table tenants (id serial primary key, name text)",
          "create table orders (id bigserial primary key, tenant_id int references tenants)",
          "create table stock (tenant_id int, item int, primary key (tenant_id, item))",
          "create table visits (page text)",
          "insert into tenants (name) values ('a secret')");
      server.create("bills", "create table bills (number int primary key)");
      try (PostgresServer standby = server.standby("one")) {
        growOrders(server);
        Synod.Outcome init =
            Synod.run(
                "init",
                folder.toString(),
                "--seconds=1",
                "--from=" + standby.url("shop"),
                "--from=" + server.url("shop"),
                "--from=" + server.url("bills"));
        assertThat(init.status()).as(init.err()).isEqualTo(ExitStatus.DONE);
      }
      assertThat(present().getFirst().address())
          .isEqualTo("jdbc:postgresql://127.0.0.1:%d/shop".formatted(server.port()));
    }

    PresentDatabase shop = present().getFirst();
    assertThat(shop.standbys()).isEqualTo(1);
    assertThat(shop.synchronousStandbys()).isZero();
    assertThat(shop.tablesWithoutKey()).containsExactly("visits");
    assertThat(shop.generatedKeys()).isEqualTo(2);
    assertThat(shop.largeTables()).containsExactly(new LargeTable("orders", 160, "id"));
    assertThat(shop.tenantColumn()).isEqualTo("tenant_id");
    assertThat(present().getLast().classes()).containsExactly("bills");
    assertThat(present().stream().flatMap(each -> each.classes().stream()))
        .isEqualTo(
            RequirementsReader.read(folder.resolve("requirements.yaml")).dataClasses().stream()
                .map(DataClass::id)
                .toList());
    assertThat(folder.resolve("present.yaml")).content().doesNotContain("secret", "user=");

    Synod.Outcome design = design();

    assertThat(design.status()).as(design.err()).isEqualTo(ExitStatus.DONE);
    assertThat(design.out()).contains("build/migration.md", "1. Turn on synchronous replication");
    assertThat(design("--explain", "all").out())
        .containsSubsequence(
            "Migration from the current system (see " + folder.resolve("out/build/migration.md"),
            "1. Migrate shop on 127.0.0.1 to PostgreSQL 17",
            "2. Partition the table orders",
            "3. Migrate bills on 127.0.0.1",
            "Next steps:",
            "1. Turn on synchronous replication in shop on 127.0.0.1",
            "1 step in " + folder.resolve("out/build/repair.md"));
    assertThat(folder.resolve("out/build/migration.md")).content().contains("`visits`");
    assertThat(folder.resolve("out/build/repair.md")).content().contains("user `postgres`");
  }

  /** Makes the table 160 GB large with sparse segment files, which take no space. */
  private static void growOrders(PostgresServer server) throws IOException {
    String first =
        server.value(
            "shop",
            "select current_setting('data_directory') || '/' || pg_relation_filepath('orders')");
    for (int segment = 0; segment < 152; segment++) {
      Path path = Path.of(segment == 0 ? first : first + "." + segment);
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        file.setLength(1L << 30);
      }
      Files.setOwner(path, Files.getOwner(path.getParent()));
    }
  }

  private void describe(String present) throws IOException {
    Files.writeString(
        folder.resolve("requirements.yaml"),
        """
        system: shop
        regions: [eu-west-1]
        engines: {have: [PostgreSQL]}
        dataClasses: [{id: orders, reads: 10, writes: 10, never: [lost]}]
        """);
    Files.writeString(folder.resolve("present.yaml"), present);
  }

  @Test
  @Large
  void thePlanIsInTheJsonAndGoesWithTheDescription() throws IOException {
    describe(
        """
        databases:
          - {address: "jdbc:postgresql://db/shop", engine: PostgreSQL, version: "15.4", classes: [orders]}
        """);
    assertThat(design("--json").out()).contains("\"migration\"", "Copy roles and schema");

    Files.delete(folder.resolve("present.yaml"));

    assertThat(design().out()).doesNotContain("Migration from");
    try (var files = Files.walk(folder.resolve("out"))) {
      assertThat(files.map(Path::toString))
          .noneMatch(path -> path.matches(".*/(migration.md|move-1)"));
    }
  }

  @Test
  void aBrokenDescriptionIsOneErrorBeforeAnythingIsWritten() throws IOException {
    describe("databases:\n  - {address: a, engine: b, version: c, standby: 2}\n");

    Synod.Outcome design = design();

    assertThat(design.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(design.err()).contains("present.yaml:2:", "standbys");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void initReplacesNoDescription() throws IOException {
    Files.writeString(folder.resolve("present.yaml"), "mine");

    Synod.Outcome init = Synod.run("init", folder.toString(), "--from", "redis://127.0.0.1:1");

    assertThat(init.err()).contains("present.yaml: file already exists");
    assertThat(folder.resolve("present.yaml")).hasContent("mine");
  }
}
