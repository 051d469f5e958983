package dev.synod.simulator.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.NodeId;
import dev.synod.simulator.fault.MilestoneFault.Trigger;
import dev.synod.simulator.random.Prng;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SwarmPropertyTest {

  private static final long SECOND = 1_000_000_000L;
  private static final long ELECTION = 150_000_000L;
  private static final int SEEDS = 2_000;

  private static Swarm.Target target(int nodes, long drift) {
    return new Swarm.Target(
        IntStream.range(0, nodes).mapToObj(NodeId::new).toList(),
        (nodes - 1) / 2,
        List.of("vote", "leader"),
        ELECTION,
        5 * SECOND,
        true,
        drift,
        1);
  }

  private static FaultSchedule draw(long seed, FaultMix mix) {
    return Swarm.draw(new Prng(seed), mix, target(5, 100_000));
  }

  @Test
  @Large
  void aSeedHasASubsetOfTheKindsAndEachKindAboutItsShareOfSeeds() {
    Map<FaultKind, Integer> seeds = new EnumMap<>(FaultKind.class);
    for (long seed = 0; seed < SEEDS; seed++) {
      Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
      draw(seed, FaultMix.all()).faults().forEach(fault -> kinds.add(fault.kind()));
      kinds.forEach(kind -> seeds.merge(kind, 1, Integer::sum));
    }
    for (FaultKind kind : FaultMix.all().percent().keySet()) {
      // Rot is drawn in half of the seeds, for none to two nodes; a crash may follow it.
      int least = kind == FaultKind.BIT_ROT ? 550 : 900;
      int most = kind == FaultKind.CRASH ? 1_500 : 1_100;
      assertThat(seeds.getOrDefault(kind, 0)).as(kind.label()).isBetween(least, most);
    }
  }

  @Test
  void atMostTheToleratedNodesRot() {
    for (long seed = 0; seed < SEEDS; seed++) {
      Set<NodeId> rotted = new HashSet<>();
      for (Fault fault : draw(seed, FaultMix.parse("bit-rot=100")).faults()) {
        if (fault instanceof Fault.BitRot rot) {
          rotted.add(rot.node());
        }
      }
      assertThat(rotted).as("seed %d", seed).hasSizeLessThanOrEqualTo(2);
    }
  }

  @Test
  void inATenthOfTheSeedsTheToleratedLiarsAreHonestUntilAMilestone() {
    int atMilestones = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      FaultSchedule schedule = draw(seed, FaultMix.parse("equivocation=100,withholding=100"));
      assertThat(schedule.liars()).as("seed %d", seed).hasSize(1);
      if (schedule.faults().stream().anyMatch(MilestoneFault.LieAt.class::isInstance)) {
        assertThat(schedule.faults()).hasOnlyElementsOfType(MilestoneFault.LieAt.class);
        atMilestones++;
      }
    }
    assertThat(atMilestones).isBetween(SEEDS * 8 / 100, SEEDS * 12 / 100);
  }

  @Test
  @Large
  void faultsBeginBeforeAllHeals() {
    for (long seed = 0; seed < SEEDS; seed++) {
      FaultSchedule schedule = draw(seed, FaultMix.all());
      assertThat(schedule.healNanos()).isEqualTo(5 * SECOND);
      assertThat(schedule.faults()).allMatch(fault -> fault.fromNanos() < 5 * SECOND);
    }
  }

  @Test
  void messagesAreSometimesHeldBackForLongerThanSeveralElections() {
    long longest = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      for (Fault fault : draw(seed, FaultMix.parse("delay-spike")).faults()) {
        longest = Math.max(longest, ((Fault.DelaySpike) fault).maximumNanos());
      }
    }
    assertThat(longest).isBetween(6 * ELECTION, 13 * ELECTION);
  }

  @Test
  void partialPartitionsLeaveANodeThatHearsAll() {
    for (long seed = 0; seed < SEEDS; seed++) {
      for (Fault fault : draw(seed, FaultMix.parse("partial-partition=100")).faults()) {
        Set<NodeId> cut = new HashSet<>();
        ((Fault.Partition) fault).cuts().forEach(it -> cut.add(it.from()));
        assertThat(cut).as("seed %d", seed).hasSizeBetween(2, 4);
      }
    }
  }

  @Test
  void crashesHappenBeforeAmongAndAfterTheEffects() {
    Set<MilestoneFault.CrashAt.Moment> moments =
        EnumSet.noneOf(MilestoneFault.CrashAt.Moment.class);
    for (long seed = 0; seed < 50; seed++) {
      for (Fault fault : draw(seed, FaultMix.parse("crash-at=100")).faults()) {
        moments.add(((MilestoneFault.CrashAt) fault).moment());
      }
    }
    assertThat(moments).containsExactly(MilestoneFault.CrashAt.Moment.values());
  }

  @Test
  @Large
  void clocksDriftWithinTheirBoundFromTheStartAndAgainLater() {
    FaultMix mix = FaultMix.parse("clock-drift=100");
    for (long seed = 0; seed < SEEDS; seed++) {
      for (long bound : new long[] {0, 50, 100_000, Deployment.NO_CLOCK_BOUND}) {
        List<Fault> faults = Swarm.draw(new Prng(seed), mix, target(5, bound)).faults();
        assertThat(faults.isEmpty()).isEqualTo(bound == 0);
        for (Fault fault : faults) {
          List<ClockRate> rates = ((Fault.ClockDrift) fault).rates();
          assertThat(rates).extracting(ClockRate::node).isEqualTo(target(5, bound).nodes());
          assertThat(rates)
              .allMatch(rate -> Math.abs(rate.perMillion()) <= Math.min(bound, 300_000));
        }
        assertThat(faults.stream().filter(fault -> fault.fromNanos() == 0))
            .hasSize(bound == 0 ? 0 : 1);
      }
    }
  }

  @Test
  void someCrashesAreOfSeveralNodesAtOnceAndMostAreNot() {
    int alone = 0;
    int together = 0;
    for (long seed = 0; seed < 200; seed++) {
      Map<Long, Set<NodeId>> affected = new TreeMap<>();
      for (Fault fault : draw(seed, FaultMix.parse("crash=100")).faults()) {
        affected
            .computeIfAbsent(fault.fromNanos(), at -> new HashSet<>())
            .add(((Fault.Crash) fault).node());
      }
      for (Set<NodeId> nodes : affected.values()) {
        alone += nodes.size() == 1 ? 1 : 0;
        together += nodes.size() > 1 ? 1 : 0;
      }
    }
    assertThat(together).isGreaterThan(200);
    assertThat(alone).isGreaterThan(2 * together);
  }

  @Test
  void inMostSeedsSeveralKindsOfFaultsWaitForTheSameMoment() {
    int together = 0;
    for (long seed = 0; seed < 200; seed++) {
      Map<String, Set<FaultKind>> kinds = new TreeMap<>();
      for (Fault fault : draw(seed, FaultMix.parse("crash-at=100,partition-at=100")).faults()) {
        MilestoneFault armed = (MilestoneFault) fault;
        String moment = armed.trigger().toString();
        kinds.computeIfAbsent(moment, at -> new HashSet<>()).add(fault.kind());
      }
      together += kinds.values().stream().anyMatch(each -> each.size() > 1) ? 1 : 0;
    }
    assertThat(together).isBetween(100, 200);
  }

  @Test
  void whatIsHeldBackOutlivesElectionsAndIsOftenOfOneInstant() {
    int ofOneInstant = 0;
    int all = 0;
    long longest = 0;
    for (long seed = 0; seed < 200; seed++) {
      for (Fault fault : draw(seed, FaultMix.parse("hold-at=100")).faults()) {
        MilestoneFault.HoldAt hold = (MilestoneFault.HoldAt) fault;
        all++;
        ofOneInstant += hold.spanNanos() == 0 ? 1 : 0;
        longest = Math.max(longest, hold.holdNanos() - hold.spanNanos());
      }
    }
    assertThat(ofOneInstant).isBetween(all / 4, all / 2);
    assertThat(longest).isBetween(8 * ELECTION, 10 * ELECTION);
  }

  @Test
  void aKindDrawsTheSameWhateverOthersThereAre() {
    for (long seed = 0; seed < 200; seed++) {
      List<Fault> alone = draw(seed, FaultMix.parse("pause")).faults();
      List<Fault> among = new ArrayList<>(draw(seed, FaultMix.all()).faults());
      among.removeIf(fault -> fault.kind() != FaultKind.PAUSE);
      assertThat(among).as("seed %d", seed).isEqualTo(alone);
    }
  }

  @Test
  @Large
  void clustersOfAnySizeAreDrawnFor() {
    for (int nodes = 1; nodes <= 9; nodes++) {
      for (long seed = 0; seed < 100; seed++) {
        assertThat(Swarm.draw(new Prng(seed), FaultMix.all(), target(nodes, 10))).isNotNull();
      }
    }
  }

  @Test
  @Large
  void everyFaultIsDescribedInALine() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(draw(seed, FaultMix.all()).faults())
          .allMatch(fault -> fault.describe().length() > 10 && !fault.describe().contains("\n"));
    }
    assertThat(new Fault.Crash(1_250_000_000L, new NodeId(2), 30_500_000L).describe())
        .isEqualTo("n2 crashes at 1.25 s and restarts after 30.5 ms");
    assertThat(
            new MilestoneFault.PauseAt(new Trigger("vote", 2, null, 0, 2 * SECOND), 5_000_000L)
                .describe())
        .isEqualTo("the node pauses for 5 ms at vote #2 (counted from 0 ns to 2 s)");
    assertThat(
            new MilestoneFault.HoldAt(
                    new Trigger("vote", 2, null, 0, 2 * SECOND),
                    Direction.OUT,
                    List.of(new NodeId(1)),
                    0,
                    5_000_000L)
                .describe())
        .isEqualTo(
            "messages from the node to n1, sent within 0 ns of vote #2 (counted from 0 ns to"
                + " 2 s), are delayed until 5 ms after it");
    assertThat(new Fault.ClockDrift(new NodeId(2), -50).describe())
        .isEqualTo("clocks drift starting at 0 ns: n2 by -50 ppm");
    assertThat(new Fault.Loss(0, Fault.UNTIL_HEALED, 25_000).describe())
        .isEqualTo("2.5% of messages lost from 0 ns until healed");
  }

  @Test
  void whatCannotBeAFaultIsRefused() {
    NodeId node = new NodeId(0);
    assertThatThrownBy(() -> new Fault.Loss(5, 4, 0))
        .hasMessageContaining("loss: invalid time range from 5 to 4");
    assertThatThrownBy(() -> new Fault.Loss(0, 4, 1_000_001)).hasMessageContaining("1000001");
    assertThatThrownBy(() -> new Fault.Crash(-1, node, 4))
        .hasMessageContaining("crash: invalid time range from -1");
    assertThatThrownBy(() -> new Fault.SlowDisk(0, 1, node, 0)).hasMessageContaining("factor");
    assertThatThrownBy(() -> new Fault.ClockDrift(node, -1_000_000))
        .hasMessageContaining("out of range: -1000000 ppm");
    assertThatThrownBy(() -> new Fault.Partition(0, 1, Fault.Shape.COMPLETE, List.of(), 999))
        .hasMessageContaining("flap interval of 999 ns");
    assertThatThrownBy(() ->
            new MilestoneFault.HoldAt(
                new Trigger("vote", 1, null, 0, 9), Direction.IN, List.of(), 6, 5))
        .hasMessageContaining("message delay: invalid time range from 6 to 5");
    assertThatThrownBy(() -> new FaultSchedule(List.of(), -1))
        .hasMessageContaining("heal time: -1");
  }
}
