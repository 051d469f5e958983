package dev.synod.checker.linearizability.polynomial;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Groups;
import dev.synod.checker.columns.Indexes;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The calls on a register, by the values that they write and find. Values have numbers; 0 is the
 * initial value. A successful or crashed compare-and-set finds one value and writes another. A
 * failed one did not find its expected value.
 */
final class RegisterCalls {

  static final int NONE = -1;
  static final int INITIAL = 0;

  final Intervals intervals;

  /** For each call, the value that it wrote, or none. */
  final int[] written;

  /** For each call, the value that it found, or none. */
  final int[] found;

  /** For each failed compare-and-set, the value that it did not find, or none. */
  final int[] avoided;

  /** For each value, the call that wrote it, or none. */
  final int[] writer;

  /** How many values there are. */
  final int values;

  /**
   * For each call, whether it must have taken effect: it completed, or a call that must have taken
   * effect found its value. Any other write can be removed from a linearization, because no call
   * finds its value.
   */
  final boolean[] needed;

  private final Map<Value, Integer> numbers = new HashMap<>();

  private RegisterCalls(Intervals intervals, Value initial, BudgetMeter meter) {
    this.intervals = intervals;
    int calls = intervals.calls.length;
    this.written = Indexes.filled(calls, NONE);
    this.found = Indexes.filled(calls, NONE);
    this.avoided = Indexes.filled(calls, NONE);
    this.needed = new boolean[calls];
    numbers.put(initial, INITIAL);
    boolean fit = true;
    for (int call = 0; call < calls && fit; call++) {
      fit = meter.proceed(16) && read(call);
    }
    this.values = numbers.size();
    this.writer = Indexes.filled(fit ? values : 0, NONE);
  }

  /** The calls; null if they do not meet the conditions, or the budget ran out. */
  static @Nullable RegisterCalls of(Intervals intervals, Value initial, BudgetMeter meter) {
    RegisterCalls calls = new RegisterCalls(intervals, initial, meter);
    if (calls.writer.length == 0 || !calls.findWriters()) {
      return null;
    }
    calls.findNeeded();
    return calls;
  }

  private boolean read(int call) {
    Value result = intervals.result(call);
    return switch (intervals.calls[call].operation()) {
      case Operation.Read read -> {
        found[call] = result == null ? NONE : number(result);
        yield true;
      }
      case Operation.Write(String key, Value value) -> {
        written[call] = number(value);
        yield result == null || result.equals(Value.TRUE);
      }
      case Operation.CompareAndSet(String key, Value expected, Value update) ->
          compareAndSet(call, number(expected), number(update), result);
      case Operation.Append append -> false;
      case Operation.Transaction transaction -> false;
      case Operation.Apply apply -> false;
    };
  }

  private boolean compareAndSet(int call, int expected, int update, @Nullable Value result) {
    if (Value.FALSE.equals(result)) {
      avoided[call] = expected;
      return true;
    }
    boolean changes = expected != update;
    found[call] = changes || result != null ? expected : NONE;
    written[call] = changes ? update : NONE;
    return result == null || result.equals(Value.TRUE);
  }

  private int number(Value value) {
    Integer known = numbers.putIfAbsent(value, numbers.size());
    return known == null ? numbers.size() - 1 : known;
  }

  /** Whether every value was written once at most, and the initial one never. */
  private boolean findWriters() {
    for (int call = 0; call < written.length; call++) {
      if (written[call] != NONE) {
        if (written[call] == INITIAL || writer[written[call]] != NONE) {
          return false;
        }
        writer[written[call]] = call;
      }
    }
    return true;
  }

  private void findNeeded() {
    for (int call = 0; call < needed.length; call++) {
      int each = intervals.crashed(call) ? NONE : call;
      while (each != NONE && !needed[each]) {
        needed[each] = true;
        each = found[each] == NONE ? NONE : writer[found[each]];
      }
    }
  }

  /** By value, the needed calls that found it and wrote none, by invocation. */
  Groups readers() {
    int[] read = new int[needed.length];
    Arrays.setAll(read, call -> needed[call] && written[call] == NONE ? found[call] : NONE);
    return Groups.of(read, values);
  }
}
