package dev.synod.protocols.multileader;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.vector.VectorClock;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A counter.
 *
 * @param sums the sum of all additions by each origin. Only that origin changes it, so of two sums
 *     the one with more updates includes the other.
 */
record Counter(SortedMap<Long, Long> sums, VectorClock past) implements State {

  /** A counter without additions. */
  static final Counter NONE = new Counter(new TreeMap<>(), VectorClock.empty());

  Counter {
    sums = Collections.unmodifiableSortedMap(sums);
  }

  @Override
  public Value value() {
    long all = 0;
    for (long sum : sums.values()) {
      all += sum;
    }
    return Value.of(all);
  }

  @Override
  public @Nullable Change change(
      Operation operation, SessionContext session, HybridLogicalClock clock) {
    return operation instanceof Operation.Apply(String key, String function, Value.Int(long by))
            && function.equals("add")
        ? new Change.Increase(by)
        : null;
  }

  @Override
  public State after(Update update) {
    SortedMap<Long, Long> more = new TreeMap<>(sums);
    more.merge(update.dot().node(), ((Change.Increase) update.change()).by(), Long::sum);
    return new Counter(more, past.merge(update.clock()));
  }

  @Override
  public State join(State other) {
    Counter that = (Counter) other;
    SortedMap<Long, Long> joined = new TreeMap<>(sums);
    that.sums.forEach((origin, sum) -> {
      if (that.past.counter(origin) > past.counter(origin)) {
        joined.put(origin, sum);
      }
    });
    return new Counter(joined, past.merge(that.past));
  }

  /** An addition does not depend on earlier updates. */
  @Override
  public VectorClock basis() {
    return VectorClock.empty();
  }
}
