package dev.synod.checker.linearizability.polynomial;

import static dev.synod.checker.linearizability.polynomial.ContainerCalls.NONE;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.specification.Specification;
import dev.synod.checker.specification.ValueOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Priority queues.
 *
 * <p>A value can be taken in a gap if no smaller value is in the queue. The algorithm takes the
 * values in ascending order, each in the first possible gap, and puts each as late as possible. A
 * value that waits for smaller ones stays in the queue longer than necessary, but only in gaps in
 * which smaller ones are there too. So the gaps in which any value up to a given one is in the
 * queue are the same in every order. Hence if a value has no possible gap here, it has none in any
 * order. A take that found nothing is treated as the take of a value greater than all others.
 *
 * <p>The order within a gap is: takes of values put in earlier gaps, smallest first; values that
 * are put and taken in this gap, and takes that found nothing; the other puts.
 */
final class PriorityQueues {

  private static final int BITS = 2;
  private static final int TAKES = 0;
  private static final int BOTH = 1;
  private static final int PUTS = 2;

  private final ContainerCalls elements;

  /** For each value the gap of its take. */
  private final int[] taken;

  private PriorityQueues(ContainerCalls elements) {
    this.elements = elements;
    this.taken = new int[elements.count];
  }

  static Finding decide(ContainerCalls elements, Specification<?> type, BudgetMeter meter) {
    PriorityQueues queues = new PriorityQueues(elements);
    int[] sorted = ascending(elements);
    CoveredGaps cover = new CoveredGaps(elements.end);
    Finding impossible = queues.place(sorted, cover, meter);
    int[] gaps = new int[elements.empties.length];
    if (impossible == null) {
      impossible = elements.placeEmpties(cover, gaps);
    }
    return impossible == null ? queues.order(sorted, gaps).finding(type, meter) : impossible;
  }

  private static int[] ascending(ContainerCalls elements) {
    Comparator<Integer> bySize =
        Comparator.comparing(value -> elements.values[value], ValueOrder.NATURAL);
    return IntStream.range(0, elements.count)
        .boxed()
        .sorted(bySize)
        .mapToInt(Integer::intValue)
        .toArray();
  }

  private @Nullable Finding place(int[] sorted, CoveredGaps cover, BudgetMeter meter) {
    for (int value : sorted) {
      int from = elements.takeFrom[value];
      int gap = cover.firstOpen(from);
      if (gap >= elements.takeTo[value]) {
        int[] smaller = cover.chain(from, elements.takeTo[value]);
        int[] core = Arrays.copyOf(smaller, smaller.length + 1);
        core[smaller.length] = value;
        return elements.impossible(NONE, core);
      }
      taken[value] = gap;
      if (elements.isCertain(value)) {
        cover.add(elements.putTo[value], from, value);
      }
      if (!meter.proceed(16)) {
        return Finding.UNDECIDED;
      }
    }
    return null;
  }

  private Order order(int[] sorted, int[] gaps) {
    long[] events = new long[2 * sorted.length + gaps.length];
    int count = 0;
    for (int rank = 0; rank < sorted.length; rank++) {
      int value = sorted[rank];
      if (elements.putTo[value] > taken[value]) {
        events[count++] = event(taken[value], BOTH, 2 * rank);
      } else {
        events[count++] = event(elements.putTo[value] - 1, PUTS, 2 * rank);
        events[count++] = event(taken[value], TAKES, 2 * rank + 1);
      }
    }
    for (int i = 0; i < gaps.length; i++) {
      events[count++] = event(gaps[i], BOTH, 2 * (sorted.length + i));
    }
    Arrays.sort(events, 0, count);
    Order order = new Order(elements.intervals);
    for (int i = 0; i < count; i++) {
      add(events[i], sorted, order);
    }
    return order;
  }

  private static long event(int gap, int phase, int what) {
    return ((((long) gap + 1) << BITS) | phase) << Integer.SIZE | what;
  }

  private void add(long event, int[] sorted, Order order) {
    int phase = (int) (event >>> Integer.SIZE) & ((1 << BITS) - 1);
    int rank = (int) event / 2;
    if (rank >= sorted.length) {
      order.add(elements.empties[rank - sorted.length]);
      return;
    }
    if (phase != TAKES) {
      order.add(elements.put[sorted[rank]]);
    }
    if (phase != PUTS && elements.take[sorted[rank]] != NONE) {
      order.add(elements.take[sorted[rank]]);
    }
  }
}
