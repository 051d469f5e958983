package dev.synod.simulator;

import java.util.Arrays;

/**
 * The timers of one node or client, with at most one pending event each.
 *
 * <p>Setting a timer again for later, as each heartbeat does with an election timer, adds no event:
 * when the pending event is due, it moves to the new deadline.
 */
final class TimerSet {

  /** The deadline of a timer that is not set, and the instant where no event is pending. */
  static final long NEVER = Long.MAX_VALUE;

  private long[] deadlines = new long[0];
  private long[] pending = new long[0];
  private int[] versions = new int[0];

  /** Makes room for timers below {@code count}. */
  void reserve(int count) {
    int before = deadlines.length;
    if (count > before) {
      deadlines = Arrays.copyOf(deadlines, count);
      pending = Arrays.copyOf(pending, count);
      versions = Arrays.copyOf(versions, count);
      Arrays.fill(deadlines, before, count, NEVER);
      Arrays.fill(pending, before, count, NEVER);
    }
  }

  int count() {
    return deadlines.length;
  }

  /** A timer's deadline, by the clock of its owner. */
  long deadline(int timer) {
    return deadlines[timer];
  }

  /**
   * Sets a timer.
   *
   * @param deadline by the clock of its owner
   * @param instant the deadline in virtual time
   * @return whether the caller has to add an event at that instant
   */
  boolean set(int timer, long deadline, long instant) {
    deadlines[timer] = deadline;
    if (pending[timer] <= instant) {
      return false;
    }
    pending[timer] = instant;
    versions[timer]++;
    return true;
  }

  /** The version that the added event must carry. */
  int version(int timer) {
    return versions[timer];
  }

  void cancel(int timer) {
    deadlines[timer] = NEVER;
  }

  /** Cancels all timers, and makes their pending events void. */
  void clear() {
    for (int timer = 0; timer < deadlines.length; timer++) {
      deadlines[timer] = NEVER;
      pending[timer] = NEVER;
      versions[timer]++;
    }
  }

  /** Accepts a timer event. Returns false if the event is void or the timer is not set. */
  boolean take(int timer, int version) {
    if (timer >= versions.length || versions[timer] != version) {
      return false;
    }
    pending[timer] = NEVER;
    return deadlines[timer] != NEVER;
  }
}
