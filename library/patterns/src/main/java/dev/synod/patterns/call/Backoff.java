package dev.synod.patterns.call;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Waits between attempts, drawn at random so that clients which failed together do not come back
 * together. Source: Brooker, "Exponential Backoff and Jitter", AWS Architecture Blog, 2015.
 *
 * @param jitter how waits are drawn
 * @param firstNanos the longest first wait
 * @param mostNanos the upper bound of all waits
 * @param state of a SplitMix64 generator
 */
record Backoff(Jitter jitter, long firstNanos, long mostNanos, AtomicLong state) {

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;
  private static final int MOST_DOUBLINGS = 30;

  /**
   * The wait before the next attempt.
   *
   * @param failures how many attempts have failed, 1 or more
   * @param last the previous wait; 0 before the first
   */
  long waitNanos(int failures, long last) {
    if (firstNanos == 0) {
      return 0;
    }
    return switch (jitter) {
      case FULL -> below(Math.min(mostNanos, longest(failures)) + 1);
      case DECORRELATED -> {
        long before = Math.max(firstNanos, last);
        yield Math.min(mostNanos, firstNanos + below(3 * before - firstNanos + 1));
      }
    };
  }

  /** The total time of attempts that all time out, with the longest waits. */
  long longestNanos(int attempts, long timeoutNanos) {
    long sum = attempts * timeoutNanos;
    for (int failures = 1; failures < attempts; failures++) {
      sum += jitter == Jitter.FULL ? Math.min(mostNanos, longest(failures)) : mostNanos;
    }
    return sum;
  }

  private long longest(int failures) {
    int doublings = Math.min(failures - 1, MOST_DOUBLINGS);
    return firstNanos > mostNanos >> doublings ? mostNanos : firstNanos << doublings;
  }

  /** A uniformly distributed number from 0 to below a positive bound. */
  long below(long bound) {
    return Math.unsignedMultiplyHigh(next(), bound);
  }

  /** A uniformly distributed number from 0 to below 1. */
  double chance() {
    return (next() >>> 11) * 0x1.0p-53;
  }

  private long next() {
    long mixed = state.addAndGet(GOLDEN);
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
