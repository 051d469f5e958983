package dev.synod.cli.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.testing.Cases;
import dev.synod.testing.Integration;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The rules for existing systems must agree with the search that chooses a design. */
@Scaled
class DesignReviewPropertyTest {

  private static final List<String> ENGINES =
      List.of(
          "PostgreSQL",
          "MySQL",
          "MariaDB",
          "MongoDB",
          "Cassandra",
          "CockroachDB",
          "Redis",
          "etcd",
          "Amazon RDS for PostgreSQL",
          "Amazon Aurora MySQL",
          "Amazon DynamoDB",
          "MongoDB Atlas");

  @TempDir private Path directory;

  static IntStream seeds() {
    return IntStream.range(0, Cases.of(1, 20) * ENGINES.size());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Integration
  void aFeasibleDesignViolatesNoRequirement(int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    String engine = ENGINES.get(seed % ENGINES.size());
    String durability;
    int attempts = 0;
    do {
      assertThat(attempts++).as("infeasible requirements for " + engine).isLessThan(100);
      durability = RandomDurability.of(random);
    } while (!design(engine, durability));

    JsonNode report = JsonMapper.shared().readTree(review().out());

    assertThat(report.path("requirements")).hasSizeGreaterThan(1);
    for (JsonNode check : report.path("requirements")) {
      // A design does not record the lag of the replicas within a region.
      boolean lags = check.path("requires").asString().matches("a zone RPO of [1-9].*");
      assertThat(check.path("result").asString())
          .as("%s {%s}: %s in %s", engine, durability, check, report.path("stores"))
          .isIn(lags ? List.of("holds", "unknown") : List.of("holds"));
    }
  }

  @Test
  void aDesignWhoseWritesNoLongerWaitForAReplicaIsViolated() throws IOException {
    assertThat(design("PostgreSQL", "rpoSeconds: {zone: 0}")).isTrue();
    assertThat(review().status()).isZero();

    Path file = directory.resolve("out/design.yaml");
    Files.writeString(file, Files.readString(file).replace("writeQuorum: 2", "writeQuorum: 1"));

    assertThat(review().status()).isEqualTo(1);
  }

  private boolean design(String engine, String durability) throws IOException {
    Path requirements =
        Files.writeString(
            directory.resolve("requirements.yaml"),
            """
            system: shop
            regions: [eu-west-1, eu-central-1, eu-west-2]
            dataClasses:
              - id: orders
                engine: %s
                reads: {eu-west-1: 100}
                writes: {eu-west-1: 10}
                storageGb: 1
                durability: {%s}
            """
                .formatted(engine, durability));
    Synod.Outcome outcome =
        Synod.run("design", requirements.toString(), "-o", directory.resolve("out").toString());
    assertThat(outcome.status()).as(outcome.err()).isIn(0, 1, 3);
    return outcome.status() == 0;
  }

  private Synod.Outcome review() {
    return Synod.run(
        "review",
        directory.resolve("out/design.yaml").toString(),
        "--requirements=" + directory.resolve("requirements.yaml"),
        "--format=json");
  }
}
