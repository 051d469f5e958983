package dev.synod.advisor.system.components;

import static dev.synod.advisor.system.components.SmallSystems.design;
import static dev.synod.advisor.system.components.SmallSystems.dollars;
import static dev.synod.advisor.system.components.SmallSystems.onlyComponent;
import static dev.synod.advisor.system.components.SmallSystems.openPaths;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.synod.design.architecture.Cause;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Component.Kind;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.ReadCache;
import dev.synod.design.requirements.Shards;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A second key, a search and a feed get a copy, which lags only for reads that may be stale. */
class DerivedCopiesTest {

  private static String parcels(String lookup) {
    return """
    dataClasses:
      - id: parcels
        storageGb: 80
        ops:
          - {id: save, kind: write, rate: 30}
          - {id: find, rate: 20, %s}
    """
        .formatted(lookup);
  }

  private static double writeUnits(Design design) {
    return design.deployments().getFirst().service().throughput().getFirst().writes();
  }

  private static double readP50Ms(Design design) {
    return design.classes().getFirst().predicted().latency().stream()
        .filter(each -> each.access() == ClassDesign.Access.READ)
        .findFirst()
        .orElseThrow()
        .p50Ms();
  }

  @Test
  void aGlobalSecondaryIndexDoublesTheWriteUnits() throws Exception {
    Design design = design("DynamoDB", parcels("kind: read, key: sender, staleness: 5s"));

    assertThat(design.unmet()).isEmpty();
    assertThat(onlyComponent(design).kind()).isEqualTo(Kind.SECONDARY_INDEX);
    assertThat(onlyComponent(design).lagMs()).isEqualTo(500);
    assertThat(writeUnits(design)).isEqualTo(60);
  }

