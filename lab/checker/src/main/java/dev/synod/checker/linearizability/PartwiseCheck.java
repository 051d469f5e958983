package dev.synod.checker.linearizability;

import static java.util.Objects.requireNonNull;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.budget.Judgement;
import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.KeyedObjects;
import dev.synod.checker.specification.Specification;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Checks one history, part by part. */
final class PartwiseCheck<S> {

  private static final long FIRST_SLICE = 1024;
  private static final int SLICE_GROWTH = 4;

  private final Specification<S> specification;
  private final History history;

  private final BudgetMeter meter;
  private List<PartCheck<S>> parts = List.of();

  PartwiseCheck(Specification<S> specification, History history, BudgetMeter meter) {
    this.history = history;
    this.specification = specification;

    this.meter = meter;
  }

  /** The parts, the smallest first; empty if the budget ran out. */
  private List<PartCheck<S>> split() {
    List<List<Call>> split = new Partition<>(specification, meter).of(history.calls());
    List<PartCheck<S>> found = new ArrayList<>();
    if (split != null) {
      split.sort(Comparator.comparingInt(List::size));
      split.forEach(calls -> found.add(new PartCheck<>(calls, specification)));
    }
    return found;
  }

  /**
   * Searches the parts in turn, the smallest first, in rounds of growing length: a part that takes
   * for ever does not keep another from showing a violation.
   *
   * @param small whether to reduce a witness
   */
  Judgement judge(boolean small) {
    parts = split();
    if (meter.exhausted() != null) {
      return meter.judgement(null);
    }
    for (int i = 0; i < parts.size() && specification instanceof Counter; i++) {
      Witness evident = CountedTwice.in(parts.get(i).calls());
      if (evident != null) {
        return meter.judgement(evident);
      }
    }
    Queue<PartCheck<S>> running = new ArrayDeque<>(parts);
    for (long slice = FIRST_SLICE; !running.isEmpty(); slice *= SLICE_GROWTH) {
      for (int turns = running.size(); turns > 0; turns--) {
        PartCheck<S> part = running.remove();
        switch (part.run(slice, meter)) {
          case LINEARIZABLE -> {}
          case IMPOSSIBLE -> {
            return meter.judgement(witness(part, small));
          }
          case RUNNING -> running.add(part);
        }
        if (meter.exhausted() != null && !running.isEmpty()) {
          return meter.judgement(null);
        }
      }
    }
    // The orders of the parts can contradict each other only where calls touch.
    boolean contradictory = parts.size() > 1 && OrderMerge.mayFail(history) && order() == null;
    return contradictory ? undivided(small) : meter.holds(() -> requireNonNull(order()));
  }

  private Witness witness(PartCheck<S> part, boolean small) {
    return new LinearizabilityWitness<>(specification, meter)
        .of(part.calls(), part.window(), requireNonNull(part.search()), small);
  }

  /** Checks the history again as one part, with the rest of the budget. */
  private Judgement undivided(boolean small) {
    parts = List.of();
    Specification<?> whole =
        specification.hasIndependentKeys()
            ? new KeyedObjects<>(specification)
            : new UndividedType<>(specification);
    return new Linearizability<>(whole).judge(history, meter.rest(Long.MAX_VALUE), small);
  }

  /** An order of all calls; null if the orders of the parts contradict each other. */
  private @Nullable List<Call> order() {
    return new OrderMerge(history, parts.stream().map(PartCheck::order).toList()).order();
  }
}
