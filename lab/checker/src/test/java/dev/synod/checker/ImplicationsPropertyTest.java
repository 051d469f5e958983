package dev.synod.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.specification.KeyValueMap;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.History;
import dev.synod.core.history.Value;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The order of the guarantees is that of their definitions. */
@Large
class ImplicationsPropertyTest {

  private static final int CASES = 40_000;
  private static final KeyValueMap TYPE = new KeyValueMap(Value.NIL);

  /** The models that have a definition by enumeration. */
  private static final Set<Consistency> DEFINED =
      EnumSet.complementOf(
          EnumSet.of(Consistency.LINEARIZABLE, Consistency.STRONG_EVENTUAL, Consistency.EVENTUAL));

  @Test
  void theDefinitionsImplyEachOtherAsTheModelsSayAndNotOtherwise() {
    Set<List<Consistency>> separated = new HashSet<>();
    separate(Sessions.of("w z 1, w x 1, w y 1", "w x 2, r z, r y 1, r x 2"), separated, "by hand");
    for (long seed = 0; seed < CASES; seed++) {
      separate(WeakHistories.small(new SplittableRandom(seed)), separated, "seed " + seed);
    }
    List<List<Consistency>> unexplained = new ArrayList<>();
    for (Consistency one : DEFINED) {
      for (Consistency other : DEFINED) {
        if (!one.implies(other) && !separated.contains(List.of(one, other))) {
          unexplained.add(List.of(one, other));
        }
      }
    }
    assertThat(unexplained).as("pairs that no history tells apart").isEmpty();
  }

  private static void separate(History history, Set<List<Consistency>> separated, String context) {
    Set<Consistency> satisfied = NaiveModels.satisfied(history, Value.NIL);
    for (Consistency one : satisfied) {
      for (Consistency other : DEFINED) {
        if (!satisfied.contains(other)) {
          assertThat(one.implies(other))
              .as("%s: %s holds and %s does not in %s", context, one, other, history)
              .isFalse();
          separated.add(List.of(one, other));
        }
      }
    }
  }

  @Test
  void linearizabilityImpliesWhatItSaysOnHistoriesOfAllOperations() {
    int linearizable = 0;
    for (long seed = 0; seed < CASES / 3; seed++) {
      History history = RandomHistories.small(new SplittableRandom(seed));
      List<Consistency> held = new ArrayList<>();
      for (Consistency model :
          List.of(Consistency.LINEARIZABLE, Consistency.SEQUENTIAL, Consistency.EVENTUAL)) {
        if (Checker.of(model, TYPE).check(history, Budget.STANDARD) instanceof Verdict.Holds) {
          held.add(model);
        }
      }
      if (held.contains(Consistency.LINEARIZABLE)) {
        linearizable++;
        assertThat(held).as("seed %d: %s", seed, history).hasSize(3);
      }
    }
    assertThat(linearizable).isGreaterThan(CASES / 15);
  }
}
