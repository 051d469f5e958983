package dev.synod.cli.design;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.testing.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The classic examples get their well-known answers, and their designs can be read again. */
@Large
class ClassicDesignsTest {

  @TempDir private Path directory;

  private Outcome design(Path file) {
    return Synod.run("design", file.toString(), "-o", directory.resolve("out").toString());
  }

  @ParameterizedTest
  @CsvSource({
    "url-shortener, Amazon DynamoDB, SECONDARY_INDEX, 1, 0",
    "news-feed, PostgreSQL+Redis, FEED+SEARCH_INDEX, 0, 1",
    "chat, Cassandra, OBJECT_STORE, 0, 1"
  })
  void theSummaryHasEachPartWithItsSetup(
      String name, String engines, String kinds, int caches, int topics) throws Exception {
    Outcome outcome = design(Path.of("../examples/classics", name + ".yaml"));
    Design design = DesignDocument.read(directory.resolve("out/design.yaml"));

    assertThat(outcome.status()).as("%s", outcome).isZero();
    assertThat(design.deployments())
        .extracting(Deployment::engine)
        .containsOnly(engines.split("\\+"));
    assertThat(design.components())
        .extracting(each -> each.kind().name())
        .containsExactly(kinds.split("\\+"));
    assertThat(design.readCaches()).hasSize(caches);
    assertThat(design.topics()).hasSize(topics);
    assertThat(design.components())
        .allSatisfy(each ->
            assertThat(outcome.out().replaceAll("\\s+", " "))
                .contains(each.id(), each.summary().setup()));
  }

  @ParameterizedTest
  @CsvSource({"400TB, true", "100, false"})
  void aLocalTransactionStatesItsAssumptionOnlyOnShards(String size, boolean sharded)
      throws Exception {
    String bank =
        """
        system: bank
        regions: [us-east-1]
        engines: {have: [PostgreSQL]}
        dataClasses:
          - id: accounts
            storageGb: %s
            ops: [{id: get, kind: read, rate: 1}, {id: debit, kind: rmw, rate: 2k}]
        transactions:
          - id: pay
            atomicity: required
            isolation: serializable
            steps: [{dataClass: accounts, op: get}, {dataClass: accounts, op: debit}]
        """;
    Outcome outcome =
        design(Files.writeString(directory.resolve("system.yaml"), bank.formatted(size)));

    assertThat(outcome.status()).as("%s", outcome).isZero();
    assertThat(outcome.out().replaceAll("\\s+", " ").contains("share one value of the shard key"))
        .isEqualTo(sharded);
  }

  @Test
  void aDesignWithAnUndecidedComponentCanBeReadAgain() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("system.yaml"),
            """
            system: shop
            regions: [us-east-1]
            dataClasses:
              - id: items
                storageGb: 80
                ops: [{id: put, kind: write, rate: 1}, {id: find, kind: search, rate: 1, p99Ms: 40}]
            """);

    assertThat(design(file).status()).isEqualTo(3);
    assertThat(DesignDocument.read(directory.resolve("out/design.yaml")).undecided())
        .extracting(Design.Undecided::id)
        .containsExactly("items-search.ops.find.p99Ms");
  }

  @Test
  void anAggregateWithASummaryTableDecidesNeitherTheShardKeyNorAnIndex() throws Exception {
    String likes =
        """
        system: photos
        regions: [us-east-1]
        engines: {have: [PostgreSQL]}
        dataClasses:
          - id: likes
            storageGb: 100TB
            ops:
              - {id: add, kind: insert, rate: 100}
              - {id: get, kind: read, rate: 100}
              - {id: count, kind: aggregate, key: photo, rate: 5k, staleness: 5s}
        """;

    Outcome outcome = design(Files.writeString(directory.resolve("system.yaml"), likes));

    assertThat(outcome.out().replaceAll("\\s+", " "))
        .contains("shards by `id`", "Write the query against likes-totals-by-photo");
    try (Stream<Path> files = Files.walk(directory.resolve("out/build"))) {
      assertThat(files.filter(file -> file.endsWith("schema.sql")))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().contains("photo").doesNotContain("INDEX"));
    }
  }
}
