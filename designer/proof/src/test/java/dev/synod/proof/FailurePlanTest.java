package dev.synod.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.NodeId;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.prover.run.RunSpec.Episode;
import dev.synod.simulator.WorldSpec.Member;
import dev.synod.simulator.fault.CutLink;
import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.fault.FaultSchedule;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FailurePlanTest {

  private static final ClassDesign STOCK = Designs.threeRegions().classes().getFirst();
  private static final long ELECTION_NANOS = 600_000_000;
  private static final long SPAN_NANOS = 120 * ELECTION_NANOS;
  private static final int SEEDS = 1_500;

  private static FaultSchedule drawn(long seed) {
    return drawn(STOCK, seed);
  }

  private static FaultSchedule drawn(ClassDesign design, long seed) {
    List<Member> nodes =
        design.replication().replicas().stream()
            .map(replica -> new Member(new NodeId(replica.id()), replica.place()))
            .toList();
    return new FailurePlan(nodes, design, ELECTION_NANOS, SPAN_NANOS).draw(seed).schedule();
  }

  /** The failures of a plan: faults that begin and end together are one. */
  private static List<List<Fault>> failures(FaultSchedule schedule) {
    List<List<Fault>> failures = new ArrayList<>();
    for (Fault fault : schedule.faults()) {
      if (failures.isEmpty() || failures.getLast().getFirst().fromNanos() != fault.fromNanos()) {
        failures.add(new ArrayList<>());
      }
      failures.getLast().add(fault);
    }
    return failures;
  }

  private static Set<NodeId> affectedNodes(List<Fault> failure) {
    Set<NodeId> nodes = new TreeSet<>();
    for (Fault fault : failure) {
      switch (fault) {
        case Fault.Crash crash -> nodes.add(crash.node());
        case Fault.Pause pause -> nodes.add(pause.node());
        case Fault.Partition partition -> nodes.addAll(isolated(partition));
        default -> throw new AssertionError("a failure of another kind: " + fault);
      }
    }
    return nodes;
  }

  /** The smaller side: the nodes that are cut off from most others. */
  private static Set<NodeId> isolated(Fault.Partition partition) {
    Set<NodeId> first = new TreeSet<>();
    Set<NodeId> linked = new TreeSet<>();
    CutLink any = partition.cuts().getFirst();
    for (CutLink cut : partition.cuts()) {
      assertThat(partition.cuts()).contains(new CutLink(cut.to(), cut.from()));
      if (cut.from().equals(any.from())) {
        linked.add(cut.to());
      }
    }
    for (Replica voter : STOCK.replication().replicas()) {
      NodeId node = new NodeId(voter.id());
      if (!linked.contains(node)) {
        first.add(node);
      }
    }
    assertThat(partition.cuts()).hasSize(2 * first.size() * linked.size());
    return first.size() < linked.size() ? first : linked;
  }

  private static long domains(Set<NodeId> nodes, FailureDomain domain) {
    return STOCK.replication().replicas().stream()
        .filter(voter -> nodes.contains(new NodeId(voter.id())))
        .map(voter ->
            switch (domain) {
              case NODE -> String.valueOf(voter.id());
              case ZONE -> voter.place().toString();
              case REGION -> voter.region();
            })
        .distinct()
        .count();
  }

  @Test
  @Large
  void neverMoreFailsAtATimeThanTheDesignClaimsToSurvive() {
    for (long seed = 0; seed < SEEDS; seed++) {
      for (List<Fault> failure : failures(drawn(seed))) {
        Set<NodeId> nodes = affectedNodes(failure);
        assertThat(nodes).as("seed %d", seed).isNotEmpty();
        assertThat(STOCK.survives())
            .as("seed %d: %s", seed, nodes)
            .anyMatch(survival -> domains(nodes, survival.domain()) <= survival.count());
      }
    }
  }

  @Test
  @Large
  void eachFailureHealsBeforeTheNextBegins() {
    for (long seed = 0; seed < SEEDS; seed++) {
      long healed = 0;
      for (List<Fault> failure : failures(drawn(seed))) {
        assertThat(failure)
            .as("seed %d", seed)
            .allMatch(fault ->
                fault.fromNanos() == failure.getFirst().fromNanos()
                    && fault.untilNanos() == failure.getFirst().untilNanos());
        assertThat(failure.getFirst().fromNanos())
            .as("seed %d", seed)
            .isGreaterThanOrEqualTo(healed + ELECTION_NANOS);
        healed = failure.getFirst().untilNanos();
        assertThat(healed).isLessThanOrEqualTo(SPAN_NANOS);
      }
      assertThat(drawn(seed).healNanos()).isEqualTo(SPAN_NANOS);
    }
  }

  @Test
  @Large
  void allThatIsClaimedIsTried() {
    Set<Set<NodeId>> nodes = new java.util.HashSet<>();
    Set<String> kinds = new TreeSet<>();
    for (long seed = 0; seed < 300; seed++) {
      for (List<Fault> failure : failures(drawn(seed))) {
        nodes.add(affectedNodes(failure));
        failure.forEach(fault -> kinds.add(fault.label()));
      }
    }

    assertThat(kinds).containsExactly("crash", "flapping-partition", "partition", "pause");
    // Any two of five nodes (which are zones too), among them the two of a region; or one alone,
    // which is a region.
    assertThat(nodes.stream().filter(set -> set.size() == 2)).hasSize(10);
    assertThat(nodes.stream().filter(set -> set.size() == 1).collect(Collectors.toSet()))
        .containsExactly(new TreeSet<>(Set.of(new NodeId(4))));
    assertThat(nodes).hasSize(11);
  }

  @Test
  void everyRunBeginsWithAFailureOfTheLeader() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(affectedNodes(failures(drawn(seed)).getFirst())).contains(new NodeId(0));
    }
  }

  @Test
  void anyTenSuccessiveSeedsFailEachPairOfFiveNodes() {
    ClassDesign twoNodes = Designs.surviving(STOCK, STOCK.survives().subList(0, 1));
    for (long first : new long[] {-4, 0, 7, Long.MAX_VALUE - 10}) {
      assertThat(
              LongStream.range(first, first + 10)
                  .mapToObj(seed -> affectedNodes(failures(drawn(twoNodes, seed)).get(1))))
          .doesNotHaveDuplicates()
          .allMatch(nodes -> nodes.size() == 2);
    }
  }

  @Test
  void membersLieInHalfOfTheRunsAndNoOthersFailThere() {
    ClassDesign lying = Designs.withLiars(STOCK);
    int runs = 0;
    Set<String> lies = new TreeSet<>();
    for (long seed = 0; seed < 300; seed++) {
      List<Fault> faults = drawn(lying, seed).faults();
      if (faults.stream().anyMatch(Fault.Lie.class::isInstance)) {
        runs++;
        Set<NodeId> liars = new TreeSet<>();
        for (Fault fault : faults) {
          if (fault instanceof Fault.Lie lie) {
            liars.add(lie.node());
            lies.add(lie.label());
          }
        }
        assertThat(liars).hasSize(2);
        assertThat(faults)
            .allMatch(fault ->
                switch (fault) {
                  case Fault.Lie lie -> true;
                  case Fault.Crash crash -> liars.contains(crash.node());
                  case Fault.Pause pause -> liars.contains(pause.node());
                  case Fault.Partition partition ->
                      partition.cuts().stream()
                          .allMatch(cut -> liars.contains(cut.from()) != liars.contains(cut.to()));
                  default -> false;
                });
      }
    }

    assertThat(runs).isBetween(120, 180);
    assertThat(lies)
        .containsExactly(
            "censorship", "equivocation", "false-answer", "forgery", "replay", "withholding");
  }

  @Test
  void aSeedGivesOnePlan() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(drawn(seed)).isEqualTo(drawn(seed));
    }
    assertThat(drawn(1)).isNotEqualTo(drawn(2));
  }

  @Test
  void whoClaimsNothingIsSparedEverything() {
    ClassDesign frail = Designs.threeRegions().classes().getFirst();
    ClassDesign nothing = Designs.surviving(frail, List.of());

    assertThat(drawn(nothing, 1).faults()).isEmpty();
  }

  @Test
  void everyRunHasAnEpisodeOfEachClaim() {
    List<Member> nodes =
        STOCK.replication().replicas().stream()
            .map(replica -> new Member(new NodeId(replica.id()), replica.place()))
            .toList();
    for (long seed = 0; seed < 100; seed++) {
      FailurePlan plan = new FailurePlan(nodes, STOCK, ELECTION_NANOS, SPAN_NANOS);
      assertThat(plan.draw(seed).episodes())
          .extracting(Episode::failure)
          .contains("2 nodes", "2 zones", "1 region");
    }
  }
}
