package dev.synod.checker.linearizability;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.budget.Reduction;
import dev.synod.core.history.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Removes groups of calls as long as the rest is not linearizable. */
final class GroupReduction {

  private GroupReduction() {}

  private record Grouped<T>(T found, List<List<Call>> groups) {}

  /**
   * The smallest rest that is not linearizable.
   *
   * @param calls returns the calls of a result
   * @param groups the groups of given calls
   * @param retry checks the remaining calls; returns null if they may be linearizable
   */
  static <T> T smallest(
      T found,
      Function<T, List<Call>> calls,
      Function<List<Call>, List<List<Call>>> groups,
      Function<List<Call>, @Nullable T> retry,
      BudgetMeter meter) {
    Reduction.Without<Grouped<T>> without =
        (from, start, end) -> {
          T smaller =
              retry.apply(without(from.groups.subList(start, end), calls.apply(from.found)));
          return smaller == null
              ? null
              : new Grouped<>(smaller, groups.apply(calls.apply(smaller)));
        };
    return new Reduction<Grouped<T>>(each -> each.groups.size(), without)
        .smallest(new Grouped<>(found, groups.apply(calls.apply(found))), meter)
        .found;
  }

  private static List<Call> without(List<List<Call>> left, List<Call> calls) {
    Set<Call> dropped = Collections.newSetFromMap(new IdentityHashMap<>());
    left.forEach(dropped::addAll);
    List<Call> rest = new ArrayList<>(calls.size());
    for (Call call : calls) {
      if (!dropped.contains(call)) {
        rest.add(call);
      }
    }
    return rest;
  }
}
