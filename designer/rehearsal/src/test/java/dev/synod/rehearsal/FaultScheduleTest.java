package dev.synod.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.topology.Place;
import dev.synod.deployment.NamedMachine;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.Configuration.Product;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.rehearsal.Episode.Kind;
import dev.synod.rehearsal.FaultSchedule.Fault;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {

  private static final List<String> NODES = List.of("a", "b", "c");

  /** The faults of a run in which a random other node takes over; "*" marks the primary. */
  private static List<String> faults(long seed, String... tried) {
    List<NamedMachine> machines = new ArrayList<>();
    List<Failure> all = new ArrayList<>();
    for (FailureDomain domain : List.of(FailureDomain.NODE, FailureDomain.ZONE)) {
      NODES.forEach(node -> all.add(new Failure(domain, domain + "/" + node, List.of(node))));
    }
    NODES.forEach(node ->
        machines.add(new NamedMachine("db", Product.ETCD, node, new Place("r", node), Role.VOTER)));
    FaultSchedule schedule =
        new FaultSchedule(all, Set.of(tried), any -> List.of(Kind.KILLED, Kind.CUT_OFF));
    SplittableRandom random = new SplittableRandom(seed);
    List<String> faults = new ArrayList<>();
    int primary = 0;
    while (true) {
      Optional<Fault> next =
          schedule.next(new Primaries(machines, Map.of("db", List.of(NODES.get(primary)))));
      if (next.isEmpty()) {
        return faults;
      }
      boolean isHit = next.get().failure().machines().contains(NODES.get(primary));
      faults.add(next.get().failure().domain() + " " + next.get().kind() + (isHit ? "*" : ""));
      primary = (primary + (isHit ? 1 + random.nextInt(2) : 0)) % NODES.size();
    }
  }

  @Test
  @Large
  void eachKindOfFaultHitsThePrimaryWhereverItMoves() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(faults(seed, "node", "zone"))
          .as("seed %d", seed)
          .contains("NODE KILLED*", "NODE CUT_OFF*", "ZONE KILLED*", "ZONE CUT_OFF*")
          .hasSizeBetween(12, 16);
    }
  }

  @Test
  void onlyThePrimaryFailsIfAskedSo() {
    assertThat(faults(1, "primary")).containsExactly("NODE KILLED*", "NODE CUT_OFF*");
  }

  @Test
  void aNamedNodeIsTheOnlyOneThatFails() {
    assertThat(faults(1, "NODE/b")).containsExactly("NODE KILLED", "NODE CUT_OFF");
    assertThat(faults(1, "none")).isEmpty();
  }
}
