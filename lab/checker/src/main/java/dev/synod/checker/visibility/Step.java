package dev.synod.checker.visibility;

import dev.synod.core.history.Call;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a call to elements, and the elements in its answer. Elements and objects are
 * numbers.
 *
 * @param added the element that it added, or {@link #NONE}
 * @param removed the element that it removed if it was there, or {@link #NONE}
 * @param object the set or counter all of whose elements it showed, or {@link #NONE}
 * @param shown the elements that it found, each once
 * @param missing an element that it did not find, or {@link #NONE}
 * @param flaw the reason why the answer is impossible; null if it is possible
 */
// An array for speed; it is neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
record Step(
    Call call,
    int added,
    int removed,
    int object,
    int[] shown,
    int missing,
    @Nullable String flaw) {

  /** In place of an element or an object. */
  static final int NONE = -1;

  static final int[] NOTHING = {};

  /** The most values of a set that a message lists. */
  private static final int MOST_VALUES = 12;

  /** An update whose answer shows no elements. */
  static Step update(Call call, int added, int removed) {
    return new Step(call, added, removed, NONE, NOTHING, NONE, null);
  }

  /** An answer that no state explains. */
  static Step impossible(Call call, String flaw) {
    return new Step(call, NONE, NONE, NONE, NOTHING, NONE, flaw);
  }

  /** The call in words; of a large set only the size. */
  String words() {
    return call.outcome() instanceof Outcome.Ok(Value.Sequence(List<Value> values))
            && values.size() > MOST_VALUES
        ? "process %d %s → %d values".formatted(call.process(), call.operation(), values.size())
        : call.toString();
  }

  /** Whether its answer shows elements. */
  boolean answers() {
    return object != NONE || shown.length > 0 || missing != NONE || flaw != null;
  }

  /** Whether it adds or removes an element. */
  boolean updates() {
    return added != NONE || removed != NONE;
  }

  /**
   * This step without some elements.
   *
   * @param numbers the new number of each element, or {@link #NONE} if it is left out
   */
  Step renumbered(int[] numbers) {
    int[] left = new int[shown.length];
    int count = 0;
    for (int element : shown) {
      if (numbers[element] != NONE) {
        left[count++] = numbers[element];
      }
    }
    return new Step(
        call,
        added == NONE ? NONE : numbers[added],
        removed == NONE ? NONE : numbers[removed],
        object,
        count == left.length ? left : Arrays.copyOf(left, count),
        missing == NONE ? NONE : numbers[missing],
        flaw);
  }
}
