package dev.synod.proof.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.synod.core.evidence.Comparison;
import dev.synod.core.evidence.Comparison.Machine;
import dev.synod.core.evidence.Evidence.Latency;
import dev.synod.core.topology.Delay;
import dev.synod.core.topology.Topology;
import dev.synod.proof.Latencies;
import dev.synod.prover.scenario.Families;
import dev.synod.testing.Large;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolComparisonTest {

  private static final double MILLI = 1e6;
  private static final Machine SLOW = new Machine(500, 2_000, 250);

  /** Round trips of 60, 80 and 130 ms. */
  private static final Topology REGIONS =
      new Topology(
          List.of("east", "west", "south"),
          links(Map.of("east west", 60.0, "east south", 80.0, "west south", 130.0)),
          new Delay.Constant(0.5 * MILLI),
          new Delay.Constant(0.1 * MILLI));

  private static final Topology REGION =
      new Topology(
          List.of("east"),
          Map.of(),
          new Delay.Constant(0.5 * MILLI),
          new Delay.Constant(0.1 * MILLI));

  private static Map<Topology.Link, Delay> links(Map<String, Double> roundTrips) {
    Map<Topology.Link, Delay> links = new HashMap<>();
    roundTrips.forEach((pair, millis) -> {
      String[] ends = pair.split(" ", -1);
      Delay delay = new Delay.Constant(millis / 2 * MILLI);
      links.put(new Topology.Link(ends[0], ends[1]), delay);
      links.put(new Topology.Link(ends[1], ends[0]), delay);
    });
    return links;
  }

  private static Variant variant(String name) {
    return new Variant(Families.named(name).orElseThrow());
  }

  private static ComparedProtocol compared(Testbed testbed, String name) {
    return new ComparedProtocol(testbed, variant(name), 50, () -> false);
  }

  @Test
  @Large
  void aWriteTakesTheWayToTheLeaderAndTheRoundTripOfItsQuorum() {
    ComparedProtocol raft = compared(new Testbed(REGIONS, 5), "raft");
    Latencies latencies = new Latencies();
    latencies.add(raft.calm(3, raft.turn(3), 1), 0);

    Map<String, Double> writes = new HashMap<>();
    for (Latency latency : latencies.measured()) {
      if (latency.operation().equals("write")) {
        writes.put(latency.region(), latency.simulated().p50Millis());
      }
    }
    // Two of five are in the first region, so that the third is one round trip away: in the west.
    assertThat(writes.get("east")).isCloseTo(60, Percentage.withPercentage(5));
    assertThat(writes.get("west")).isCloseTo(60 + 60, Percentage.withPercentage(3));
    assertThat(writes.get("south")).isCloseTo(80 + 60, Percentage.withPercentage(3));
  }

  @Test
  @Large
  void afterACrashOfTheLeaderNobodyWritesForAnElectionTimeout() {
    Testbed testbed = new Testbed(REGION, 3);
    ComparedProtocol raft = compared(testbed, "raft");
    double election = testbed.electionNanos();

    for (long seed = 0; seed < 2; seed++) {
      // Followers wait one to two timeouts since the last heartbeat, of which a timeout has ten;
      // then clients find the new leader within an eighth of a timeout.
      assertThat(raft.outageNanos(seed, raft.turn(seed)) / election)
          .as("seed %d", seed)
          .isBetween(0.85, 2.2);
    }
  }

  @Large
  @Test
  void machinesOfTwiceTheSpeedBearTwiceAsMuch() {
    Machine fast = new Machine(250, 1_000, 125);

    assertThat(perSecond("raft", fast))
        .isCloseTo(2 * perSecond("raft", SLOW), Percentage.withPercentage(8));
  }

  private static double perSecond(String name, Machine machine) {
    ComparedProtocol compared = compared(new Testbed(REGION, 3, machine), name);
    return new CapacityMeasurement(compared, 0, 0).capacity().perSecond();
  }

  @Test
  @Large
  void operationsCostTheMessagesOfTheirRounds() {
    ComparedProtocol leaderless = compared(new Testbed(REGION, 3), "leaderless");

    // Both ask the two others and wait for their answers; each write is synced at all three.
    assertThat(leaderless.cost(0, 0, 100).messages()).isEqualTo(4, within(0.1));
    assertThat(leaderless.cost(0, 0, 0).messages()).isEqualTo(4, within(0.1));
    assertThat(leaderless.cost(0, 0, 0).syncs()).isEqualTo(3, within(0.3));
    assertThat(leaderless.cost(0, 0, 100).syncs()).isZero();
  }

  @Test
  @Large
  void theSameSeedsGiveTheSameHoweverManyWorkAtIt() {
    Comparison one = compared(1);

    assertThat(compared(2)).isEqualTo(one);
    assertThat(one.profiles()).extracting(Comparison.Profile::protocol).containsExactly("abd");
  }

  private static Comparison compared(int workers) {
    return new ProtocolComparison(
            new Testbed(REGION, 1, SLOW), List.of(variant("abd")), 50, 7, 2, workers)
        .measure((variant, done, of) -> {}, () -> false);
  }

  @Test
  void whatWasNotDoneIsLeftOut() {
    assertThat(
            new ProtocolComparison(new Testbed(REGION, 3), List.of(variant("raft")), 50, 0, 1, 1)
                .measure((variant, done, of) -> {}, () -> true)
                .profiles())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 99})
  @Large
  void theRarerOperationHasALatencyInEveryRegion(int readPercent) {
    Latencies latencies = new Latencies();
    latencies.add(
        new ComparedProtocol(new Testbed(REGIONS, 3), variant("raft"), readPercent, () -> false)
            .calm(0, 0, 1),
        0);

    assertThat(latencies.measured()).hasSize(2 * 3);
  }
}
