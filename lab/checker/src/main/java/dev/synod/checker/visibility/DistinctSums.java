package dev.synod.checker.visibility;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers that were added to one counter. If each is greater than all smaller ones together,
 * signs aside, every sum has one set of summands at the most (such numbers are called
 * superincreasing; powers of two are).
 */
final class DistinctSums {

  private record Summand(int element, long number) {}

  private final List<Summand> summands = new ArrayList<>();

  // The sums of only the negative, and only the positive summands from each index on.
  private long[] least = {};
  private long[] most = {};

  void add(int element, long number) {
    summands.add(new Summand(element, number));
  }

  /** Sorts the summands; returns whether each sum has only one combination of them. */
  boolean order() {
    summands.sort(
        Comparator.comparingLong((Summand summand) -> -magnitude(summand.number))
            .thenComparingInt(Summand::element));
    least = new long[summands.size() + 1];
    most = new long[summands.size() + 1];
    for (int place = summands.size() - 1; place >= 0; place--) {
      long number = summands.get(place).number;
      long smaller = most[place + 1] - least[place + 1];
      if (magnitude(number) <= smaller || smaller + magnitude(number) < 0) {
        return false;
      }
      least[place] = least[place + 1] + Math.min(number, 0);
      most[place] = most[place + 1] + Math.max(number, 0);
    }
    return true;
  }

  private static long magnitude(long number) {
    return number == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(number);
  }

  /**
   * The elements that make up a sum; null if none do. Valid only after {@link #order} returned
   * true.
   */
  int @Nullable [] of(long sum) {
    int[] elements = new int[summands.size()];
    int count = 0;
    long rest = sum;
    for (int place = 0; place < summands.size(); place++) {
      boolean without = least[place + 1] <= rest && rest <= most[place + 1];
      if (!without) {
        elements[count++] = summands.get(place).element;
        rest -= summands.get(place).number;
      }
    }
    return rest == 0 ? Arrays.copyOf(elements, count) : null;
  }
}
