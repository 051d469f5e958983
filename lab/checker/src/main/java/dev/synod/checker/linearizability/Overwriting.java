package dev.synod.checker.linearizability;

import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that replace the state whatever it was, such as writes, and those that are equal. No
 * call sees a state that is replaced at once. So other open calls of this kind may have taken
 * effect just before such a call; the order puts them there unless they took effect elsewhere.
 */
final class Overwriting {

  /** The kind of a call to which no other is equal. */
  static final int SINGLE = 0;

  private final Timeline timeline;
  private final boolean[] overwrites;
  private final int[] kinds;

  private record Kind(Operation operation, @Nullable Value result) {}

  Overwriting(Timeline timeline, Specification<?> specification) {
    this.timeline = timeline;
    int count = timeline.calls.length;
    overwrites = new boolean[count];
    kinds = new int[count];
    Map<Kind, Integer> known = new HashMap<>();

    for (int call = 0; call < count; call++) {
      Operation operation = timeline.calls[call].operation();
      Value result = timeline.results[call];
      if (timeline.rank[call] < timeline.returns && !specification.isPure(operation, result)) {
        overwrites[call] = specification.ignoresState(operation, result);
        kinds[call] = known.computeIfAbsent(new Kind(operation, result), kind -> known.size() + 1);
      }
    }
    for (int call = 0; call < count; call++) {
      if (timeline.after[call] != Timeline.NONE) {
        bind(call);
        bind(timeline.after[call]);
      }
    }
  }

  /** Calls of one process that touch keep their order, so they are neither free nor exchanged. */
  private void bind(int call) {
    kinds[call] = SINGLE;
    overwrites[call] = false;
  }

  /** Whether there is any. */
  boolean any() {
    return IntStream.range(0, overwrites.length).anyMatch(this::is);
  }

  /** Whether a call replaces the state, returns, and may be moved. */
  boolean is(int call) {
    return overwrites[call];
  }

  /** A number that equal calls share, {@link #SINGLE} for others. */
  int kind(int call) {
    return kinds[call];
  }

  /**
   * The order of all calls.
   *
   * @param effects the calls that took effect, in order
   * @param at the return that each of them came before
   */
  List<Call> order(int[] effects, int[] at, int size) {
    boolean[] tookEffect = new boolean[timeline.calls.length];
    for (int i = 0; i < size; i++) {
      tookEffect[effects[i]] = true;
    }
    boolean[] placed = new boolean[tookEffect.length];
    List<Call> order = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      int effect = effects[i];
      for (int k = timeline.from[at[i]]; overwrites[effect] && k < timeline.pureFrom[at[i]]; k++) {
        int call = timeline.open[k];
        if (overwrites[call] && !tookEffect[call] && !placed[call]) {
          placed[call] = true;
          order.add(timeline.calls[call]);
        }
      }
      placed[effect] = true;
      order.add(timeline.calls[effect]);
    }
    return order;
  }
}
