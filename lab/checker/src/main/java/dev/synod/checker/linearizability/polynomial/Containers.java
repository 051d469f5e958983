package dev.synod.checker.linearizability.polynomial;

import static dev.synod.checker.linearizability.polynomial.ContainerCalls.NONE;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.columns.IntList;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the calls on queues, stacks and priority queues, and handles crashed calls.
 *
 * <p>Histories without crashed takes are decided exactly. A crashed take took nothing, or a value
 * that no other call took. If a history is linearizable without the crashed takes, it is
 * linearizable with them, because they may have had no effect. If it is not linearizable even when
 * they may have taken every remaining value, it is a violation. All other cases are undecided.
 */
final class Containers {

  static final Discipline QUEUE = new Discipline("enqueue", "dequeue", Queues::decide);
  static final Discipline STACK = new Discipline("push", "pop", Stacks::decide);
  static final Discipline PRIORITY_QUEUE =
      new Discipline("insert", "extract-min", PriorityQueues::decide);

  private final Discipline discipline;
  private final Intervals intervals;
  private final Map<Value, Integer> numbers = new HashMap<>();
  private final List<Value> values = new ArrayList<>();
  private final int[] put;
  private final int[] take;
  private final IntList empties = new IntList();
  private final IntList crashedTakes = new IntList();

  private Containers(Discipline discipline, Intervals intervals) {
    this.discipline = discipline;
    this.intervals = intervals;
    int calls = intervals.calls.length;
    this.put = Indexes.filled(calls, NONE);
    this.take = Indexes.filled(calls, NONE);
  }

  /** The names of the operations, and the order in which values leave. */
  record Discipline(String put, String take, Decision decision) {}

  /** Decides a history whose calls have positions. */
  interface Decision {
    Finding decide(ContainerCalls elements, Specification<?> type, BudgetMeter meter);
  }

  static Finding decide(
      Discipline discipline, Specification<?> type, Intervals intervals, BudgetMeter meter) {
    Containers containers = new Containers(discipline, intervals);
    for (int call = 0; call < intervals.calls.length; call++) {
      if (!meter.proceed(8)) {
        return Finding.UNDECIDED;
      }
      Finding finding = containers.read(call);
      if (finding != null) {
        return finding;
      }
    }
    return containers.decide(type, meter);
  }

  private Finding decide(Specification<?> type, BudgetMeter meter) {
    for (int number = 0; number < values.size(); number++) {
      if (put[number] == NONE) {
        return intervals.impossible(take[number]);
      }
    }
    ContainerCalls elements = elements();
    Finding strict = decide(elements, false, type, meter);
    return strict instanceof Finding.Linearizable || !elements.isAmbiguous()
        ? strict
        : decide(elements, true, type, meter);
  }

  private Finding decide(
      ContainerCalls elements, boolean lenient, Specification<?> type, BudgetMeter meter) {
    int early = elements.place(lenient);
    return early != NONE
        ? elements.impossible(NONE, early)
        : discipline.decision.decide(elements, type, meter);
  }

  /** Reads a call; returns a finding if the call decides the history. */
  private @Nullable Finding read(int call) {
    if (!(intervals.calls[call].operation()
        instanceof Operation.Apply(String key, String function, Value argument))) {
      return Finding.UNDECIDED;
    }
    Value result = intervals.result(call);
    boolean bare = argument.equals(Value.NIL);
    if (function.equals(discipline.put) && !bare) {
      return readPut(call, argument, result);
    }
    if (!function.equals(discipline.take) || !bare) {
      return Finding.UNDECIDED;
    }
    if (result == null) {
      crashedTakes.add(call);
    } else if (result.equals(Value.NIL)) {
      empties.add(call);
    } else {
      return readTake(call, number(result));
    }
    return null;
  }

  private @Nullable Finding readPut(int call, Value argument, @Nullable Value result) {
    int number = number(argument);
    if (put[number] != NONE || (result != null && !result.equals(Value.TRUE))) {
      return Finding.UNDECIDED;
    }
    put[number] = call;
    return null;
  }

  private @Nullable Finding readTake(int call, int number) {
    if (take[number] != NONE) {
      return Finding.UNDECIDED;
    }
    take[number] = call;
    return null;
  }

  private int number(Value value) {
    Integer known = numbers.putIfAbsent(value, values.size());
    if (known != null) {
      return known;
    }
    values.add(value);
    return values.size() - 1;
  }

  /** The calls, without values of crashed puts that were never taken. */
  private ContainerCalls elements() {
    List<Value> kept = new ArrayList<>(values.size());
    int count = 0;
    for (int number = 0; number < values.size(); number++) {
      if (take[number] != NONE || !intervals.crashed(put[number])) {
        put[count] = put[number];
        take[count] = take[number];
        count++;
        kept.add(values.get(number));
      }
    }
    return new ContainerCalls(
        intervals,
        kept,
        Arrays.copyOf(put, count),
        Arrays.copyOf(take, count),
        empties.toArray(),
        crashedTakes.toArray());
  }
}
