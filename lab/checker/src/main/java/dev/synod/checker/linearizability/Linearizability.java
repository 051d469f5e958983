package dev.synod.checker.linearizability;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.budget.Judgement;
import dev.synod.checker.specification.KeyedObjects;
import dev.synod.checker.specification.Specification;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.History;

/**
 * Decides whether histories are linearizable with respect to a data type.
 *
 * <p>Thread-safe. The result depends only on the history, the type and the budget.
 *
 * @param specification the data type
 * @param <S> its states
 */
public record Linearizability<S>(Specification<S> specification) {

  /**
   * The verdict, with a small witness if it is a violation.
   *
   * @throws IllegalArgumentException if the history has an operation that the type lacks
   */
  public Verdict check(History history, Budget budget) {
    return judge(history, budget).verdict();
  }

  /**
   * The judgement: a small witness, or an order that explains the history.
   *
   * @throws IllegalArgumentException if the history has an operation that the type lacks
   */
  public Judgement judge(History history, Budget budget) {
    return judge(history, budget, true);
  }

  /**
   * The verdict, whose witness is all calls on an object: for callers that only ask which verdict
   * it is.
   *
   * @throws IllegalArgumentException if the history has an operation that the type lacks
   */
  public Verdict decide(History history, Budget budget) {
    return judge(history, budget, false).verdict();
  }

  private Judgement judge(History history, Budget budget, boolean small) {
    BudgetMeter meter = new BudgetMeter(budget);
    try {
      return judge(new PartwiseCheck<>(specification, history, budget, meter), small);
    } catch (OutOfMemoryError full) {
      // The heap was smaller than the budget. The memory of the search is garbage now.
      String reason = "the heap was full before the limit of " + budget.bytes() + " bytes";
      return new Judgement(new Verdict.Unknown(reason, meter.effort()), meter.effort());
    }
  }

  private static <S> Judgement judge(PartwiseCheck<S> check, boolean small) {
    return switch (check.run()) {
      case LINEARIZABLE ->
          check.isContradictory()
              ? undivided(check, small)
              : new Judgement(new Verdict.Holds(check.effort()), check.effort(), check::order);
      case IMPOSSIBLE -> new Judgement(new Verdict.Violated(check.witness(small)), check.effort());
      case RUNNING ->
          new Judgement(new Verdict.Unknown(check.whyStopped(), check.effort()), check.effort());
    };
  }

  /** The judgement where the history cannot be divided by key. */
  private static <S> Judgement undivided(PartwiseCheck<S> divided, boolean small) {
    Specification<S> type = divided.specification();
    return type.hasIndependentKeys()
        ? new Linearizability<>(new KeyedObjects<>(type))
            .judge(divided.history(), divided.rest(), small)
        : new Linearizability<>(new UndividedType<>(type))
            .judge(divided.history(), divided.rest(), small);
  }
}
