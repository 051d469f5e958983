package dev.synod.checker.linearizability;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.Specification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The states of a data type as small numbers, and the steps between them, remembered.
 *
 * <p>Steps are remembered in a table of fixed size, where one displaces another: a call is open for
 * a short while, so only recent steps are needed again.
 */
final class States<S> {

  /** The step is impossible. */
  static final int NONE = -1;

  private static final int LARGEST_TABLE = 1 << 16;
  private static final long BYTES_PER_ENTRY = 80;
  private static final long BYTES_PER_STEP = 12;

  /** A step of a custom data type may take long. */
  private static final int WORK_PER_STEP = 256;

  private final Specification<S> specification;
  private final Timeline timeline;
  private final LookAhead<S> lookAhead;
  private final BudgetMeter meter;
  private final Map<S, Integer> numbers = new HashMap<>();
  private final List<S> states = new ArrayList<>();
  private final long[] steps;
  private final int[] next;
  private long bytes;

  States(
      Specification<S> specification,
      Timeline timeline,
      LookAhead<S> lookAhead,
      BudgetMeter meter) {
    this.specification = specification;
    this.timeline = timeline;
    this.lookAhead = lookAhead;
    this.meter = meter;
    int size = Math.min(LARGEST_TABLE, Integer.highestOneBit(16 * timeline.calls.length + 16));
    this.bytes = meter.take(BYTES_PER_STEP * size) ? BYTES_PER_STEP * size : 0;
    this.steps = new long[bytes == 0 ? 1 : size];
    this.next = new int[steps.length];
  }

  /** The bytes to give back when the states are forgotten. */
  long bytes() {
    return bytes;
  }

  /** The state with this number. */
  S state(int number) {
    return states.get(number);
  }

  /**
   * The state after the call takes effect, or {@link #NONE} if its result is impossible in this
   * state.
   */
  int step(int state, int call) {
    // Never zero, which marks an empty entry.
    long key = ((long) (state + 1) << 32) | call;
    int at = (int) ((key * 0x9E3779B97F4A7C15L) >>> 40) & (steps.length - 1);
    if (steps[at] != key) {
      next[at] = compute(state, call);
      steps[at] = key;
    }
    return next[at];
  }

  /** Whether the state may grow into one in which the call, an observation, is possible. */
  boolean leadsTo(int state, int call) {
    long key = ((long) (state + 1) << 32) | (call + timeline.calls.length);
    int at = (int) ((key * 0x9E3779B97F4A7C15L) >>> 40) & (steps.length - 1);
    if (steps[at] != key) {
      next[at] = lookAhead.leadsTo(states.get(state), call) ? 1 : NONE;
      steps[at] = key;
    }
    return next[at] != NONE;
  }

  /** Whether the state may grow into one that explains what is invoked after a return. */
  boolean leadsToLater(int state, int atReturn) {
    for (int k = 0; k < lookAhead.size(); k++) {
      int call = lookAhead.observation(atReturn, k);
      if (lookAhead.sees(atReturn, call) && !leadsTo(state, call)) {
        return false;
      }
    }
    return true;
  }

  private int compute(int state, int call) {
    meter.proceed(WORK_PER_STEP);
    @Nullable S after =
        specification.step(
            states.get(state), timeline.calls[call].operation(), timeline.results[call]);
    return after == null ? NONE : number(after);
  }

  /** The number of a state, from 0. */
  int number(S state) {
    Integer known = numbers.get(state);
    if (known != null) {
      return known;
    }
    long size = specification.bytes(state) + BYTES_PER_ENTRY;
    if (meter.take(size)) {
      bytes += size;
    }
    int number = states.size();
    states.add(state);
    numbers.put(state, number);
    return number;
  }
}
