package dev.synod.checker.visibility;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.budget.Judgement;
import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.SetOfValues;
import dev.synod.checker.specification.Specification;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.History;

/**
 * Checks a session guarantee, PRAM or a causal model on sets or counters. The package description
 * defines the guarantees for these types.
 *
 * <p>Thread-safe.
 *
 * @param model the model
 * @param type the data type, {@link SetOfValues} or {@link Counter}
 */
public record VisibilityCheck(Consistency model, Specification<?> type) {

  /**
   * The verdict, with a small witness of a violation. It is unknown if a limit was reached, or if
   * there is no violation but some elements could not be assigned to an addition.
   *
   * @throws IllegalArgumentException if the history has an operation that the data type does not
   *     have
   */
  public Judgement judge(History history, Budget budget) {
    BudgetMeter meter = new BudgetMeter(budget);
    ViolationSearch search = new ViolationSearch(model);
    ElementHistory elements =
        switch (type) {
          case SetOfValues sets -> SetConversion.of(history, sets, meter);
          case Counter counters -> CounterConversion.of(history, counters, meter);
          default -> throw new IllegalArgumentException("no set or counter: " + type.name());
        };
    Contradiction found = elements == null ? null : search.find(elements, meter);
    if (elements != null && found != null) {
      return meter.judgement(VisibilityWitness.of(search, elements, found, meter));
    }
    if (elements == null || elements.unclear().isEmpty()) {
      return meter.judgement(null);
    }
    CounterBounds.Finding bounds =
        type instanceof Counter counters
            ? CounterBounds.find(model, counters, elements.unclear().keySet(), history, meter)
            : new CounterBounds.Finding(null, false);
    if (bounds.witness() != null || bounds.isDecided() || meter.exhausted() != null) {
      return meter.judgement(bounds.witness());
    }
    String reason = elements.unclear().values().iterator().next();
    return new Judgement(new Verdict.Unknown(reason, meter.effort()), meter.effort());
  }
}
