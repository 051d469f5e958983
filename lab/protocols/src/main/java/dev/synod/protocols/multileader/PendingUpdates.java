package dev.synod.protocols.multileader;

import dev.synod.time.vector.Dot;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Updates that wait for others on which they depend. If there is no room, an update is dropped and
 * sent again later.
 */
final class PendingUpdates {

  private static final int MOST = 1_000;

  private final Map<Dot, Held> held = new LinkedHashMap<>();

  private record Held(long sinceNanos, Update update) {}

  void hold(long nowNanos, Update update) {
    if (held.size() < MOST) {
      held.putIfAbsent(update.dot(), new Held(nowNanos, update));
    }
  }

  /** Removes and returns an update whose dependencies have arrived; null if there is none. */
  @Nullable Update next(CausalReplica replica) {
    for (Iterator<Held> all = held.values().iterator(); all.hasNext(); ) {
      Update update = all.next().update();
      if (replica.isNext(update)) {
        all.remove();
        return update;
      }
    }
    return null;
  }

  /** Drops updates that have arrived otherwise, and those whose dependencies are lost. */
  void forget(CausalReplica replica, long beforeNanos) {
    held.values()
        .removeIf(one -> one.sinceNanos() < beforeNanos || replica.has(one.update().dot()));
  }

  boolean isEmpty() {
    return held.isEmpty();
  }
}
