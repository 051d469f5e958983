package dev.synod.prover.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.protocol.Family;
import dev.synod.protocols.primary.PrimaryStandbyFamily;
import dev.synod.prover.campaign.Campaign;
import dev.synod.prover.campaign.Shard;
import dev.synod.prover.campaign.Totals;
import dev.synod.prover.run.Run;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds of every protocol that is listed. */
class FamiliesTest {

  private static final int SEEDS = Cases.of(3, 6);
  private static final int SOAK_SEEDS = 2_000;

  /** Raft has suites of its own. */
  private static Stream<Family> families() {
    return Families.all().stream().filter(family -> !family.name().equals("raft"));
  }

  @Test
  void aLeaderlessStoreThatSoonForgetsDeletionsPromisesNoSessionGuarantee() {
    Family leaderless = Families.named("leaderless").orElseThrow();
    for (String grace : List.of("0", "86400")) {
      Settings settings = new Settings(new TreeMap<>(Map.of("grace-seconds", grace)));
      List<Guarantee> promised =
          new SwarmScenario(leaderless, 3, FaultMix.all(), settings, null).guarantees();
      assertThat(promised.contains(Consistency.READ_YOUR_WRITES)).isEqualTo(!grace.equals("0"));
    }
  }

  @Test
  void sloppyQuorumsOfEachRegionPromiseNoSessionGuarantee() {
    Family leaderless = Families.named("leaderless").orElseThrow();
    Settings settings = new Settings(new TreeMap<>(Map.of("quorums", "each", "sloppy", "yes")));

    assertThat(new SwarmScenario(leaderless, 5, FaultMix.all(), settings, null).guarantees())
        .contains(Consistency.EVENTUAL)
        .doesNotContain(Consistency.READ_YOUR_WRITES);
  }

  @Scaled
  @ParameterizedTest
  @MethodSource("families")
  @Large
  void itKeepsWhatItPromisesUnderEveryFault(Family family) {
    for (int nodes : List.of(3, 5)) {
      assertHolds(new SwarmScenario(family, nodes, FaultMix.all()), SEEDS);
    }
  }

  private static List<Arguments> variants() {
    List<Arguments> variants = new ArrayList<>();
    for (Family family : all()) {
      family
          .variants()
          .forEach((option, values) ->
              values.forEach(value -> variants.add(Arguments.of(family.name(), option, value))));
    }
    return variants;
  }

  /** The few seeds of the suite would draw only some of the variants. */
  @Large
  @ParameterizedTest
  @MethodSource("variants")
  void eachVariantKeepsWhatItPromises(String name, String option, String value) {
    Settings settings = new Settings(new TreeMap<>(Map.of(option, value)));
    Family family = Families.named(name).orElseThrow();

    assertNothingBreaks(new SwarmScenario(family, 5, FaultMix.all(), settings, null), 1);
  }

  private static List<Family> all() {
    return Families.all();
  }

  /** More seeds than a build has time for. */
  @Tag("soak")
  @ParameterizedTest
  @MethodSource("all")
  void itKeepsItInThousandsOfRuns(Family family) {
    for (int nodes : List.of(3, 5)) {
      assertHolds(new SwarmScenario(family, nodes, FaultMix.all()), SOAK_SEEDS);
    }
  }

  @Scaled
  @Large
  @Test
  void aPrimaryMayHaveItsLeaseOnOtherMachines() {
    Settings beside = new Settings(new TreeMap<>(Map.of("coordinators", "3")));
    assertHolds(
        new SwarmScenario(new PrimaryStandbyFamily(), 3, FaultMix.all(), beside, null), SEEDS);
  }

  private static void assertHolds(SwarmScenario scenario, int seeds) {
    Totals totals = assertNothingBreaks(scenario, seeds);

    assertThat(totals.sum().operations()).isGreaterThan(50L * seeds);
    assertThat(totals.availability()).isGreaterThan(0.8);
  }

  private static Totals assertNothingBreaks(SwarmScenario scenario, int seeds) {
    Totals totals =
        Campaign.run(
            scenario,
            Totals.none(scenario.description(), 0, seeds, Shard.WHOLE),
            2,
            (result, soFar) -> {},
            () -> false);

    assertThat(totals.failure()).as("%s", totals).isNull();
    assertThat(totals.sum().done()).isEqualTo(seeds);
    assertThat(totals.sum().undecided()).isZero();
    assertThat(totals.sum().operations()).isPositive();
    return totals;
  }

  @ParameterizedTest
  @MethodSource("families")
  @Large
  void aSeedRunsTheSameWayAgain(Family family) {
    SwarmScenario scenario = new SwarmScenario(family, 5, FaultMix.all());
    for (long seed = 0; seed < 2; seed++) {
      assertThat(Run.of(scenario.spec(seed)).traceHash())
          .as("seed %d", seed)
          .isEqualTo(Run.of(scenario.spec(seed)).traceHash());
    }
  }
}
