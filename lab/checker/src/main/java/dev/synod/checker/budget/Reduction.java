package dev.synod.checker.budget;

import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Minimizes a violation: removes runs of its parts, long ones first, as long as the rest is still a
 * violation. If adding parts never removes a violation, one pass for each length is enough.
 *
 * <p>All checkers reduce their witnesses with this class. Each one decides which parts it may
 * remove without making a violation out of a legal history, and explains the rest.
 *
 * @param size the number of parts of a violation
 * @param without removes parts from a violation
 * @param <T> the violations
 */
public record Reduction<T>(ToIntFunction<T> size, Without<T> without) {

  /** Leaves out parts. */
  @FunctionalInterface
  public interface Without<T> {

    /** The violation without the parts from one to before another; null if that is none. */
    @Nullable T apply(T violation, int from, int to);
  }

  /**
   * Applies reductions in turn until none removes anything: a part may become removable once
   * another one is gone.
   */
  public static <T> T repeated(List<Reduction<T>> reductions, T violation, BudgetMeter meter) {
    T smallest = violation;
    boolean shrunk;
    do {
      shrunk = false;
      for (Reduction<T> reduction : reductions) {
        int before = reduction.size.applyAsInt(smallest);
        smallest = reduction.smallest(smallest, meter);
        shrunk |= reduction.size.applyAsInt(smallest) < before;
      }
    } while (shrunk);
    return smallest;
  }

  /** The smallest violation that is found before the meter is exhausted. */
  public T smallest(T violation, BudgetMeter meter) {
    T smallest = violation;
    for (int length = size.applyAsInt(violation); length >= 1; length /= 2) {
      int start = 0;
      while (start < size.applyAsInt(smallest) && meter.exhausted() == null) {
        int end = Math.min(start + length, size.applyAsInt(smallest));
        T smaller = without.apply(smallest, start, end);
        if (smaller == null) {
          start = end;
        } else {
          smallest = smaller;
        }
      }
    }
    return smallest;
  }
}
