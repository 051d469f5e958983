package dev.synod.checker.visibility;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.budget.Reduction;
import dev.synod.core.guarantee.Witness;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a witness small: leaves out elements, and reads, as long as the rest is a violation. */
final class VisibilityWitness {

  private static final long MOST_STEPS = 100_000_000;

  private final ViolationSearch search;
  private final BudgetMeter meter;

  private VisibilityWitness(ViolationSearch search, BudgetMeter meter) {
    this.search = search;
    this.meter = meter;
  }

  private record Violation(ElementHistory history, Contradiction contradiction) {}

  /** The smallest witness that is found with the rest of the budget. */
  static Witness.OfCalls of(
      ViolationSearch search, ElementHistory all, Contradiction found, BudgetMeter spent) {
    VisibilityWitness witness =
        new VisibilityWitness(search, new BudgetMeter(spent.rest(MOST_STEPS)));
    Violation smallest = witness.smallest(new Violation(all, found));
    return new Witness.OfCalls(
        search.guarantee(),
        smallest.contradiction.explanation(),
        smallest.history.steps().stream().map(Step::call).toList(),
        smallest.contradiction.impossible());
  }

  private Violation smallest(Violation whole) {
    Reduction<Violation> elements =
        new Reduction<>(
            violation -> violation.history.elements().size(),
            (violation, from, to) ->
                violation(violation.history.without(each -> each >= from && each < to)));
    Reduction<Violation> reads =
        new Reduction<>(violation -> violation.history.steps().size(), this::withoutReads);
    return Reduction.repeated(List.of(elements, reads), whole, meter);
  }

  private @Nullable Violation withoutReads(Violation violation, int from, int to) {
    ElementHistory less = violation.history.withoutReads(from, to);
    return less.steps().size() == violation.history.steps().size() ? null : violation(less);
  }

  private @Nullable Violation violation(ElementHistory less) {
    BudgetMeter part = new BudgetMeter(meter.rest(Long.MAX_VALUE));
    Contradiction found = search.find(less, part);
    meter.add(part);
    return found == null ? null : new Violation(less, found);
  }
}
