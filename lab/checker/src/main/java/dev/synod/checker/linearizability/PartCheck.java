package dev.synod.checker.linearizability;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.linearizability.polynomial.Finding;
import dev.synod.checker.linearizability.polynomial.Polynomial;
import dev.synod.checker.specification.Bank;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks one part of a history. A part of few calls is searched first, and goes to a polynomial
 * algorithm only if the search takes long. A large part goes to the algorithm first. So does a
 * bank, for which the algorithm finds smaller witnesses.
 */
final class PartCheck<S> {

  private static final int FEW = 256;

  /** A violation of at most this many calls is verified without reducing it first. */
  private static final int SMALL_CORE = 64;

  /** The fewest calls that are searched alone. */
  private static final int FEWEST_LATE = 16;

  private final Specification<S> specification;
  private List<Call> calls;
  private @Nullable Search<S> search;
  private Window window = Window.WHOLE;
  private boolean asked;
  private List<Call> order = List.of();

  PartCheck(List<Call> calls, Specification<S> specification) {
    this.specification = specification;
    this.calls = calls;
  }

  /** The calls; if they are impossible perhaps fewer, which are impossible too. */
  List<Call> calls() {
    return calls;
  }

  /** If impossible: what the search has seen of the calls. */
  Window window() {
    return window;
  }

  /** If impossible: the search that shows it. */
  @Nullable Search<S> search() {
    return search;
  }

  /** If linearizable: an order of the calls. */
  List<Call> order() {
    return order;
  }

  /** Goes on; running means that the slice is used up or the meter exhausted. */
  Search.Status run(long steps, BudgetMeter meter) {
    if (!asked && (search != null || calls.size() > FEW || specification instanceof Bank)) {
      asked = true;
      Search.Status status = ask(meter);
      if (status != Search.Status.RUNNING) {
        return status;
      }
    }
    Search<S> whole = search == null ? Window.WHOLE.search(calls, specification, meter) : search;
    search = whole;
    if (whole == null) {
      return Search.Status.RUNNING;
    }
    Search.Status status = whole.run(steps);
    if (status == Search.Status.LINEARIZABLE) {
      order = whole.order();
      whole.forget();
      search = null;
    }
    return status == Search.Status.RUNNING && calls.size() > FEW
        ? searchLate(whole, steps, meter)
        : status;
  }

  /**
   * Searches only the last calls before the return that the search did not get past. Millions of
   * orders may reach that return. If none gets past it from any earlier state, these few calls
   * prove the violation.
   *
   * @return running if that is not so, or takes more than these steps
   */
  private Search.Status searchLate(Search<S> whole, long steps, BudgetMeter meter) {
    long until = whole.impossible().completed();
    long left = steps;
    for (int length = FEWEST_LATE; length < calls.size() && left > 0; length *= 2) {
      Window late = new Window(whole.completedBefore(length));
      if (late.isWhole()) {
        return Search.Status.RUNNING;
      }
      List<Call> few = late.calls(calls, until, specification);
      Search<S> searched = late.search(few, specification, meter);
      if (searched == null) {
        return Search.Status.RUNNING;
      }
      long before = meter.effort().steps();
      Search.Status status = searched.run(left);
      left -= meter.effort().steps() - before;
      if (status == Search.Status.IMPOSSIBLE) {
        whole.forget();
        calls = few;
        window = late;
        search = searched;
        return status;
      }
      searched.forget();
    }
    return Search.Status.RUNNING;
  }

  /** Asks a polynomial algorithm; running if it gives no answer that can be verified. */
  private Search.Status ask(BudgetMeter meter) {
    return switch (Polynomial.decide(specification, calls, meter)) {
      case Finding.Undecided undecided -> Search.Status.RUNNING;
      case Finding.Linearizable linearizable -> {
        order = linearizable.order();
        if (search != null) {
          search.forget();
          search = null;
        }
        yield Search.Status.LINEARIZABLE;
      }
      case Finding.Impossible impossible -> verify(impossible.core(), meter);
    };
  }

  private Search.Status verify(List<Call> claimed, BudgetMeter meter) {
    List<Call> core =
        claimed.size() <= SMALL_CORE
            ? claimed
            : GroupReduction.smallest(
                claimed,
                calls -> calls,
                new ValueGroups(specification, true)::of,
                rest -> claimed(rest, meter),
                meter);
    Search<S> verifying = Window.WHOLE.search(core, specification, meter);
    if (verifying == null) {
      return Search.Status.RUNNING;
    }
    // If the search takes more steps than this, the finding counts as not verified.
    Search.Status status = verifying.run(100_000L + 1000L * core.size());
    if (status != Search.Status.IMPOSSIBLE) {
      verifying.forget();
      return Search.Status.RUNNING;
    }
    calls = core;
    search = verifying;
    return status;
  }

  private @Nullable List<Call> claimed(List<Call> rest, BudgetMeter meter) {
    return Polynomial.decide(specification, rest, meter) instanceof Finding.Impossible impossible
        ? impossible.core()
        : null;
  }
}
