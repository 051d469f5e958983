package dev.synod.patterns.work;

import dev.synod.patterns.host.Host;

/**
 * An instant on the monotonic clock of a host. The clock is part of the value because nested
 * features can have different clocks, as in a test that advances the time of its tasks.
 *
 * @param instant a value of {@link Host#nanoTime}, less than 2<sup>62</sup> ns ahead
 */
public record Deadline(Host clock, long instant) {

  /** Returns the nanoseconds until the deadline, or zero if it has passed. */
  public long nanosLeft() {
    return Math.max(0, instant - clock.nanoTime());
  }
}
