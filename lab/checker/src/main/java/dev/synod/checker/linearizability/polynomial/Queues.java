package dev.synod.checker.linearizability.polynomial;

import static dev.synod.checker.linearizability.polynomial.ContainerCalls.NONE;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.Specification;
import java.util.Arrays;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Queues.
 *
 * <p>A value must precede another if its put completes before the other's put is invoked, or its
 * take before the other's take. If the values have a total order that respects this, there is a
 * linearization with that order. Each put takes effect in the first gap after its invocation and
 * after the puts of earlier values. Each take does the same with takes, and comes after its own
 * put. The order guarantees that this gap is not too late; for a take after its put, the narrowed
 * positions do. If there is no such order, the history is a violation: among some values, the one
 * whose put completes first and the one whose take completes first must each precede the other.
 *
 * <p>The queue can be empty in a gap if no value is certainly in it. These gaps cut time into
 * slices. The earliest slice in which a value can be both put and taken is that of {@code
 * takeFrom}. If {@code putTo} is later, later slices are possible too. If one value must precede
 * another, its earliest slice is no later than the latest slice of the other. This also holds along
 * a chain of values, because it leads from {@code takeFrom} to {@code takeFrom}. So each value can
 * be placed in the latest of the earliest slices of its predecessors, if the algorithm always
 * selects, among the possible next values, one with the earliest slice.
 */
final class Queues {

  private final ContainerCalls elements;
  private final int[] openings;
  private final int[] emptiesByGap;
  private final int[] gaps;
  private final int[] line;

  private Queues(ContainerCalls elements, int[] gaps) {
    this.elements = elements;
    this.gaps = gaps;
    this.openings = Arrays.stream(gaps).sorted().distinct().toArray();
    this.emptiesByGap = elements.emptiesBy(gaps);
    this.line = new int[elements.count];
  }

  static Finding decide(ContainerCalls elements, Specification<?> type, BudgetMeter meter) {
    int[] gaps = new int[elements.empties.length];
    Finding covered = elements.placeEmpties(gaps);
    if (covered != null) {
      return covered;
    }
    Queues queues = new Queues(elements, gaps);
    Finding impossible = queues.lineUp(meter);
    return impossible == null ? queues.order().finding(type, meter) : impossible;
  }

  /** The number of gaps with an empty queue before the value can be taken. */
  private int slice(int value) {
    int found = Arrays.binarySearch(openings, elements.takeFrom[value]);
    return found < 0 ? -1 - found : found;
  }

  /** Orders the values; returns a finding if there is no order. */
  private @Nullable Finding lineUp(BudgetMeter meter) {
    Front puts =
        new Front(
            elements.sortedBy(elements.putFrom),
            elements.putFrom,
            elements.sortedBy(elements.putTo),
            elements.putTo);
    Front takes =
        new Front(
            elements.sortedBy(elements.takeFrom),
            elements.takeFrom,
            elements.sortedBy(elements.takeTo),
            elements.takeTo);
    boolean[] gone = new boolean[elements.count];
    boolean[] halfReady = new boolean[elements.count];
    PriorityQueue<Long> ready = new PriorityQueue<>();
    for (int next = 0; next < elements.count; next++) {
      for (Front front : new Front[] {puts, takes}) {
        for (int value = front.poll(gone); value != NONE; value = front.poll(gone)) {
          if (halfReady[value]) {
            ready.add(((long) slice(value) << Integer.SIZE) | value);
          }
          halfReady[value] = true;
        }
      }
      Long first = ready.poll();
      if (first == null || !meter.proceed(16)) {
        return first == null
            ? elements.impossible(NONE, puts.earliest(gone), takes.earliest(gone))
            : Finding.UNDECIDED;
      }
      line[next] = first.intValue();
      gone[line[next]] = true;
    }
    return null;
  }

  /** The calls, one per value, that no other call must precede. */
  private static final class Front {
    private final int[] byFrom;
    private final int[] from;
    private final int[] byTo;
    private final int[] to;
    private int nextFrom;
    private int nextTo;

    Front(int[] byFrom, int[] from, int[] byTo, int[] to) {
      this.byFrom = byFrom;
      this.from = from;
      this.byTo = byTo;
      this.to = to;
    }

    /** The remaining value whose call completes first. */
    int earliest(boolean[] gone) {
      while (gone[byTo[nextTo]]) {
        nextTo++;
      }
      return byTo[nextTo];
    }

    /** The next value that no other must precede, or none. */
    int poll(boolean[] gone) {
      boolean any = nextFrom < byFrom.length && from[byFrom[nextFrom]] < to[earliest(gone)];
      return any ? byFrom[nextFrom++] : NONE;
    }
  }

  private Order order() {
    int count = elements.count;
    int[] slices = new int[count];
    int[] putGaps = new int[count];
    int[] takeGaps = new int[count];
    int slice = 0;
    int putGap = 0;
    int takeGap = 0;
    for (int i = 0; i < count; i++) {
      int value = line[i];
      slice = Math.max(slice, slice(value));
      int start = slice == 0 ? 0 : openings[slice - 1];
      putGap = Math.max(Math.max(putGap, start), elements.putFrom[value]);
      takeGap = Math.max(Math.max(takeGap, putGap), elements.takeFrom[value]);
      slices[i] = slice;
      putGaps[i] = putGap;
      takeGaps[i] = takeGap;
    }
    return merge(slices, putGaps, takeGaps);
  }

  private Order merge(int[] slices, int[] putGaps, int[] takeGaps) {
    Order order = new Order(elements.intervals);
    int count = elements.count;
    int puts = 0;
    int takes = 0;
    int empties = 0;
    while (takes < count) {
      boolean put =
          puts < count
              && (slices[puts] < slices[takes]
                  || (slices[puts] == slices[takes] && putGaps[puts] <= takeGaps[takes]));
      empties = addEmpties(order, empties, put ? slices[puts] : slices[takes]);
      int value = put ? line[puts++] : line[takes++];
      int call = put ? elements.put[value] : elements.take[value];
      if (call != NONE) {
        order.add(call);
      }
    }
    addEmpties(order, empties, openings.length);
    return order;
  }

  /** Adds the takes that found nothing before this slice and were not added yet. */
  private int addEmpties(Order order, int from, int slice) {
    int next = from;
    for (; next < gaps.length && gaps[emptiesByGap[next]] < startOf(slice); next++) {
      order.add(elements.empties[emptiesByGap[next]]);
    }
    return next;
  }

  /** Something greater than the gaps before the slice. */
  private int startOf(int slice) {
    return slice == 0 ? 0 : openings[slice - 1] + 1;
  }
}