  @Large
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", staleness: 200ms",
        ", consistency: linearizable",
        ", staleness: 5s, session: [read-your-writes]"
      })
  void aReadThatNeedsFreshDataGetsALookupTableAndASecondRoundTrip(String need) throws Exception {
    Design design = design("DynamoDB", parcels("kind: read, key: sender" + need));

    assertThat(onlyComponent(design).kind()).isEqualTo(Kind.LOOKUP_TABLE);
    assertThat(onlyComponent(design).lagMs()).isZero();
    assertThat(readP50Ms(design))
        .isGreaterThan(1.8 * readP50Ms(design("DynamoDB", parcels("kind: read" + need))));
  }

  @Large
  @Test
  void aLocalIndexNeedsNoCopy() throws Exception {
    assertThat(design("PostgreSQL", parcels("kind: read, key: sender, staleness: 5s")).components())
        .isEmpty();
  }

  @Large
  @Test
  void anIndexByTimeAloneExceedsTheLimitOfOnePartition() throws Exception {
    Design design =
        design(
            "DynamoDB", parcels("kind: read, key: createdAt, staleness: 5s").replace("30", "3k"));

    assertThat(openPaths(design)).containsExactly("parcels-by-createdAt.throughput");
  }

  @Large
  @ParameterizedTest
  @CsvSource({"30k, true", "1, false"})
  void shardsGetALookupTableOnlyIfItSavesWork(String rate, boolean copied) throws Exception {
    Design design =
        design(
            "PostgreSQL",
            """
            dataClasses:
              - id: users
                storageGb: 100TB
                ops:
                  - {id: add, kind: insert, rate: 2k}
                  - {id: get, kind: read, rate: 100k}
                  - {id: login, kind: read, key: email, rate: %s}
            """
                .formatted(rate));
    Shards shards = design.deployments().getFirst().shards().getFirst();

    assertThat(copied ? shards.copied() : shards.scattered()).containsExactly("login");
    assertThat(design.components())
        .hasSize(copied ? 1 : 0)
        .allMatch(each -> each.kind() == Kind.LOOKUP_TABLE);
  }

  @Test
  void aLargeSearchGetsAnIndexOnTheSearchEngineOfTheTeam() throws Exception {
    Design design = design("PostgreSQL, Elasticsearch", parcels("kind: search"));

    assertThat(design.unmet()).isEmpty();
    assertThat(onlyComponent(design).product()).isEqualTo("Elasticsearch");
    // Three m6g.large nodes, and the storage formula of the Developer Guide.
    assertThat(onlyComponent(design).dollars())
        .isCloseTo(3 * 0.128 * 730 + 80 * 2 * 1.45 * 0.122, within(0.2));
  }

  @Large
  @Test
  void aSmallSearchStaysInTheDatabase() throws Exception {
    Design design = design("PostgreSQL", parcels("kind: search").replace("80", "8"));

    assertThat(design.components()).isEmpty();
    assertThat(design.unmet()).isEmpty();
  }

  @Large
  @ParameterizedTest
  @ValueSource(strings = {"staleness: 100ms", "consistency: read-your-writes"})
  void aSearchThatMustBeFreshGetsNoIndexUntilItFollowsTheAdvice(String need) throws Exception {
    Design design = design("PostgreSQL", parcels("kind: search, " + need));

    assertThat(design.components()).isEmpty();
    assertThat(openPaths(design)).containsExactly("parcels.find");
    for (String advice :
        List.of("staleness: 5s, consistency: eventual", need + ", durationMs: 9")) {
      assertThat(design("PostgreSQL", parcels("kind: search, " + advice)).unmet()).isEmpty();
    }
  }

  @Large
  @ParameterizedTest
  @CsvSource({"5k, 100, 10s, true", "5k, 100, 0, false", "5, 1, 10s, false", "1k, 2k, 10s, false"})
  void aFeedIsPrecomputedOnlyForManyReadsThatMayBeStale(
      String reads, String posts, String staleness, boolean precomputed) throws Exception {
    Design design =
        design(
            "PostgreSQL, Redis, Kafka",
            """
            dataClasses:
              - id: posts
                storageGb: 200
                columns: [{name: author, values: 1M}]
                ops:
                  - {id: add, kind: insert, rate: %s}
                  - {id: home, kind: read, key: author, fanIn: 300, rate: %s, staleness: %s}
            """
                .formatted(posts, reads, staleness));

    assertThat(design.components()).hasSize(precomputed ? 1 : 0);
    assertThat(design.dataClass("posts_home").isPresent()).isEqualTo(precomputed);
  }

  @Test
  void fanInNeedsAReadWithAKey() {
    assertThatThrownBy(() -> design("PostgreSQL", parcels("kind: read, fanIn: 9")))
        .hasMessageContaining("fanIn applies only to");
  }

  @Large
  @Test
  void aCopyWithOneLargePartitionIsUndecidedOnCassandra() throws Exception {
    Design design =
        design(
            "Cassandra",
            parcels("kind: read, key: status, staleness: 5s")
                + "    columns: [{name: status, values: 3}]");

    assertThat(openPaths(design)).containsExactly("parcels-by-status.throughput");
  }

  @Test
  void aSearchIndexHasRoomForItsInserts() throws Exception {
    String overwritten = parcels("kind: search").replace("30", "2k") + "    engine: OpenSearch";

    assertThat(dollars(design("OpenSearch", overwritten.replace("write", "insert"))))
        .isGreaterThan(4 * dollars(design("OpenSearch", overwritten)));
  }

  @Large
  @Test
  void theRowsOfALookupCountInItsWork() throws Exception {
    Design design =
        design("PostgreSQL", parcels("kind: read, key: sender, sizeBytes: 750000, work: 2"));

    assertThat(design.classes().getFirst().workload().getLast().work()).isBetween(20.0, 25.0);
  }

  @Test
  void dataThatIsOnlyAnalyzedGetsNoDatabase() throws Exception {
    Design design =
        design("Kafka", parcels("kind: aggregate").replace("80", "9TB").replace("write", "insert"));

    assertThat(design.deployments()).isEmpty();
    assertThat(design.unmet().getFirst().usualAnswer()).contains("column store");
  }

  @Large
  @ParameterizedTest
  @ValueSource(strings = {"PostgreSQL", "DynamoDB"})
  void aCountGetsASummaryTableOnlyIfItMayBeStale(String engine) throws Exception {
    Design stale = design(engine, parcels("kind: aggregate, key: sender, staleness: 2s"));
    Design fresh = design(engine, parcels("kind: aggregate, key: sender"));

    assertThat(stale.unmet()).isEmpty();
    assertThat(onlyComponent(stale).kind()).isEqualTo(Kind.SUMMARY_TABLE);
    assertThat(fresh.components()).isEmpty();
    assertThat(openPaths(fresh)).containsExactly("parcels.find");
  }

  @Large
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void aCachedTotalLeavesRoomForTheLagOfItsTable(int seconds) throws Exception {
    Design design =
        design(
            "PostgreSQL, Redis",
            """
            dataClasses:
              - id: likes
                storageGb: 200
                readCache: {hitRate: 0.9}
                ops:
                  - {id: add, kind: insert, rate: 100}
                  - {id: get, kind: read, rate: 100}
                  - {id: count, kind: aggregate, key: photo, rate: 100k, staleness: %ds}
            """
                .formatted(seconds));
    ReadCache.Freshness cached = design.readCaches().getFirst().freshness();

    assertThat(design.unmet()).isEmpty();
    assertThat(cached.ttlMs() + cached.replicaLagMs() + onlyComponent(design).lagMs())
        .isLessThanOrEqualTo(1e3 * seconds);
  }

  @Test
  void aSearchClusterBeyondItsLimitGetsNoPrice() throws Exception {
    Design design =
        design(
            "OpenSearch",
            parcels("kind: search").replace("80", "900TB") + "    engine: OpenSearch");

    assertThat(design.components()).isEmpty();
    assertThat(design.outcome()).isEqualTo(Cause.Outcome.UNKNOWN);
  }

  @Large
  @Test
  void onePopularTotalExceedsTheReadLimitOfAKey() throws Exception {
    Design design =
        design(
            "DynamoDB",
            parcels("kind: aggregate, key: sender, staleness: 5s").replace("20", "50k")
                + "    columns: [{name: sender, hottest: 90%}]");

    assertThat(openPaths(design)).containsExactly("parcels-totals-by-sender.throughput");
  }

  @Large
  @Test
  void aSummaryTableWithoutTransactionsIsUndecidedUntilItsAdviceIsFollowed() throws Exception {
    String counted = parcels("kind: aggregate, key: sender, staleness: 2s");

    assertThat(openPaths(design("Cassandra", counted))).containsExactly("parcels.find");
    assertThat(design("Cassandra", counted + "    engine: PostgreSQL").unmet()).isEmpty();
  }

  @Large
  @Test
  void aCacheRelievesAPopularTotal() throws Exception {
    String cached = likes("50k", "readCache: {hitRate: 90%}");

    assertThat(design("DynamoDB, ElastiCache", cached).unmet()).isEmpty();
  }

  @Large
  @ParameterizedTest
  @ValueSource(strings = {"", "engine: Cassandra"})
  void aTotalThatOverloadsItsReplicasIsNamedAsTheCause(String engine) throws Exception {
    assertThat(design("Cassandra", likes("300k", engine)).unmet().getFirst().explanation())
        .contains("hottest key")
        .doesNotContain("primary", "allow stale reads");
  }

  @Large
  @Test
  void aReplicaSetGetsNoMoreMembersThanItsEngineAllows() throws Exception {
    assertThat(design("MongoDB", likes("900k", "engine: MongoDB")).unmet()).isEmpty();
    assertThat(design("MongoDB", likes("9M", "engine: MongoDB")).deployments())
        .filteredOn(each -> each.configuration().equals("a replica set"))
        .allSatisfy(each ->
            assertThat(each.machines().stream().mapToInt(Deployment.Machines::count).sum())
                .isLessThanOrEqualTo(50));
  }

  private static String likes(String rate, String more) {
    return """
    dataClasses:
      - id: likes
        key: id
        storageGb: 200
        columns: [{name: photo, hottest: 90%%}]
        ops:
          - {id: add, kind: insert, sizeBytes: 200, rate: 100}
          - {id: get, kind: read, rate: 100}
          - {id: count, kind: aggregate, key: photo, rate: %s, staleness: 5s}
        %s
    """
        .formatted(rate, more);
  }
}
