package dev.synod.protocols.multileader;

import dev.synod.core.history.Value;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The current values of a key, each with the update that added it. A value whose update is in the
 * past, but not here, was removed: there are no tombstones.
 *
 * @param values by their updates
 */
record DottedValues(List<Tagged> values, VectorClock past) {

  /** No values. */
  static final DottedValues NONE = new DottedValues(List.of(), VectorClock.empty());

  private static final Comparator<Tagged> BY_UPDATE =
      Comparator.comparingLong((Tagged one) -> one.dot().node())
          .thenComparingLong(one -> one.dot().counter());

  DottedValues {
    values = List.copyOf(values);
  }

  /** A value and the update that added it. */
  record Tagged(Dot dot, Value value) {}

  /** Applies one more update. Its past is included here. */
  DottedValues after(Update update) {
    Change.Replace change = (Change.Replace) update.change();
    List<Tagged> after = new ArrayList<>(values.size() + 1);
    for (Tagged one : values) {
      if (!change.seen().contains(one.dot())) {
        after.add(one);
      }
    }
    if (change.value() != null) {
      after.add(new Tagged(update.dot(), change.value()));
    }
    return of(after, past.merge(update.clock()));
  }

  /** The values that both have, and those of one that the other has never seen. */
  DottedValues join(DottedValues other) {
    return switch (past.compare(other.past)) {
      case EQUAL, AFTER -> this;
      case BEFORE -> other;
      case CONCURRENT -> {
        Set<Tagged> theirs = new HashSet<>(other.values);
        List<Tagged> joined = new ArrayList<>(values);
        joined.removeIf(one -> other.past.contains(one.dot()) && !theirs.contains(one));
        for (Tagged one : other.values) {
          if (!past.contains(one.dot())) {
            joined.add(one);
          }
        }
        yield of(joined, past.merge(other.past));
      }
    };
  }

  private static DottedValues of(List<Tagged> values, VectorClock past) {
    values.sort(BY_UPDATE);
    return new DottedValues(values, past);
  }

  /** The updates that added these values. */
  List<Dot> dots() {
    return values.stream().map(Tagged::dot).toList();
  }

  /** The updates that added a value. */
  List<Dot> dotsOf(Value value) {
    return values.stream().filter(one -> one.value().equals(value)).map(Tagged::dot).toList();
  }

  /** The values without duplicates. */
  List<Value> distinct() {
    return values.stream().map(Tagged::value).distinct().toList();
  }
}
