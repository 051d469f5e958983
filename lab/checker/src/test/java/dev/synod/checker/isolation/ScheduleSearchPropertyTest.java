package dev.synod.checker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.budget.BudgetMeter;
import dev.synod.core.guarantee.Isolation;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.History;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * The search by itself, without what makes it fast and leaves it little to do: it finds an order
 * exactly where there is one.
 */
@Scaled
@Large
class ScheduleSearchPropertyTest {

  private static final int HISTORIES = Cases.of(800, 2_500);
  private static final List<Isolation> LEVELS =
      List.of(
          Isolation.PREFIX,
          Isolation.STRONG_SESSION_SNAPSHOT_ISOLATION,
          Isolation.STRONG_SESSION_SERIALIZABLE);

  private int found;
  private int impossible;
  private int corrected;

  @Test
  void theSearchAloneAgreesWithBruteForce() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      TransactionHistory history = new RandomTransactions(new SplittableRandom(seed)).next();
      Observations observations = new Observations(history, new BudgetMeter(Budget.STANDARD));
      Set<Isolation> satisfied = null;
      for (Isolation level : LEVELS) {
        boolean legal =
            observations.anomalies.first().keySet().stream()
                .noneMatch(anomaly -> anomaly.isForbiddenBy(level));
        if (legal) {
          satisfied = satisfied == null ? new BruteForce(history).satisfied() : satisfied;
          check("seed " + seed + " " + level, observations, level, satisfied.contains(level));
        }
      }
    }
    assertThat(found).isGreaterThan(HISTORIES / 10);
    assertThat(impossible).isGreaterThan(HISTORIES / 50);
    assertThat(corrected).isGreaterThan(found * 9 / 10);
  }

  private void check(String context, Observations observations, Isolation level, boolean holds) {
    BudgetMeter meter = new BudgetMeter(Budget.STANDARD);
    DependencyList edges = new DependencyList(meter);
    new ReadDependencies(observations).addTo(edges);
    EventModel form =
        switch (level) {
          case PREFIX -> EventModel.PREFIX;
          case STRONG_SESSION_SNAPSHOT_ISOLATION -> EventModel.SNAPSHOT;
          default -> EventModel.SERIAL;
        };
    new Sessions(observations).addTo(edges);
    EventOrder order = new EventOrder(form, observations, edges, meter);
    if (order.cycle() != null) {
      assertThat(holds).as(context).isFalse();
      return;
    }
    UnorderedKeys keys = new UnorderedKeys(observations, form, true);
    Schedule schedule = order.search(keys, meter);
    assertThat(schedule != null).as(context).isEqualTo(holds);
    if (schedule != null) {
      found++;
      assertThat(Verifier.problem(observations.history, level, schedule)).as(context).isNull();
    } else {
      impossible++;
      verify(context, new IsolationWitness(observations, level).witness(true), level);
    }
    Schedule likely = order.correct(keys);
    if (likely != null) {
      corrected++;
      assertThat(Verifier.problem(observations.history, level, likely)).as(context).isNull();
    }
  }

  /** The transactions that are left are impossible by themselves. */
  private static void verify(String context, Witness witness, Isolation level) {
    Witness.OfCalls part = (Witness.OfCalls) witness;
    if (part.calls().stream().allMatch(call -> call.outcome() instanceof Outcome.Ok)) {
      TransactionHistory alone = TransactionHistory.of(new History(part.calls()), Value.NIL);
      assertThat(new BruteForce(alone).satisfied()).as(context).doesNotContain(level);
    }
  }
}
