package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.testing.Cases;
import dev.synod.testing.Integration;
import dev.synod.testing.Scaled;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Any {@code work}, and other numbers over many orders of magnitude, get a design or an
 * explanation.
 */
@Scaled
@Integration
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
            true);

    assertThat(outcome.status()).as(outcome.toString()).isZero();
  }

  /** The seeds take the engines in turn. */
  static IntStream seeds() {
    return IntStream.range(
        0, Integer.getInteger("synod.ranges.seeds", Cases.of(ENGINES.size(), 400)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void validNumbersAreNeitherAnInternalErrorNorBadInput(int seed) throws IOException {
    String requirements =
        new Numbers(new SplittableRandom(seed)).requirements(ENGINES.get(seed % ENGINES.size()));

    Outcome outcome = design(requirements, seed % 8 == 7);

    assertThat(outcome.status())
        .as("seed %d%n%s%s", seed, requirements, outcome.err())
        .isIn(0, 1, 3);
    assertThat(outcome.out()).as(requirements).doesNotContain("NaN", "Infinity");
  }

  private record Numbers(SplittableRandom random) {

    String requirements(String engine) {
      return """
      {system: catalog, regions: [eu-west-1], engines: {have: [%s]}, %s
       nodes: {%s},
       dataClasses: [{id: products, %s ops: [
         {id: find, kind: read, %s},
         {id: list, kind: read, staleness: {maxMs: 30s}, %s},
         {id: save, kind: %s, %s}]}]}
      """
          .formatted(
              engine,
              sometimes("peakFactor: %s,", 1, 100) + sometimes("clockDriftPpm: %s,", 1, 1e5),
              sometimes("readsPerSecond: %s,", 100, 1e9)
                  + sometimes("writesPerSecond: %s,", 100, 1e9)
                  + sometimes("maxUtilisation: %s,", 0.05, 0.999)
                  + sometimes("mttrMinutes: %s,", 0.001, 1e6),
              sometimes("storageGb: %s,", 0.001, 1e6),
              operation(),
              operation(),
              random.nextBoolean() ? "write" : "rmw",
              operation());
    }

    /**
     * The rate is limited by the work, because the files for 100,000 nodes take too long to write.
     */
    private String operation() {
      String work = between(0.01, random.nextInt(3) == 0 ? 1e4 : 1);
      double most = Math.min(1e7, 1e5 / Double.parseDouble(work));
      String rate = random.nextInt(6) == 0 ? between(0.001, most) : between(1, Math.min(3e4, most));
      return sometimes("sizeBytes: %s,", 100, Math.min(1e9, 1e10 / Double.parseDouble(rate)))
          + sometimes("p99Ms: %s,", 0.001, 3.6e6)
          + sometimes("keySkew: {keys: 1000000, zipf: %s},", 0.01, 10)
          + "rate: %s, work: %s".formatted(rate, work);
    }

    /** Most keys are left out, because several extremes together are nearly always infeasible. */
    private String sometimes(String entry, double least, double most) {
      return random.nextInt(8) == 0 ? entry.formatted(between(least, most)) + " " : "";
    }

    /** Every order of magnitude is equally likely, and the bounds themselves are frequent. */
    private String between(double least, double most) {
      double position = Math.clamp(random.nextDouble(-0.1, 1.1), 0, 1);
      return new BigDecimal(least * Math.pow(most / least, position), new MathContext(3))
          .stripTrailingZeros()
          .toPlainString();
    }
  }
}
