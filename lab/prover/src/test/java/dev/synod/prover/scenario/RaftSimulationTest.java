package dev.synod.prover.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.protocols.pbft.PbftFamily;
import dev.synod.protocols.raft.RaftFamily;
import dev.synod.prover.campaign.Campaign;
import dev.synod.prover.campaign.Shard;
import dev.synod.prover.campaign.Totals;
import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.testing.AnotherJvm;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaftSimulationTest {

  private static final Scenario FIVE_NODES = new SwarmScenario(new RaftFamily(), 5, FaultMix.all());
  private static final Scenario THREE_NODES =
      new SwarmScenario(new RaftFamily(), 3, FaultMix.all());
  private static final int SEEDS = 48;
  private static final int FEW_SEEDS = 6;

  /** Prints the hash of some seeds, for the test that runs another JVM. */
  public static void main(String[] arguments) {
    System.out.println(run(FIVE_NODES, FEW_SEEDS, 1).sum().hash());
  }

  private static Totals run(Scenario scenario, long seeds, int workers) {
    return Campaign.run(
        scenario,
        Totals.none(scenario.description(), 0, seeds, Shard.WHOLE),
        workers,
        (result, totals) -> {},
        () -> false);
  }

  /** Members of Raft do not lie. */
  private static void assertFaults(Totals totals) {
    for (FaultKind kind : FaultKind.values()) {
      if (!kind.isLie()) {
        assertThat(totals.sum().faults().get(kind.label())).as(kind.label()).isPositive();
      }
    }
  }

  private static void assertHeld(Totals totals, Scenario scenario, long seeds) {
    Totals.Failed failure = totals.failure();
    assertThat(failure).as("%s", failure == null ? "" : scenario.replay(failure.seed())).isNull();
    assertThat(totals.sum().done()).isEqualTo(seeds);
    assertThat(totals.sum().undecided()).isZero();
    assertThat(totals.sum().operations()).isGreaterThan(100 * seeds);
    assertThat(totals.availability()).isBetween(0.9, 0.9999);
    assertFaults(totals);
  }

  @Test
  @Large
  void raftHoldsUnderFaultsOfEveryKindWhateverTheNumberOfWorkers() {
    assertHeld(run(FIVE_NODES, SEEDS, 2), FIVE_NODES, SEEDS);
    assertThat(run(FIVE_NODES, FEW_SEEDS, 2)).isEqualTo(run(FIVE_NODES, FEW_SEEDS, 1));
  }

  @Integration
  @Test
  void aClusterOfThreeHoldsToo() {
    assertHeld(run(THREE_NODES, SEEDS, 2), THREE_NODES, SEEDS);
  }

  @Test
  @Large
  void aSeedRunsTheSameWayAgainAndNoTwoSeedsDo() {
    for (long seed = 0; seed < 5; seed++) {
      Result first = Run.of(FIVE_NODES.spec(seed));
      Result again = Run.of(FIVE_NODES.spec(seed));
      Result other = Run.of(FIVE_NODES.spec(seed + 1));
      assertThat(again.traceHash()).as("seed %d", seed).isEqualTo(first.traceHash());
      assertThat(again.events()).as("seed %d", seed).isEqualTo(first.events());
      assertThat(again.faultCounts().counts())
          .as("seed %d", seed)
          .isEqualTo(first.faultCounts().counts());
      assertThat(other.traceHash()).as("seed %d", seed).isNotEqualTo(first.traceHash());
    }
  }

  /** The other process takes its identity hashes from another source, and compiles otherwise. */
  @Integration
  @Test
  void seedsRunTheSameWayInAnotherProcess() throws IOException, InterruptedException {
    List<String> options = List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2");
    assertThat(AnotherJvm.run(RaftSimulationTest.class, options))
        .containsExactly(Long.toString(run(FIVE_NODES, FEW_SEEDS, 1).sum().hash()));
  }

  @Test
  void otherProtocolsHaveTheirFewestMembersInOddSeeds() {
    Scenario pbft = AlternatingScenario.ofSizes(new PbftFamily(), FaultMix.all(), null);
    Scenario raft = AlternatingScenario.ofSizes(new RaftFamily(), FaultMix.all(), null);

    assertThat(pbft.replay(6)).contains("--nodes 5");
    assertThat(pbft.replay(7)).contains("--nodes 4");
    assertThat(raft.replay(7)).contains("--nodes 5");
  }

  @Test
  void scenariosTakeTurns() {
    AlternatingScenario both = new AlternatingScenario(List.of(FIVE_NODES, THREE_NODES));
    assertThat(both.replay(6)).isEqualTo(FIVE_NODES.replay(6));
    assertThat(both.replay(7)).isEqualTo(THREE_NODES.replay(7));
    assertThat(Run.of(both.spec(7)).traceHash()).isEqualTo(Run.of(THREE_NODES.spec(7)).traceHash());
  }
}
