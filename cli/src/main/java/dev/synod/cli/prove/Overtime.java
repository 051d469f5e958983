package dev.synod.cli.prove;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Ends a campaign of a protocol whose runs might never end.
 *
 * <p>If the runs in progress were simply dropped at the time limit, an endless run would go
 * unnoticed, and the seeds before it would be reported as a pass. The oldest run in progress
 * therefore gets a few more seconds. If it does not finish in them, and has taken far longer than
 * any earlier seed, it is reported.
 */
final class Overtime {

  static final Duration GRACE = Duration.ofSeconds(3);

  private static final int SUSPICIOUS_FACTOR = 10;

  private final RunLength length;
  private final LongSupplier clock;
  private volatile long lastResultNanos;
  private volatile long longestGapNanos;
  private volatile boolean finishedLate;

  Overtime(RunLength length, LongSupplier clock) {
    this.length = length;
    this.clock = clock;
    lastResultNanos = clock.getAsLong();
  }

  /** Notes that the oldest run in progress has finished. */
  void ran() {
    long now = clock.getAsLong();
    longestGapNanos = Math.max(longestGapNanos, now - lastResultNanos);
    lastResultNanos = now;
    finishedLate = length.isExceededBy(Duration.ZERO);
  }

  boolean isOver() {
    return finishedLate || isUsedUp();
  }

  boolean isUsedUp() {
    return length.isExceededBy(GRACE);
  }

  /** Whether the campaign ended because of a run that appears to be endless. */
  boolean isStalled() {
    return !finishedLate
        && isUsedUp()
        && clock.getAsLong() - lastResultNanos > SUSPICIOUS_FACTOR * longestGapNanos;
  }
}
