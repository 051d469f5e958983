package dev.synod.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Protocol;
import dev.synod.core.topology.Place;
import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.ClassDesign.Reads;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.ClassDesign.ReplicaRole;
import dev.synod.design.architecture.ClassDesign.Survival;
import dev.synod.design.architecture.Design;
import dev.synod.proof.DesignScenario.Mode;
import dev.synod.protocols.raft.Raft;
import dev.synod.protocols.raft.RaftConfig;
import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.prover.run.RunSpec;
import dev.synod.prover.run.RunSpec.OperatorPlan.KeepLeader;
import dev.synod.prover.workload.Workload;
import dev.synod.simulator.WorldSpec.Member;
import dev.synod.simulator.fault.ClockRate;
import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.network.ServiceTimes;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DesignScenarioTest {

  private static final Design DESIGN = Designs.threeRegions();
  private static final ClassDesign STOCK = DESIGN.classes().getFirst();
  private static final long SECOND = 1_000_000_000;

  private static DesignScenario designed(Mode mode) {
    return new DesignScenario(DESIGN, "out/design.yaml", STOCK, mode, 20 * SECOND);
  }

  private static double perSecond(RunSpec spec, String region) {
    return spec.workload().groups().stream()
        .filter(group -> group.place().region().equals(region))
        .mapToDouble(group -> ((Workload.Arrival.Open) group.arrival()).perSecond())
        .sum();
  }

  @Test
  void writesWaitForDisksUnlessTheDesignSaysOtherwise() {
    Design loose = Designs.acknowledgingInMemory(DESIGN);
    RunSpec unflushed =
        new DesignScenario(loose, "out/design.yaml", STOCK, Mode.CALM, SECOND).spec(1);

    assertThat(designed(Mode.CALM).spec(1).latencies().sync().sample(0)).isPositive();
    assertThat(unflushed.latencies().sync().sample(-1)).isZero();
  }

  @Test
  void membersLeaderAndRatesAreThoseOfTheDesign() {
    RunSpec spec = designed(Mode.CALM).spec(1);

    assertThat(spec.members())
        .containsExactly(
            new Member(new NodeId(0), new Place("east", "a")),
            new Member(new NodeId(1), new Place("east", "b")),
            new Member(new NodeId(2), new Place("middle", "a")),
            new Member(new NodeId(3), new Place("middle", "b")),
            new Member(new NodeId(4), new Place("west", "a")));
    assertThat(spec.operator()).isEqualTo(new KeepLeader(new NodeId(0), 600_000_000));
    assertThat(perSecond(spec, "east")).isEqualTo(12);
    assertThat(perSecond(spec, "middle")).isEqualTo(6);
    assertThat(perSecond(spec, "west")).isEqualTo(2);
    assertThat(spec.network().ordered()).isTrue();
    assertThat(spec.network().lossPerMillion()).isZero();
  }

  @Test
  void theBusiestGroupOfMachinesIsRun() {
    ClassDesign quarter = Designs.divided(STOCK, 0.25);
    RunSpec spec = new DesignScenario(DESIGN, "d.yaml", quarter, Mode.CALM, SECOND).spec(1);

    assertThat(perSecond(spec, "east")).isEqualTo(3);
  }

  @Test
  void nodesTakeNoTimeBecauseOnlyTheProtocolIsSimulated() {
    Design slow = Designs.serving(DESIGN, 500, 1_250);
    RunSpec calm = new DesignScenario(slow, "d.yaml", STOCK, Mode.CALM, SECOND).spec(1);

    assertThat(calm.latencies().service()).isEqualTo(ServiceTimes.NONE);
  }

  /** As the design counts them; so no history tells whether too much was sold. */
  @Test
  void whereLatenciesAreMeasuredAReservationIsOneOperation() {
    Design slow = Designs.serving(DESIGN, 500, 1_250);
    DesignScenario calm = new DesignScenario(slow, "d.yaml", STOCK, Mode.CALM, 20 * SECOND);
    Result result = Run.of(calm.spec(1));

    assertThat(result.failure()).isNull();
    assertThat(result.operations()).isCloseTo(400, withinPercentage(20));
    assertThat(calm.guarantees()).extracting(Guarantee::id).doesNotContain("not-oversold");
  }

  @Test
  void calmIsWithoutFaultsAndFailuresAreNot() {
    assertThat(designed(Mode.CALM).spec(1).schedule().faults()).isEmpty();
    assertThat(designed(Mode.FAILURES).spec(1).schedule().faults()).isNotEmpty();
    assertThat(designed(Mode.FAILURES).spec(1).schedule())
        .isEqualTo(designed(Mode.FAILURES).spec(1).schedule());
    assertThat(designed(Mode.FAILURES).spec(1).schedule())
        .isNotEqualTo(designed(Mode.FAILURES).spec(2).schedule());
  }

  @Test
  void underFailuresEveryClockIsAsWrongAsItMayBe() {
    TreeSet<Long> drifts = new TreeSet<>();
    for (long seed = 0; seed < 10; seed++) {
      List<ClockRate> rates =
          designed(Mode.FAILURES).spec(seed).schedule().faults().stream()
              .filter(Fault.ClockDrift.class::isInstance)
              .flatMap(fault -> ((Fault.ClockDrift) fault).rates().stream())
              .toList();
      assertThat(rates).extracting(ClockRate::node).isEqualTo(nodes());
      rates.forEach(rate -> drifts.add(rate.perMillion()));
    }
    assertThat(drifts).containsExactly(-200L, 200L);
  }

  private static List<NodeId> nodes() {
    return STOCK.replication().replicas().stream().map(voter -> new NodeId(voter.id())).toList();
  }

  @Test
  @Large
  void aDesignThatClaimsToSurviveMoreThanItDoesIsCaught() {
    ClassDesign boastful =
        Designs.surviving(
            STOCK, List.of(new Survival(FailureDomain.NODE, 4, Basis.HEURISTIC, null)));
    DesignScenario scenario =
        new DesignScenario(DESIGN, "out/design.yaml", boastful, Mode.FAILURES, 40 * SECOND);

    for (long seed = 0; seed < 4; seed++) {
      Result.Failure failure = Run.of(scenario.spec(seed)).failure();
      assertThat(failure).as("seed %d", seed).isNotNull();
      assertThat(failure.witness().guarantee()).as("seed %d", seed).isEqualTo(Run.SURVIVAL);
    }
  }

  @Test
  @Large
  void itHoldsCalmAndUnderFailures() {
    for (Mode mode : Mode.values()) {
      for (long seed = 0; seed < 4; seed++) {
        RunSpec spec = designed(mode).spec(seed);
        Result result = Run.of(spec);
        assertThat(result.failure()).as("%s, seed %d", mode, seed).isNull();
        assertThat(result.operations()).isGreaterThan(200);
        assertThat(Run.of(spec).traceHash()).isEqualTo(result.traceHash());
      }
    }
  }

  @Test
  void whoReservesMustNotFallBelowZero() {
    assertThat(designed(Mode.CALM).guarantees())
        .extracting(Guarantee::id)
        .startsWith("linearizable", "not-oversold")
        .endsWith("bounded-in-flight", "recovery");
  }

  @Test
  void noOversellingIsJudgedOnlyWhereTheDesignClaimsIt() {
    ClassDesign.Invariant bound = invariant("bound", "stock >= 0", "lower-bound", "take");
    ClassDesign.Invariant elsewhere = invariant("bound", "stock >= 0", "lower-bound", "look");
    ClassDesign.Invariant unique = invariant("names", "unique(name)", "unique", "take");

    assertThat(judged(List.of(bound))).contains("bound");
    assertThat(judged(List.of())).doesNotContain("bound");
    assertThat(judged(List.of(unique, elsewhere))).doesNotContain("bound");
  }

  private static List<String> judged(List<ClassDesign.Invariant> invariants) {
    ClassDesign changed = Designs.with(STOCK, STOCK.workload(), invariants);
    return new DesignScenario(DESIGN, "d.yaml", changed, Mode.CALM, SECOND)
        .guarantees().stream().map(Guarantee::id).toList();
  }

  @Test
  void whatHistoriesDoNotTellIsSaid() {
    assertThat(designed(Mode.CALM).description())
        .endsWith("20 s per run; not checked against histories: one-name (unique)");
  }

  /** A hot article's stock is sold out soon: takes must go on all the same. */
  @Test
  @Large
  void reservationsGoOnToTheEnd() {
    List<ClassDesign.Load> busy =
        List.of(
            new ClassDesign.Load(
                "take",
                ClassDesign.Access.WRITE,
                "rmw",
                Map.of("east", 50.0),
                0,
                1.0,
                Basis.MEASURED_INPUT));
    ClassDesign changed = Designs.with(STOCK, busy, STOCK.invariants());
    Result result =
        Run.of(new DesignScenario(DESIGN, "d.yaml", changed, Mode.CALM, 20 * SECOND).spec(1));

    assertThat(result.failure()).isNull();
    long late =
        result.samples().stream()
            .filter(sample -> !sample.read() && sample.arrivedNanos() > 15 * SECOND)
            .count();
    assertThat(late).isGreaterThan(150);
  }

  @Test
  void whoHardlyEverAsksAsksDuringFailures() {
    List<ClassDesign.Load> rare =
        List.of(
            new ClassDesign.Load(
                "look",
                ClassDesign.Access.READ,
                "read",
                Map.of("east", 900.0, "west", 0.001),
                0,
                10.0,
                Basis.MEASURED_INPUT));
    ClassDesign changed = Designs.with(STOCK, rare, List.of());
    double perElection = 0.6;

    RunSpec failures =
        new DesignScenario(DESIGN, "d.yaml", changed, Mode.FAILURES, 20 * SECOND).spec(1);
    assertThat(perSecond(failures, "east")).isCloseTo(100, within(1.0));
    failures
        .workload()
        .groups()
        .forEach(group ->
            assertThat(((Workload.Arrival.Open) group.arrival()).perSecond() * perElection)
                .isGreaterThanOrEqualTo(0.499));
    RunSpec calm = new DesignScenario(DESIGN, "d.yaml", changed, Mode.CALM, 20 * SECOND).spec(1);
    assertThat(perSecond(calm, "west")).isCloseTo(0.001, within(1e-9));
  }

  static ClassDesign.Invariant invariant(String id, String expr, String type, String operation) {
    return new ClassDesign.Invariant(
        id,
        expr,
        type,
        List.of(operation),
        ClassDesign.Confluence.NOT_CONFLUENT,
        "two at a time break it");
  }

  @Test
  void whatThereIsNoProtocolForIsNotSimulated() {
    ClassDesign.Replication like = STOCK.replication();
    ClassDesign leaderless =
        Designs.with(
            STOCK,
            new ClassDesign.Replication(
                ClassDesign.Scheme.LEADERLESS_CONSENSUS,
                like.replicas(),
                null,
                2,
                2,
                null,
                null,
                Basis.COMPUTED),
            null);

    assertThat(DesignScenario.isSimulated(STOCK)).isTrue();
    assertThat(DesignScenario.isSimulated(leaderless)).isFalse();
    assertThatThrownBy(
            () -> new DesignScenario(DESIGN, "d.yaml", leaderless, Mode.CALM, 20 * SECOND))
        .hasMessage(
            "replication.scheme: leaderless-consensus cannot be simulated, because no protocol"
                + " implements it");
  }

  // ---- what the design says of Raft

  private static ClassDesign agreeing(
      int quorum, double heartbeat, double longest, Reads reads, Double lease, boolean pipelining) {
    ClassDesign.Replication like = STOCK.replication();
    return Designs.with(
        STOCK,
        new ClassDesign.Replication(
            like.scheme(),
            like.replicas(),
            like.leader(),
            like.readQuorum(),
            quorum,
            quorum,
            null,
            Basis.COMPUTED),
        new ClassDesign.Consensus(
            ClassDesign.ConsensusProtocol.RAFT,
            new ClassDesign.Span(600, longest),
            heartbeat,
            reads,
            lease,
            pipelining,
            Basis.HEURISTIC));
  }

  private static RaftConfig config(ClassDesign of) {
    Protocol protocol =
        new DesignScenario(DESIGN, "d.yaml", of, Mode.CALM, SECOND).spec(1).protocol();
    return ((Raft) protocol).config();
  }

  @Test
  void whatTheDesignSaysOfRaftIsRun() {
    RaftConfig piped = config(agreeing(3, 60, 1_200, Reads.LEASE, 599.76, true));
    assertThat(piped.heartbeatNanos()).isEqualTo(60_000_000);
    assertThat(piped.leaseReads()).isTrue();
    assertThat(piped.batching().pipeline()).isGreaterThan(1);

    RaftConfig plain = config(agreeing(3, 30, 1_200, Reads.READ_INDEX, null, false));
    assertThat(plain.heartbeatNanos()).isEqualTo(30_000_000);
    assertThat(plain.leaseReads()).isFalse();
    assertThat(plain.batching().pipeline()).isEqualTo(1);
  }

  @Test
  void aReaderCountsInNoQuorum() {
    ClassDesign.Replication like = STOCK.replication();
    List<Replica> replicas = new ArrayList<>(like.replicas());
    replicas.add(new Replica(5, "west", "b", ReplicaRole.READER));
    ClassDesign read =
        Designs.with(
            STOCK,
            new ClassDesign.Replication(
                like.scheme(),
                replicas,
                like.leader(),
                like.readQuorum(),
                3,
                3,
                null,
                Basis.COMPUTED),
            STOCK.consensus());

    assertThat(config(read).deployment().voters()).hasSize(5);
  }

  @Test
  void membersThatMayLieNeedMoreThanAMajority() {
    DesignScenario designed =
        new DesignScenario(DESIGN, "d.yaml", Designs.withLiars(STOCK), Mode.CALM, SECOND);
    assertThat(designed.guarantees()).contains(Consistency.LINEARIZABLE);
  }

  @Test
  void strongEventualConsistencyIsJudgedByWhatHistoriesShowOfIt() {
    ClassDesign merging =
        Designs.promising(STOCK, Consistency.STRONG_EVENTUAL, List.of(Consistency.STRONG_EVENTUAL));

    assertThat(new DesignScenario(DESIGN, "d.yaml", merging, Mode.CALM, SECOND).guarantees())
        .contains(Consistency.EVENTUAL);
  }

  private static void assertRefused(String message, ClassDesign of) {
    assertThatIllegalArgumentException().isThrownBy(() -> config(of)).withMessage(message);
  }

  @Test
  void whatCannotBeRunAsItIsDesignedIsRefused() {
    assertRefused(
        "replication.writeQuorum: found 4, expected 3 of 5 voters, because Raft commits with a"
            + " majority",
        agreeing(4, 60, 1_200, Reads.LEASE, 599.76, true));
    assertRefused(
        "consensus.electionTimeoutMs.max: found 900.0, expected 1200.0,"
            + " because Raft's maximum election timeout is twice the minimum",
        agreeing(3, 60, 900, Reads.LEASE, 599.76, true));
    assertRefused(
        "consensus.leaseMs: found 300.0, expected 599.760,"
            + " as derived from the election timeout and the clock drift",
        agreeing(3, 60, 1_200, Reads.LEASE, 300.0, true));
    assertRefused(
        "consensus.leaseMs: found 599.76, expected no value, because lease reads are not enabled",
        agreeing(3, 60, 1_200, Reads.READ_INDEX, 599.76, true));
    assertRefused(
        "consensus.heartbeatMs: found 0.01, expected at least 3.0 (at most 200 heartbeats per"
            + " election timeout)",
        agreeing(3, 0.01, 1_200, Reads.READ_INDEX, null, true));
  }

  @Test
  void whatWouldTakeVeryLongOrShowNothingIsRefused() {
    ClassDesign slow =
        Designs.with(
            STOCK,
            STOCK.replication(),
            new ClassDesign.Consensus(
                ClassDesign.ConsensusProtocol.RAFT,
                new ClassDesign.Span(60_000, 120_000),
                6_000,
                Reads.READ_INDEX,
                null,
                true,
                Basis.HEURISTIC));
    assertRefused(
        "consensus.electionTimeoutMs.min: found 60000.0, expected at most 10000,"
            + " the longest timeout that can be simulated",
        slow);
    assertRefused(
        "workload: found no requests, expected a positive request rate to simulate",
        Designs.with(STOCK, calls(0), List.of()));
    assertRefused(
        "workload: found 10000000 requests/s, expected at most 285714,"
            + " the highest rate that can be simulated with this election timeout",
        Designs.with(STOCK, calls(1e7), List.of()));
  }

  private static List<ClassDesign.Load> calls(double perSecond) {
    return List.of(
        new ClassDesign.Load(
            "look",
            ClassDesign.Access.READ,
            "read",
            Map.of("east", perSecond),
            0,
            null,
            Basis.MEASURED_INPUT));
  }

  @Test
  void aReplayNamesTheDesignTheClassAndWhetherItHasFaults() {
    assertThat(designed(Mode.FAILURES).replay(5))
        .isEqualTo("./synod prove out/design.yaml --class stock --seed 5");
    assertThat(designed(Mode.CALM).replay(5))
        .isEqualTo("./synod prove out/design.yaml --class stock --faults none --seed 5");
  }

  @Test
  void aReplayIsOneThatAShellUnderstands() {
    assertThat(
            new DesignScenario(DESIGN, "my designs/it's.yaml", STOCK, Mode.FAILURES, SECOND)
                .replay(5))
        .isEqualTo("./synod prove 'my designs/it'\\''s.yaml' --class stock --seed 5");
  }
}
