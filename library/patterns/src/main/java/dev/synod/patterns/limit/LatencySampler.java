package dev.synod.patterns.limit;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Collects the latencies of calls, and adapts the limit when there are enough. A thread skips its
 * measurement while another one writes, since single measurements do not matter.
 */
final class LatencySampler {

  private static final long WINDOW_NANOS = 100_000_000;
  private static final long LONGEST_WINDOW_NANOS = 1_000_000_000;
  private static final int ENOUGH = 50;
  private static final int FEWEST = 10;

  /** The target number of measured calls per window. With more calls, only a sample is measured. */
  private static final int MANY = 1_024;

  private static final int GREATEST_SHARE = 1 << 12;

  private final ReentrantLock lock = new ReentrantLock();
  private final LimitAlgorithm algorithm;
  private final Permits permits;
  private boolean begun;
  private long windowStart;
  private double latencySum;
  private long inUseSum;
  private int count;
  private int dropped;

  private volatile long latencyNanos;
  private volatile int oneIn = 1;

  LatencySampler(LimitAlgorithm algorithm, Permits permits) {
    this.algorithm = algorithm;
    this.permits = permits;
  }

  /** The mean latency of the last window; 0 before the first has ended. */
  long latencyNanos() {
    return latencyNanos;
  }

  /** The sampling interval in calls: a power of two. */
  int oneIn() {
    return oneIn;
  }

  /** Records the end of a call. */
  void add(long startNanos, long endNanos, boolean wasDropped) {
    if (!lock.tryLock()) {
      return;
    }
    try {
      if (!begun) {
        begun = true;
        windowStart = startNanos;
      }
      long elapsed = endNanos - windowStart;
      if (elapsed < 0) {
        return; // the call ended before this window began
      }
      dropped += wasDropped ? 1 : 0;
      latencySum += Math.max(1, endNanos - startNanos);
      inUseSum += permits.inUse();
      count++;
      boolean complete =
          elapsed >= WINDOW_NANOS && count >= (elapsed >= LONGEST_WINDOW_NANOS ? FEWEST : ENOUGH);
      if (complete) {
        adjust(endNanos, elapsed);
      }
    } finally {
      lock.unlock();
    }
  }

  private void adjust(long now, long elapsed) {
    double latency = latencySum / count;
    double next =
        algorithm.next(
            new LimitAlgorithm.Window(
                latency,
                (double) inUseSum / count,
                (double) count * oneIn / elapsed,
                (double) dropped / count));
    permits.resize((int) next);
    latencyNanos = (long) latency;
    if (count > MANY && oneIn < GREATEST_SHARE) {
      oneIn *= 2;
    } else if (count < MANY / 4 && oneIn > 1) {
      oneIn /= 2;
    }
    windowStart = now + latencyNanos;
    latencySum = 0;
    inUseSum = 0;
    count = 0;
    dropped = 0;
  }
}
