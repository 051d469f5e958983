package dev.synod.checker.linearizability;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the search orders: numbered by invocation, with the sequence of their returns, and
 * the open calls at each return.
 *
 * <p>Return {@code i} is the {@code i}th completion. A call is <em>open</em> at return {@code i} if
 * it was invoked no later (intervals are closed) and did not return before. Every call has a
 * <em>slot</em>, a small number that no other call has while it is open, so that a set of open
 * calls is a few machine words however long the history is. A call of unknown outcome never returns
 * and keeps its slot; it is called <em>crashed</em> here.
 *
 * <p>Left out are calls that failed (they did not happen) and crashed calls that are pure (whether
 * they happened makes no difference).
 */
final class Timeline {

  /** No call. */
  static final int NONE = -1;

  private static final long BYTES_PER_CALL = 64;

  final Call[] calls;

  /** The result of each call; null if it crashed. */
  final @Nullable Value[] results;

  /** How many calls return. */
  final int returns;

  /** The calls that return, by completion. */
  final int[] returning;

  /** The return at which each call completes; {@code returns} if it crashed. */
  final int[] rank;

  /** The slot of each call. */
  final int[] slot;

  /** How many 64-bit words a set of slots takes. */
  final int words;

  /**
   * The completed calls open at return {@code i}: those that are not pure from {@code from[i]} to
   * {@code pureFrom[i]}, pure ones from there to {@code from[i + 1]}, both by completion. The
   * returning call comes first among its kind.
   */
  int[] open = {};

  final int[] from;
  final int[] pureFrom;

  /**
   * Crashed calls, by invocation; the first {@code crashedOpen[i]} are open at return {@code i}.
   */
  final int[] crashed;

  final int[] crashedOpen;

  /** For a crashed call, the crashed call before it with the same operation, or none. */
  final int[] twin;

  /**
   * The call of the same process that completed at the very instant at which this one was invoked,
   * or none. Calls that touch are concurrent, but not those of one process.
   */
  final int[] after;

  /** How many calls were invoked by the time of each return. */
  private final int[] invokedBy;

  /** The bytes to give back when the timeline is forgotten. */
  final long bytes;

  /**
   * Prepares the calls.
   *
   * @param history calls by invocation
   * @return null if it would take more memory than is left
   */
  static @Nullable Timeline of(
      List<Call> history, Specification<?> specification, BudgetMeter meter) {
    Call[] kept = new Call[history.size()];
    int count = 0;
    for (Call call : history) {
      if (!meter.proceed(8)) {
        return null;
      }
      if (matters(call, specification)) {
        kept[count++] = call;
      }
    }
    if (!meter.take(BYTES_PER_CALL * count)) {
      return null;
    }
    Timeline timeline = new Timeline(Arrays.copyOf(kept, count), meter);
    boolean fits = timeline.bytes / Integer.BYTES < Integer.MAX_VALUE;
    if (!meter.take(fits ? timeline.bytes - BYTES_PER_CALL * count : Long.MAX_VALUE)) {
      return null;
    }
    return timeline.listOpen(specification, meter) ? timeline : null;
  }

  /** Whether the search has to order a call. */
  static boolean matters(Call call, Specification<?> specification) {
    return switch (call.outcome()) {
      case Outcome.Ok ok -> true;
      case Outcome.Failed failed -> false;
      case Outcome.Unknown unknown -> !specification.isPure(call.operation(), null);
    };
  }

  /** The result is incomplete if the meter is exhausted afterwards. */
  private Timeline(Call[] calls, BudgetMeter meter) {
    this.calls = calls;
    int count = calls.length;
    this.results = new Value[count];
    for (int call = 0; call < count && meter.proceed(2); call++) {
      results[call] = calls[call].outcome() instanceof Outcome.Ok(Value value) ? value : null;
    }
    int[] completed =
        IntStream.range(0, count).filter(call -> calls[call].completed() != Call.NEVER).toArray();
    this.returning = Indexes.sortedBy(completed, call -> calls[call].completed());
    this.returns = returning.length;
    this.rank = Indexes.filled(count, returns);
    for (int i = 0; i < returns; i++) {
      rank[returning[i]] = i;
    }
    this.crashed = new int[count - returns];
    this.crashedOpen = new int[returns];
    this.twin = new int[count];
    this.after = new int[count];
    findTouching(meter);
    findTwins(meter);

    this.from = new int[returns + 1];
    this.pureFrom = new int[returns];
    this.slot = new int[count];
    this.invokedBy = new int[returns];
    countInvoked(meter);
    this.words = (assignSlots(meter) + 63) >>> 6;
    this.bytes = BYTES_PER_CALL * count + 4 * sizeOfOpen();
  }

  /** The calls that return among those that were invoked until an instant. */
  int[] returningOfThoseInvokedUntil(long instant) {
    return IntStream.range(0, calls.length)
        .takeWhile(call -> calls[call].invoked() <= instant)
        .filter(call -> rank[call] < returns)
        .toArray();
  }

