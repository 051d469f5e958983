package dev.synod.time.dotted;

import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Merges siblings into one value. There is no default, since the right merge depends on the data.
 * The result must not depend on the order of the siblings, or replicas will diverge.
 */
@FunctionalInterface
public interface MergeFunction<V> {

  /**
   * Returns the merged value.
   *
   * @param siblings one or more, pairwise concurrent; not to be changed
   */
  V merge(List<V> siblings);

  /** Merges pairwise, by a function that is associative and commutative, such as a set's union. */
  static <V> MergeFunction<V> folding(BinaryOperator<V> merge) {
    return siblings -> siblings.stream().reduce(merge).orElseThrow();
  }

  /**
   * Keeps the greatest value and <b>loses the others</b>, although its writer had not seen them. If
   * values are ordered by time, the writer with the fastest clock wins.
   *
   * @param order a total order that is consistent with equals; otherwise replicas diverge
   */
  static <V> MergeFunction<V> lastWriterWins(Comparator<? super V> order) {
    return siblings -> siblings.stream().max(order).orElseThrow();
  }
}
