package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.columns.IntList;
import dev.synod.core.history.Call;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Calls with the positions of their invocations and completions, as in the description of the
 * package. Failed calls are left out.
 *
 * <p>A call that is invoked at the instant at which another completes is concurrent with it, unless
 * both are of one process. Positions can express this if at most one process per instant has a call
 * that starts when its previous one ends.
 */
final class Intervals {

  final Call[] calls;
  final int[] from;
  final int[] to;

  /** One more than the last position. */
  final int end;

  private Intervals(Call[] calls, int[] from, int[] to) {
    this.calls = calls;
    this.from = from;
    this.to = to;
    this.end = 2 * calls.length;
  }

  /**
   * The positions of these calls.
   *
   * @param history calls by invocation
   * @return null if positions cannot express the order of the calls, or the budget ran out
   */
  static @Nullable Intervals of(List<Call> history, BudgetMeter meter) {
    Call[] calls =
        history.stream()
            .filter(call -> !(call.outcome() instanceof Outcome.Failed))
            .toArray(Call[]::new);
    boolean[] touching = touching(calls, meter);
    return meter.exhausted() == null
        ? new Sweep(calls, touching, byCompletion(calls), meter).intervals()
        : null;
  }

  /** The result of the call; null if unknown. */
  @Nullable Value result(int call) {
    return calls[call].outcome() instanceof Outcome.Ok(Value value) ? value : null;
  }

  /** The finding that these calls are not linearizable. */
  Finding impossible(BitSet core) {
    return new Finding.Impossible(core.stream().mapToObj(call -> calls[call]).toList());
  }

  /** The finding that a call alone is not linearizable. */
  Finding impossible(int call) {
    return new Finding.Impossible(List.of(calls[call]));
  }

  boolean crashed(int call) {
    return calls[call].completed() == Call.NEVER;
  }

  /**
   * The calls that were invoked at the instant at which the previous call of the same process
   * completed.
   */
  private static boolean[] touching(Call[] calls, BudgetMeter meter) {
    boolean[] touching = new boolean[calls.length];
    Map<Integer, Call> latest = new HashMap<>();
    for (int i = 0; i < calls.length && meter.proceed(8); i++) {
      Call before = latest.put(calls[i].process(), calls[i]);
      touching[i] = before != null && before.completed() == calls[i].invoked();
    }
    return touching;
  }

  /** All calls by completion, those without one last, and equal ones by invocation. */
  private static int[] byCompletion(Call[] calls) {
    IntList completed = new IntList(calls.length);
    IntList crashed = new IntList();
    for (int call = 0; call < calls.length; call++) {
      (calls[call].completed() == Call.NEVER ? crashed : completed).add(call);
    }
    int[] sorted = Indexes.sortedBy(completed.toArray(), call -> calls[call].completed());
    int[] all = Arrays.copyOf(sorted, calls.length);
    System.arraycopy(crashed.toArray(), 0, all, sorted.length, crashed.size());
    return all;
  }

  /** Assigns positions, instant by instant. */
  private static final class Sweep {
    private static final int NOBODY = Integer.MIN_VALUE;

    private final Call[] calls;
    private final boolean[] touching;
    private final int[] completions;
    private final int[] from;
    private final int[] to;
    private final BudgetMeter meter;
    private int position;
    private int invoked;
    private int completed;

    Sweep(Call[] calls, boolean[] touching, int[] completions, BudgetMeter meter) {
      this.meter = meter;
      this.calls = calls;
      this.touching = touching;
      this.completions = completions;
      this.from = new int[calls.length];
      this.to = new int[calls.length];
    }

    @Nullable Intervals intervals() {
      while (completed < calls.length) {
        long now = calls[completions[completed]].completed();
        if (invoked < calls.length) {
          now = Math.min(now, calls[invoked].invoked());
        }
        if (!meter.proceed(8) || !instant(now)) {
          return null;
        }
      }
      return new Intervals(calls, from, to);
    }

    /**
     * Assigns the positions of one instant. Invocations come first, except that of a process whose
     * previous call completes now.
     */
    private boolean instant(long now) {
      int lastInvoked = invoked;
      boolean touches = false;
      for (; lastInvoked < calls.length && calls[lastInvoked].invoked() == now; lastInvoked++) {
        touches |= touching[lastInvoked];
      }
      int lastCompleted = completed;
      while (lastCompleted < calls.length && calls[completions[lastCompleted]].completed() == now) {
        lastCompleted++;
      }
      boolean possible = true;
      if (touches) {
        possible = touchingInstant(now, lastInvoked, lastCompleted);
      } else {
        for (int i = invoked; i < lastInvoked; i++) {
          from[i] = position++;
        }
        for (int i = completed; i < lastCompleted; i++) {
          to[completions[i]] = position++;
        }
      }
      invoked = lastInvoked;
      completed = lastCompleted;
      return possible;
    }

    private boolean touchingInstant(long now, int lastInvoked, int lastCompleted) {
      int process = NOBODY;
      for (int i = invoked; i < lastInvoked; i++) {
        if (touching[i]) {
          if (process != NOBODY && process != calls[i].process()) {
            return false;
          }
          process = calls[i].process();
        }
      }
      for (int i = invoked; i < lastInvoked; i++) {
        if (calls[i].process() != process) {
          from[i] = position++;
        }
      }
      int[] own = ownCalls(process, lastInvoked, lastCompleted);
      for (int call : own) {
        if (calls[call].invoked() == now) {
          from[call] = position++;
        }
        if (calls[call].completed() == now) {
          to[call] = position++;
        }
      }
      for (int i = completed; i < lastCompleted; i++) {
        if (calls[completions[i]].process() != process) {
          to[completions[i]] = position++;
        }
      }
      return true;
    }

    private int[] ownCalls(int process, int lastInvoked, int lastCompleted) {
      return IntStream.concat(
              IntStream.range(invoked, lastInvoked),
              Arrays.stream(completions, completed, lastCompleted))
          .filter(call -> calls[call].process() == process)
          .sorted()
          .distinct()
          .toArray();
    }
  }
}
