package dev.synod.checker.convergence;

import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The updates of unknown outcome of a set or a counter, which may still take effect. */
final class Contents {

  private static final int MOST_DIFFERENCES = 10_000;

  private final List<Value> awaited = new ArrayList<>();

  /** Notes a value that may still be added or removed. */
  void awaits(Value value) {
    awaited.add(value);
  }

  /** Whether two reads differ only in these values and in the order of elements. */
  boolean mayBecomeEqual(Value one, Value other) {
    boolean counted = one instanceof Value.Int || other instanceof Value.Int;
    return counted ? isAwaited(number(one) - number(other)) : settled(one).equals(settled(other));
  }

  private static long number(Value count) {
    return count instanceof Value.Int(long number) ? number : 0;
  }

  /** Whether pending updates of unknown outcome can explain this difference between two reads. */
  private boolean isAwaited(long difference) {
    Set<Long> differences = new HashSet<>(Set.of(0L));
    for (Value value : awaited) {
      for (long each : List.copyOf(differences)) {
        differences.add(each + number(value));
        differences.add(each - number(value));
      }
      if (differences.size() > MOST_DIFFERENCES) {
        return true;
      }
    }
    return differences.contains(difference);
  }

  private Set<Value> settled(Value read) {
    Set<Value> settled =
        new HashSet<>(
            switch (read) {
              case Value.Nil nil -> List.of();
              case Value.Sequence(List<Value> elements) -> elements;
              case Value.Bool other -> List.of(other);
              case Value.Int other -> List.of(other);
              case Value.Text other -> List.of(other);
            });
    awaited.forEach(settled::remove);
    return settled;
  }
}