  /** Whether a set of open calls, whose words begin at an index, has a call. */
  boolean has(long[] sets, int from, int call) {
    return ((sets[from + (slot[call] >>> 6)] >>> slot[call]) & 1) != 0;
  }

  /** Adds a call to such a set. */
  void add(long[] sets, int from, int call) {
    sets[from + (slot[call] >>> 6)] |= 1L << slot[call];
  }

  /**
   * Adds the crashed calls that are open from a return on to one such set, unless another has them.
   *
   * @param from where the other set begins
   * @param distance from there to the set that gets them
   */
  void addCrashedAt(int atReturn, long[] sets, int from, int distance) {
    for (int k = atReturn == 0 ? 0 : crashedOpen[atReturn - 1]; k < crashedOpen[atReturn]; k++) {
      if (!has(sets, from, crashed[k])) {
        add(sets, from + distance, crashed[k]);
      }
    }
  }

  /** Removes a call from such a set. */
  void remove(long[] sets, int from, int call) {
    sets[from + (slot[call] >>> 6)] &= ~(1L << slot[call]);
  }

  /** How many calls were invoked by the time of a return. */
  int invokedBy(int atReturn) {
    return invokedBy[atReturn];
  }

  private void findTwins(BudgetMeter meter) {
    Arrays.fill(twin, NONE);
    Map<Operation, Integer> latest = new HashMap<>();
    int found = 0;
    for (int call = 0; call < calls.length && found < crashed.length && meter.proceed(4); call++) {
      if (rank[call] == returns) {
        crashed[found++] = call;
        // A call that must wait for another one is not interchangeable with those that need not.
        Integer before = after[call] == NONE ? latest.put(calls[call].operation(), call) : null;
        twin[call] = before == null ? NONE : before;
      }
    }
  }

  private void findTouching(BudgetMeter meter) {
    Arrays.fill(after, NONE);
    Map<Integer, Integer> latest = new HashMap<>();
    for (int call = 0; call < calls.length && meter.proceed(8); call++) {
      Integer before = latest.put(calls[call].process(), call);
      if (before != null && calls[before].completed() == calls[call].invoked()) {
        after[call] = before;
      }
    }
  }

  private void countInvoked(BudgetMeter meter) {
    int invoked = 0;
    int crashes = 0;
    for (int i = 0; i < returns && meter.proceed(4); i++) {
      long now = calls[returning[i]].completed();
      while (invoked < calls.length && calls[invoked].invoked() <= now) {
        crashes += rank[invoked] == returns ? 1 : 0;
        invoked++;
      }
      invokedBy[i] = invoked;
      crashedOpen[i] = crashes;
    }
  }

  private int assignSlots(BudgetMeter meter) {
    int[] free = new int[calls.length];
    int freed = 0;
    int slots = 0;
    int invoked = 0;
    for (int i = 0; i < returns && meter.proceed(4); i++) {
      for (; invoked < invokedBy[i]; invoked++) {
        slot[invoked] = freed > 0 ? free[--freed] : slots++;
      }
      free[freed++] = slot[returning[i]];
    }
    return slots;
  }

  private long sizeOfOpen() {
    long size = 0;
    for (int i = 0; i < returns; i++) {
      size += invokedBy[i] - crashedOpen[i] - i;
    }
    return size;
  }

  /** Lists the open calls; false if the budget ran out. */
  private boolean listOpen(Specification<?> specification, BudgetMeter meter) {
    boolean[] pure = new boolean[calls.length];
    for (int call = 0; call < calls.length; call++) {
      pure[call] = specification.isPure(calls[call].operation(), results[call]);
    }
    open = new int[(int) sizeOfOpen()];
    int[] active = new int[returns];
    int size = 0;
    int invoked = 0;
    int end = 0;
    for (int i = 0; i < returns; i++) {
      for (; invoked < invokedBy[i]; invoked++) {
        if (rank[invoked] < returns) {
          insertByRank(active, size++, invoked);
        }
      }
      from[i] = end;
      end = append(active, size, pure, false, end);
      pureFrom[i] = end;
      end = append(active, size, pure, true, end);
      // The one that returns has the lowest rank, so it comes first.
      System.arraycopy(active, 1, active, 0, --size);
      if (!meter.proceed(size + 8)) {
        return false;
      }
    }
    from[returns] = end;
    return true;
  }

  private void insertByRank(int[] active, int size, int call) {
    int at = size;
    for (; at > 0 && rank[active[at - 1]] > rank[call]; at--) {
      active[at] = active[at - 1];
    }
    active[at] = call;
  }

  private int append(int[] active, int size, boolean[] pure, boolean wanted, int end) {
    int to = end;
    for (int k = 0; k < size; k++) {
      if (pure[active[k]] == wanted) {
        open[to++] = active[k];
      }
    }
    return to;
  }
}
