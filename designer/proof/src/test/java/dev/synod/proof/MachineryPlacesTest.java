package dev.synod.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Witness;
import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.ClassDesign.Promotion;
import dev.synod.design.architecture.ClassDesign.Replica;
import dev.synod.design.architecture.ClassDesign.Replication;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.ClassDesign.Survival;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.architecture.Design;
import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary with standbys in three zones, and the leader lock on three coordinators. */
class MachineryPlacesTest {

  private static final Design DESIGN = Designs.threeRegions();
  private static final List<String> ZONES = List.of("east", "middle", "west");

  /** Enough to find each misplacement below. */
  private static final int FEW_SEEDS = 10;

  /** The first violation with coordinators in these zones; empty if there is none. */
  private static Optional<Witness> violation(List<String> coordinators, int seeds) {
    List<Machines> machines = new ArrayList<>();
    coordinators.forEach(zone -> machines.add(new Machines(zone, "a", Role.COORDINATOR, 1)));
    ClassDesign stock = replicated(DESIGN.classes().getFirst());
    DesignScenario scenario =
        DesignScenario.throughElections(Designs.with(DESIGN, machines), "d.yaml", stock, 120);
    return IntStream.range(0, seeds)
        .mapToObj(seed -> Run.of(scenario.spec(seed)).failure())
        .filter(Objects::nonNull)
        .map(Result.Failure::witness)
        .findFirst();
  }

  private static ClassDesign replicated(ClassDesign like) {
    List<Replica> replicas = new ArrayList<>();
    ZONES.forEach(zone -> replicas.add(new Replica(replicas.size(), zone, "a")));
    ClassDesign standbys =
        Designs.with(
            like,
            new Replication(
                Scheme.PRIMARY_STANDBY,
                replicas,
                0,
                1,
                2,
                null,
                Promotion.AUTOMATIC,
                Basis.COMPUTED),
            null);
    return Designs.surviving(
        standbys,
        List.of(
            new Survival(FailureDomain.NODE, 1, Basis.THEOREM, null),
            new Survival(FailureDomain.ZONE, 1, Basis.THEOREM, null)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"east", "middle", "west"})
  @Large
  void aMajorityOfTheCoordinatorsInOneZoneIsFound(String zone) {
    String other = zone.equals("east") ? "west" : "east";

    assertThat(violation(List.of(zone, other, zone), FEW_SEEDS))
        .hasValueSatisfying(witness -> {
          assertThat(witness.guarantee()).isEqualTo(Run.SURVIVAL);
          assertThat(((Witness.OfState) witness).explanation())
              .contains(
                  " could not reach n3 and n5 in %s/a, 2 of the 3 coordinators".formatted(zone));
        });
  }

  @Large
  @Test
  void machinesInEachZoneAreEnough() {
    assertThat(violation(ZONES, FEW_SEEDS)).isEmpty();
  }

  @Large
  @Test
  void coordinatorsBesideTheCopiesAreEnough() {
    assertThat(violation(List.of(), FEW_SEEDS)).isEmpty();
    assertThat(violation(List.of("west"), FEW_SEEDS)).isEmpty();
  }

  /** The first copies are in the other zones, and one of them has most coordinators then. */
  @Test
  void aSeparateCoordinatorInTheFirstZoneIsFound() {
    assertThat(violation(List.of("east"), FEW_SEEDS)).isPresent();
  }
}
