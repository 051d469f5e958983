package dev.synod.checker.linearizability;

import dev.synod.checker.specification.Growing;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prunes states of types that only grow: a state is useless if it cannot grow into one that
 * explains the result of a later call.
 *
 * <p>Calls in between may also replace the state. Such a call is harmless if its new state cannot
 * grow into the later result, since it cannot be the last one before that result.
 */
final class LookAhead<S> {

  private static final long MOST_WORK = 4_000_000;
  private static final int NONE = Timeline.NONE;

  private final Timeline timeline;
  private final @Nullable Growing<S> type;

  /** By key and call: the observation that returns first, among this and later calls. */
  private int[][] next = {};

  /** For each observation, the last return of a call that may make it possible after all. */
  private int[] safeAfter = {};

  LookAhead(Specification<S> specification, Timeline timeline) {
    this.timeline = timeline;
    Growing<S> growing = specification instanceof Growing<S> known ? known : null;
    Map<String, Integer> keys = growing == null ? Map.of() : keys(growing);
    this.type = keys.isEmpty() ? null : growing;
    if (type != null) {
      findNext(type, keys);
      findSafe(type);
    }
  }

  /** The keys; none if nothing grows, or if the preparation would take too long. */
  private Map<String, Integer> keys(Growing<S> growing) {
    Map<String, Integer> keys = new LinkedHashMap<>();
    long observations = 0;
    long others = 0;
    boolean any = false;
    for (int call = 0; call < timeline.calls.length; call++) {
      Operation operation = operation(call);
      keys.putIfAbsent(operation.key(), keys.size());
      boolean pure = growing.isPure(operation, timeline.results[call]);
      boolean grows = !pure && growing.grows(operation, timeline.results[call]);
      observations += pure ? 1 : 0;
      others += pure || grows ? 0 : 1;
      any |= grows;
    }
    long work = observations * others + (long) keys.size() * timeline.calls.length;
    return any && work < MOST_WORK ? keys : Map.of();
  }

  private Operation operation(int call) {
    return timeline.calls[call].operation();
  }

  private boolean isObservation(Growing<S> growing, int call) {
    return timeline.results[call] != null
        && growing.isPure(operation(call), timeline.results[call]);
  }

  private void findNext(Growing<S> growing, Map<String, Integer> keys) {
    int count = timeline.calls.length;
    next = new int[keys.size()][count + 1];
    for (int[] each : next) {
      each[count] = NONE;
    }
    for (int call = count - 1; call >= 0; call--) {
      for (int[] each : next) {
        each[call] = each[call + 1];
      }
      int[] own = next[keys.getOrDefault(operation(call).key(), 0)];
      boolean earlier = own[call] == NONE || timeline.rank[call] < timeline.rank[own[call]];
      if (isObservation(growing, call) && earlier) {
        own[call] = call;
      }
    }
  }

  private void findSafe(Growing<S> growing) {
    List<Obstacle<S>> obstacles = new ArrayList<>();
    for (int call = 0; call < timeline.calls.length; call++) {
      Operation operation = operation(call);
      Value result = timeline.results[call];
      if (!growing.isPure(operation, result) && !growing.grows(operation, result)) {
        S after =
            growing.overwrites(operation)
                ? growing.step(growing.initial(), operation, result)
                : null;
        obstacles.add(new Obstacle<>(call, operation.key(), after));
      }
    }
    safeAfter = new int[timeline.calls.length];
    for (int call = 0; call < safeAfter.length; call++) {
      safeAfter[call] =
          isObservation(growing, call) ? safeAfter(growing, call, obstacles) : timeline.returns;
    }
  }

  /**
   * A call that may replace the state.
   *
   * @param after its new state; null if that depends on the old one
   */
  private record Obstacle<S>(int call, String key, @Nullable S after) {}

  private int safeAfter(Growing<S> growing, int observation, List<Obstacle<S>> obstacles) {
    int safe = -1;
    int invoked = timeline.invokedBy(timeline.rank[observation]);
    String key = operation(observation).key();
    for (Obstacle<S> obstacle : obstacles) {
      if (obstacle.call >= invoked) {
        break;
      }
      int rank = timeline.rank[obstacle.call];
      if (rank > safe
          && obstacle.key.equals(key)
          && (obstacle.after == null || mayReturnLater(growing, obstacle.after, observation))) {
        safe = rank;
      }
    }
    return safe;
  }

  private boolean mayReturnLater(Growing<S> growing, S state, int observation) {
    Value result = timeline.results[observation];
    return result == null || growing.mayReturnLater(state, operation(observation), result);
  }

  /** Whether the history has calls that this class can prune by. */
  boolean isOpen() {
    return type != null;
  }

  /** How many observations to ask about: the first on each key among calls not yet invoked. */
  int size() {
    return next.length;
  }

  /**
   * An observation among the calls that were not yet invoked at a return; none if there is none.
   */
  int observation(int atReturn, int index) {
    return next[index][timeline.invokedBy(atReturn)];
  }

  /** Whether the state at this return can only grow until the observation. */
  boolean sees(int atReturn, int observation) {
    return observation != NONE && safeAfter[observation] < atReturn;
  }

  /** Whether a state may grow into one in which the observation is possible. */
  boolean leadsTo(S state, int observation) {
    return type == null || mayReturnLater(type, state, observation);
  }
}
