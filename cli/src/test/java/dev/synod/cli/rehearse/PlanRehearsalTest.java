package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@Large
class PlanRehearsalTest {

  private static void prepare(Path folder, String facts, String schema) throws IOException {
    RehearsedDesign.of(
        folder,
        "PostgreSQL",
        """
          - id: orders
            reads: 10
            writes: 1
            durability: {rpoSeconds: {zone: 0}, rtoSeconds: {zone: 3600}}
        """);
    Files.writeString(
        folder.resolve("present.yaml"),
        """
        databases:
          - {address: 'jdbc:postgresql://db.example.com:6432/shop', engine: PostgreSQL,
             standbys: 0, classes: [orders], %s}
        """
            .formatted(facts));
    Files.writeString(folder.resolve("schema.sql"), schema);
  }

  @Test
  void aDatabaseWithoutAPlanIsRejectedBeforeAnyNodeStarts(@TempDir Path folder) throws IOException {
    prepare(folder, "version: '11.2'", "CREATE TABLE orders ()");

    Synod.Outcome outcome =
        Synod.run(
            "rehearse",
            folder + "/out",
            "--migration=" + folder + "/present.yaml",
            "--schema=" + folder + "/schema.sql");

    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err()).containsIgnoringWhitespaces("the plan does not move the database");
  }

  @Test
  @Tag("rehearsal")
  @RequiresTool({"mmdebstrap", "ip"})
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  @Timeout(1_800)
  void aPlanRunsToItsEndAndReportsATableThatItCannotCopy(@TempDir Path folder) throws IOException {
    prepare(
        folder,
        "version: '17.6', copy: logical",
        """
        CREATE TABLE orders (id serial PRIMARY KEY);
        ALTER TABLE orders OWNER TO shop;
        CREATE UNLOGGED TABLE carts (id int PRIMARY KEY);
        """);

    CommandRun run = CommandRun.of(folder, "rehearse --migration present.yaml --schema schema.sql");

    assertThat(run.expecting(1).output())
        .contains("lost no acknowledged writes, but its checks found problems", "carts is unlogged")
        .doesNotContain("example.com");
  }
}
