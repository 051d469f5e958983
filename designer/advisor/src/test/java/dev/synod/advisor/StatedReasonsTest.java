package dev.synod.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.Rejected;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A design gives the reasons that decided it, and says what its defaults cost. */
class StatedReasonsTest {

  private static final String TWO_SITES =
      """
      system: shop
      regions: [{id: dc1, zones: [a, b, c]}, {id: dc2, zones: [d, e, f]}]
      network: {rtt: {inline: [{from: dc1, to: dc2, avgMs: 15}, {from: dc2, to: dc1, avgMs: 15}]}}
      engines: {have: [MariaDB]}
      dataClasses:
        - id: data
          storageGb: 8TB
          readCache: false
          ops:
            - {id: read, kind: read, rate: {dc1: 10k}}
            - {id: status, kind: read, rate: {dc1: 30k}, staleness: {maxMs: 5s}}
            - {id: save, kind: write, rate: {dc1: 2k}}
          durability: {rpoSeconds: {zone: 5, region: 1min}, rtoSeconds: {zone: 30min, region: 1h}}
      """;

  private static Design design(String settings, String dataClass) throws Exception {
    return Examples.decide(
        Examples.read(
            "system: shop\n%s\ndataClasses: [{id: data, %s}]".formatted(settings, dataClass)));
  }

  private static Design inOneRegion(String engines, String dataClass) throws Exception {
    return design("regions: [us-east-1]\nengines: {have: [%s]}".formatted(engines), dataClass);
  }

  private static List<String> notices(Design design) {
    return design.assumptions().stream()
        .filter(each -> each.id().startsWith(Assumption.NOTICE))
        .map(Assumption::statement)
        .toList();
  }

  private static String against(Design design, String engine) {
    return design.deployments().getFirst().runnersUp().stream()
        .filter(each -> each.engine().equals(engine))
        .findFirst()
        .orElseThrow()
        .lacks();
  }

  @Test
  void aServiceForAnotherEngineLosesToTheOneThatRunsTheTeamsEngine() throws Exception {
    Design design =
        design(
            "regions: [us-central1]\nplatform: managed\nengines: {have: [MySQL]}",
            "reads: 20, writes: 3, durability: {rpoSeconds: {zone: 1h}}");

    assertThat(against(design, "Google Spanner"))
        .contains("not listed in `engines.have`", "compatible with the team's MySQL")
        .doesNotContain("widely used");
    assertThat(against(design, "Google Memorystore")).contains("in-memory store");
  }

  @Test
  void invariantsAreNamedAsTheReasonForARelationalDatabase() throws Exception {
    Design design =
        inOneRegion(
            "PostgreSQL, MongoDB",
            "ops: [{id: add, kind: insert, rate: 9}],"
                + " invariants: [{id: one, type: unique, expr: unique(email), ops: [add]}]");

    assertThat(against(design, "MongoDB")).contains("a relational database is preferred");
  }

  @Test
  void aFeasibleTopologyOfAnotherEngineIsNoAlternative() throws Exception {
    Design design = inOneRegion("Cassandra", "reads: 300, writes: 900, consistency: eventual");

    assertThat(design.classes().getFirst().rejected())
        .isNotEmpty()
        .filteredOn(each -> each.candidate().contains("standby"))
        .allMatch(each -> !each.constraint().equals("objective"))
        .extracting(Rejected::candidate)
        .allMatch(each -> each.endsWith("on another engine"));
  }

  @Large
  @Test
  void nodePricesNeitherAddReplicasNorMoveThePrimaryAwayFromItsClients() throws Exception {
    Design design = Advisor.advise(Examples.read(TWO_SITES), "test");

    assertThat(design.assumptions())
        .filteredOn(each -> List.of("prices.nodeHour", "prices.storageGbMonth").contains(each.id()))
        .isNotEmpty()
        .allMatch(each -> each.flipsAt() == null);
  }

  @Test
  @Large
  void toleratingNoNodeFailureIsNoConsentToAnInMemoryStore() throws Exception {
    String data = "reads: 60k, writes: 300, storageGb: 2, durability: {nodeFailures: 0}";
    Design both = inOneRegion("PostgreSQL, Redis", data);
    Design onlyRedis = inOneRegion("Redis", data);

    assertThat(both.deployments().getFirst().engine()).isEqualTo("PostgreSQL");
    assertThat(against(both, "Redis")).contains("states no acceptable loss");
    assertThat(onlyRedis.deployments().getFirst().engine()).isNotEqualTo("Redis");
    assertThat(onlyRedis.assumptions())
        .anyMatch(each -> each.statement().contains("Redis was not selected for `data`"));
    assertThat(inOneRegion("Redis", data + ", engine: Redis").deployments().getFirst().engine())
        .isEqualTo("Redis");
  }

  @Test
  void droppingTheDefaultOfOneNodeFailureIsNoted() throws Exception {
    assertThat(notices(inOneRegion("Redis", "engine: Redis, reads: 100, writes: 10")))
        .anyMatch(each -> each.contains("dropped its default"));
    assertThat(notices(inOneRegion("PostgreSQL", "reads: 100, durability: {nodeFailures: 0}")))
        .noneMatch(each -> each.contains("dropped its default"));
  }

  @Test
  void theRestoreOfASingleNodeFollowsItsSize() throws Exception {
    Design design =
        inOneRegion("PostgreSQL", "reads: 30, storageGb: 6000, durability: {nodeFailures: 0}");

    assertThat(design.classes().getFirst().failover().value()).isEqualTo(61_800_000);
    assertThat(notices(design)).anyMatch(each -> each.contains("takes about 17 hours"));
  }

  @Test
  @Large
  void aFailoverThatLosesWritesQualifiesTheConsistencyModel() throws Exception {
    ClassDesign cache =
        inOneRegion("Redis", "cache: true, reads: 900, writes: 90").classes().getFirst();
    ClassDesign durable =
        inOneRegion("PostgreSQL", "reads: 900, writes: 90, never: [lost]").classes().getFirst();

    assertThat(cache.consistency().reasons().getLast()).contains("can lose acknowledged writes");
    assertThat(durable.consistency().reasons()).noneMatch(each -> each.contains("failover"));
  }

  @Test
  @Large
  void readsThatCrossRegionsOnlyByDefaultAreNoted() throws Exception {
    String settings =
        "regions: [europe-west3, europe-west1, europe-west4]\nengines: {have: [MongoDB]}";
    String data =
        "reads: {europe-west3: 600}, writes: {europe-west3: 80},"
            + " durability: {rtoSeconds: {region: 1min}}";

    assertThat(notices(design(settings, data)))
        .anyMatch(each -> each.contains("cross regions") && each.contains("`staleness`"));
    assertThat(notices(design(settings, data + ", consistency: linearizable")))
        .noneMatch(each -> each.contains("`staleness`"));
  }

  @Test
  @Large
  void onlyManyReadsOnThePrimaryAreNoted() throws Exception {
    assertThat(notices(inOneRegion("PostgreSQL", "reads: 20k, writes: 90")))
        .anyMatch(each -> each.contains("read replicas or a cache"));
    assertThat(notices(inOneRegion("PostgreSQL", "reads: 2k, writes: 90")))
        .noneMatch(each -> each.contains("`staleness`"));
  }
}
