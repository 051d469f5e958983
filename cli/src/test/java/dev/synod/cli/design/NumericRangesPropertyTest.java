package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.design.architecture.CallPolicy;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.architecture.Predicted;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every number of the requirements can take any value in its documented range. */
@Scaled
@Large
class NumericRangesPropertyTest {

  private static final List<String> ENGINES =
      List.of(
          "PostgreSQL",
          "Amazon RDS for PostgreSQL",
          "MySQL",
          "Cassandra",
          "MongoDB",
          "DynamoDB",
          "CockroachDB",
          "etcd",
          "Redis");

  /** The keys are varied a few at a time, because many extremes together are always infeasible. */
  private static final int GROUPS = 18;

  @TempDir private Path directory;

  private Outcome design(String requirements, boolean prove) throws IOException {
    Path file = Files.writeString(directory.resolve("requirements.yaml"), requirements);
    List<String> arguments =
        new ArrayList<>(List.of("design", file.toString(), "-o", directory + "/out"));
    if (prove) {
      arguments.addAll(List.of("--prove", "--seeds", "1"));
    }
    return Synod.run(arguments.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{id: find, kind: read, rate: 300, work: 0.3}, {id: save, kind: write, rate: 5}",
        "{id: find, kind: read, rate: 5}, {id: save, kind: write, rate: 300, work: 0.01}",
        "{id: find, kind: read, rate: 500, work: 0.01}, {id: save, kind: write, rate: 5},"
            + " {id: list, kind: read, rate: 100, work: 3, staleness: {maxMs: 30s}}"
      })
  void cheapOperationsDoNotSaturateNodesThatWereSizedForThem(String operations) throws IOException {
    Outcome outcome =
        design(
            """
            system: catalog
            regions: [eu-west-1]
            platform: machines
            nodes: {readsPerSecond: 250, writesPerSecond: 250}
            dataClasses: [{id: products, engine: PostgreSQL, readCache: false, ops: [%s]}]
            """
                .formatted(operations),
            // Only the mixture is simulated, since it has both kinds of operation that differ.
            operations.contains("staleness"));

    assertThat(outcome.status()).as(outcome.toString()).isZero();
  }

  /** Each round varies every key once. The seeds take the engines in turn. */
  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("synod.ranges.seeds", Cases.of(1, 20) * GROUPS));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anyValidNumbersGetADesignOrAnExplanation(int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    RandomRequirements requirements =
        new RandomRequirements(random, ENGINES.get((seed + seed / GROUPS) % ENGINES.size()));
    List<RandomRequirements.Key> keys = new ArrayList<>(RandomRequirements.KEYS);
    Collections.shuffle(keys, new SplittableRandom(seed / GROUPS));
    for (int index = seed % GROUPS; index < keys.size(); index += GROUPS) {
      requirements.set(keys.get(index), random.nextDouble(-0.2, 1.2));
    }

    Outcome outcome = design(requirements.toString(), seed % GROUPS == 7);

    assertThat(outcome.status())
        .as("seed %d%n%s%n%s", seed, requirements, outcome.err())
        .isIn(0, 1, 3);
    assertThat(outcome.out()).as("%s", requirements).doesNotContain("NaN", "Infinity");
    for (ClassDesign data : DesignDocument.read(directory.resolve("out/design.yaml")).classes()) {
      for (CallPolicy policy : data.calls()) {
        assertThat(policy.timeoutMs())
            .as("%s of %s", policy, requirements)
            .isGreaterThan(slowestMs(data, policy));
      }
    }
  }

  private static double slowestMs(ClassDesign data, CallPolicy policy) {
    ClassDesign.Access access =
        data.workload().stream()
            .filter(load -> load.operation().equals(policy.operation()))
            .findFirst()
            .orElseThrow()
            .access();
    List<Predicted.Latency> rows =
        data.predicted().latency().stream()
            .filter(row -> row.region().equals(policy.region()) && row.access() == access)
            .toList();
    return rows.stream()
        .filter(row -> policy.operation().equals(row.operation()))
        .findFirst()
        .or(() -> rows.stream().filter(row -> row.operation() == null).findFirst())
        .orElseThrow()
        .p999Ms();
  }
}
