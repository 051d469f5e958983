package dev.synod.checker.linearizability.polynomial;

import static dev.synod.checker.linearizability.polynomial.ContainerCalls.NONE;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.Specification;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stacks.
 *
 * <ol>
 *   <li>A value whose put and take overlap can be put and taken in one step, independently of the
 *       others. The algorithm sets these values aside. Every other value is certainly in the stack
 *       in some gaps.
 *   <li>A gap in which no value is certainly in the stack splits the history. The calls on the left
 *       were invoked before the gap and can be linearized before it; those on the right complete
 *       after it and can be linearized after it. So each run of covered gaps is a separate problem,
 *       and the stack can be empty in the gaps between runs.
 *   <li>Within a run, the stack is never empty. So one value is below all others: its put can come
 *       first, since it was invoked before any call of the run completed, and its take last. The
 *       algorithm selects any value with this property and removes it. The others form runs again,
 *       which must be linearizable.
 * </ol>
 *
 * <p>The algorithm uses only the sorted coordinates {@code putTo} and {@code takeFrom} of the
 * values that are certainly in the stack.
 */
final class Stacks {

  private final ContainerCalls elements;
  private final BudgetMeter meter;
  private final int[] positions;
  private final int[] valueAt;
  private final int[] first;
  private final int[] last;
  private final CoverCounts cover;

  /** By the coordinate of the put's completion: its invocation, until it can be the first put. */
  private final MaximumTree waiting;

  /** Likewise: the take's completion, from then on. */
  private final MaximumTree candidates;

  private final Order order;

  /** The current gap of the order. */
  private int gap;

  /** Values to put and take in one step, by the first possible gap. */
  private final int[] passing;

  private int passed;

  private Stacks(ContainerCalls elements, BudgetMeter meter) {
    this.elements = elements;
    this.meter = meter;
    int[] certain = IntStream.range(0, elements.count).filter(elements::isCertain).toArray();
    this.positions = new int[2 * certain.length];
    this.valueAt = new int[2 * certain.length];
    this.first = new int[elements.count];
    this.last = new int[elements.count];
    sortCoordinates(certain);
    this.cover = new CoverCounts(positions.length);
    this.waiting = new MaximumTree(positions.length);
    this.candidates = new MaximumTree(positions.length);
    for (int value : certain) {
      cover.add(first[value], last[value], 1);
      waiting.set(first[value], -elements.putFrom[value]);
    }
    this.order = new Order(elements.intervals);
    this.passing =
        Arrays.stream(elements.sortedBy(elements.takeFrom))
            .filter(value -> !elements.isCertain(value))
            .toArray();
  }

  private void sortCoordinates(int[] certain) {
    long[] events = new long[2 * certain.length];
    for (int i = 0; i < certain.length; i++) {
      events[2 * i] = ((long) elements.putTo[certain[i]] << Integer.SIZE) | (2L * certain[i]);
      events[2 * i + 1] =
          ((long) elements.takeFrom[certain[i]] << Integer.SIZE) | (2L * certain[i] + 1);
    }
    Arrays.sort(events);
    for (int i = 0; i < events.length; i++) {
      positions[i] = (int) (events[i] >>> Integer.SIZE);
      int value = (int) events[i] / 2;
      valueAt[i] = value;
      if (events[i] % 2 == 0) {
        first[value] = i;
      } else {
        last[value] = i;
      }
    }
  }

  static Finding decide(ContainerCalls elements, Specification<?> type, BudgetMeter meter) {
    int[] gaps = new int[elements.empties.length];
    Finding covered = elements.placeEmpties(gaps);
    if (covered != null) {
      return covered;
    }
    Stacks stacks = new Stacks(elements, meter);
    Finding impossible = stacks.run(gaps);
    return impossible == null ? stacks.order.finding(type, meter) : impossible;
  }

  /** A pending task: a run of covered gaps to split, or a call to add. */
  private sealed interface Task {
    record Run(int from, int to) implements Task {}

    record Add(int call, int from) implements Task {}
  }

  private @Nullable Finding run(int[] gaps) {
    Deque<Task> tasks = new ArrayDeque<>();
    List<Task> top = new ArrayList<>();
    int[] emptiesByGap = elements.emptiesBy(gaps);
    int empties = 0;
    for (Task.Run run : runs(0, positions.length)) {
      for (;
          empties < gaps.length && gaps[emptiesByGap[empties]] < positions[run.from];
          empties++) {
        int empty = emptiesByGap[empties];
        top.add(new Task.Add(elements.empties[empty], gaps[empty]));
      }
      top.add(run);
    }
    for (; empties < gaps.length; empties++) {
      int empty = emptiesByGap[empties];
      top.add(new Task.Add(elements.empties[empty], gaps[empty]));
    }
    top.reversed().forEach(tasks::push);
    return work(tasks);
  }

  private @Nullable Finding work(Deque<Task> tasks) {
    while (!tasks.isEmpty()) {
      if (!meter.proceed(64)) {
        return Finding.UNDECIDED;
      }
      switch (tasks.pop()) {
        case Task.Add(int call, int from) -> add(call, from);
        case Task.Run run -> {
          int lowest = lowest(run);
          if (lowest == NONE) {
            return elements.impossible(NONE, valuesIn(run));
          }
          cover.add(first[lowest], last[lowest], -1);
          tasks.push(new Task.Add(elements.take[lowest], elements.takeFrom[lowest]));
          runs(run.from, run.to).reversed().forEach(tasks::push);
          tasks.push(new Task.Add(elements.put[lowest], elements.putFrom[lowest]));
        }
      }
    }
    passUntil(elements.end);
    return null;
  }

  /** The runs of covered gaps between two coordinates, by time. */
  private List<Task.Run> runs(int from, int to) {
    List<Task.Run> runs = new ArrayList<>();
    int start = cover.firstCovered(from, to);
    while (start < to) {
      int end = cover.firstOpen(start, to);
      runs.add(new Task.Run(start, end));
      start = end < to ? cover.firstCovered(end, to) : to;
    }
    return runs;
  }

  /** Removes a value that can be below all others of the run; returns none if there is none. */
  private int lowest(Task.Run run) {
    int start = positions[run.from];
    int end = positions[run.to];
    for (int at = waiting.greatest(run.from, run.to);
        waiting.get(at) > -start;
        at = waiting.greatest(run.from, run.to)) {
      waiting.clear(at);
      candidates.set(at, elements.takeTo[valueAt[at]]);
    }
    int at = candidates.greatest(run.from, run.to);
    if (candidates.get(at) <= end) {
      return NONE;
    }
    candidates.clear(at);
    return valueAt[at];
  }

  private int[] valuesIn(Task.Run run) {
    return IntStream.range(run.from, run.to)
        .filter(at -> first[valueAt[at]] == at)
        .filter(at ->
            waiting.get(at) != MaximumTree.NOTHING || candidates.get(at) != MaximumTree.NOTHING)
        .map(at -> valueAt[at])
        .toArray();
  }

  /**
   * Adds a call, unless it is none, in the first possible gap, after the values that are put and
   * taken before it.
   */
  private void add(int call, int from) {
    if (call != NONE) {
      gap = Math.max(gap, from);
      passUntil(gap);
      order.add(call);
    }
  }

  private void passUntil(int until) {
    for (; passed < passing.length && elements.takeFrom[passing[passed]] < until; passed++) {
      order.add(elements.put[passing[passed]]);
      if (elements.take[passing[passed]] != NONE) {
        order.add(elements.take[passing[passed]]);
      }
    }
  }
}
