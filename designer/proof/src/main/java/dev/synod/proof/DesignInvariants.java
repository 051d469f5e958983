package dev.synod.proof;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.design.architecture.ClassDesign.Invariant;
import dev.synod.prover.run.HistoryProperty;
import dev.synod.prover.run.LowerBound;
import dev.synod.prover.run.OneWinner;
import dev.synod.prover.workload.Level;
import dev.synod.prover.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests and checks that test the invariants of a data class. */
record DesignInvariants(DesignLoad load) {

  private static final String SOURCE =
      "Bailis et al., Coordination Avoidance in Database Systems, VLDB 2015, table 2";

  /** Whether histories of this load would show a violation. */
  boolean judges(Invariant invariant) {
    return isDecremented(invariant) || contest(invariant).isPresent();
  }

  private boolean isDecremented(Invariant invariant) {
    return invariant.type().equals("lower-bound")
        && load.subject().workload().stream()
            .anyMatch(asked -> load.reserves(asked) && invariant.ops().contains(asked.operation()));
  }

  /**
   * The requests with which clients compete under an invariant. Runs without failures have none,
   * since they measure the latencies of the design's own load. Invariants over several keys need
   * transactions.
   */
  Optional<Workload.Asks.Advance> contest(Invariant invariant) {
    int states =
        switch (invariant.type()) {
          case "unique" -> 1;
          case "transition" -> 3;
          case "upper-bound" -> 10;
          case "sequence" -> Integer.MAX_VALUE;
          default -> 0;
        };
    boolean decided =
        load.level().equals(Level.LINEARIZABLE)
            && load.protocol().decides()
            && load.protocol().guarantees().contains(Consistency.LINEARIZABLE);
    return states > 0 && decided && !load.calm()
        ? Optional.of(new Workload.Asks.Advance(invariant.id() + "/", states))
        : Optional.empty();
  }

  /** A property for each invariant that is judged, with the invariant's id. */
  List<HistoryProperty> properties() {
    List<HistoryProperty> properties = new ArrayList<>();
    for (Invariant invariant : load.subject().invariants()) {
      if (isDecremented(invariant)) {
        properties.add(new LowerBound(invariant.id(), 0));
      }
      String statement =
          "Of clients that compete under «%s», one wins at most.".formatted(invariant.expr());
      Guarantee guarantee = new Guarantee.Safety(invariant.id(), statement, SOURCE);
      contest(invariant).ifPresent(asks -> properties.add(new OneWinner(guarantee, asks.prefix())));
    }
    return properties;
  }
}
