package dev.synod.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * A bulkhead for routes that respond late or not at all. Only their sends wait for the delivery
 * timeout, and they get at most three quarters of the relay's threads. Times are values of {@link
 * System#nanoTime}.
 */
final class Routes {
  private static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long MIN_TURN_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long MAX_TURN_NANOS = Duration.ofSeconds(15).toNanos();
  private static final long FORGET_NANOS = Duration.ofMinutes(5).toNanos();

  /** How a record is sent. */
  enum Lane {
    /** The route responds promptly. An overdue send is withdrawn. */
    NORMAL,
    /** The route is stalled. It gets one record at a time, each with its own producer. */
    PROBE,
    /** The route responds, but its last response was late. */
    SLOW
  }

  /** What a send has shown about its route. An error from the broker is a response too. */
  enum Response {
    PROMPT,
    LATE,
    NONE,
    UNKNOWN
  }

  private static final class Suspect {
    final long since;
    long probeAt;
    boolean stalled;
    boolean probing;

    Suspect(long now) {
      since = now;
      probeAt = now;
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Route, Suspect> suspects = new HashMap<>();
  private int freeProbes;
  private int freeSlowSends;

  Routes(int concurrency) {
    freeProbes = Math.clamp(concurrency / 4, 1, 32);
    freeSlowSends = Math.max(1, concurrency / 2);
  }

  /** Returns the lane that {@link #enter} would return. */
  Optional<Lane> lane(Route route, long now) {
    return locked(() -> {
      Suspect suspect = suspects.get(route);
      if (suspect == null) {
        return Optional.of(Lane.NORMAL);
      }
      if (!suspect.stalled) {
        return freeSlowSends > 0 ? Optional.of(Lane.SLOW) : Optional.empty();
      }
      boolean due = !suspect.probing && now - suspect.probeAt >= 0;
      return due && freeProbes > 0 ? Optional.of(Lane.PROBE) : Optional.empty();
    });
  }

  /** Admits a send, after which the caller must call {@link #leave}, or returns empty. */
  Optional<Lane> enter(Route route, long now) {
    return locked(() -> {
      Optional<Lane> lane = lane(route, now);
      lane.ifPresent(taken -> occupy(route, taken, 1, now));
      return lane;
    });
  }

  void leave(Route route, Lane lane, Response response, long now) {
    locked(() -> {
      occupy(route, lane, -1, now);
      if (response == Response.NONE) {
        suspects.values().removeIf(old -> !old.probing && now - old.probeAt >= FORGET_NANOS);
        suspects.computeIfAbsent(route, first -> new Suspect(now)).stalled = true;
      } else if (response == Response.PROMPT && lane != Lane.NORMAL) {
        suspects.remove(route);
      } else if (response == Response.LATE) {
        suspects.computeIfAbsent(route, first -> new Suspect(now)).stalled = false;
      }
      return true;
    });
  }

  private void occupy(Route route, Lane lane, int change, long now) {
    freeProbes -= lane == Lane.PROBE ? change : 0;
    freeSlowSends -= lane == Lane.SLOW ? change : 0;
    Suspect suspect = suspects.get(route);
    if (lane != Lane.NORMAL && suspect != null) {
      suspect.probing = lane == Lane.PROBE ? change > 0 : suspect.probing;
      suspect.probeAt = now + PROBE_INTERVAL_NANOS;
    }
  }

  /**
   * Returns whether a probe must make room, because another route could not be probed. Turns become
   * longer, so that a route that is merely slow succeeds in the end.
   */
  boolean isTurnOver(Route route, long waitedNanos, long now) {
    return locked(() -> {
      Suspect suspect = suspects.get(route);
      long stalled = suspect != null ? now - suspect.since : 0;
      return freeProbes == 0
          && waitedNanos >= Math.clamp(stalled / 4, MIN_TURN_NANOS, MAX_TURN_NANOS);
    });
  }

  private <R> R locked(Supplier<R> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
