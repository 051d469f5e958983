package dev.synod.patterns.call;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The 95th percentile of the recent latencies of a service, with an error of up to an eighth.
 * Lock-free; concurrent calls may lose a count.
 */
final class Latencies {

  /** The minimum number of measurements for an estimate. */
  static final int LEAST = 100;

  /** At this number of measurements all counts are halved, so that old ones decay. */
  private static final int MOST = 2_000;

  private static final int EACH = 20;
  private static final int PARTS_LOG = 3;
  private static final int PARTS = 1 << PARTS_LOG;

  private final AtomicIntegerArray counts = new AtomicIntegerArray(Long.SIZE * PARTS);
  private final AtomicInteger total = new AtomicInteger();
  private volatile long p95 = Long.MAX_VALUE;

  /** Records a latency. */
  void add(long nanos) {
    counts.incrementAndGet(bucket(Math.max(PARTS, nanos)));
    int measured = total.incrementAndGet();
    if (measured >= LEAST && measured % EACH == 0) {
      p95 = compute(measured);
    }
    if (measured == MOST) {
      decay();
    }
  }

  /** In nanoseconds; the maximum value while there are too few measurements. */
  long p95() {
    return p95;
  }

  private static int bucket(long nanos) {
    int log = Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos);
    return log * PARTS + (int) (nanos >>> (log - PARTS_LOG)) - PARTS;
  }

  private static long end(int bucket) {
    return (PARTS + bucket % PARTS + 1L) << (bucket / PARTS - PARTS_LOG);
  }

  private long compute(int measured) {
    int above = measured / 20;
    int bucket = counts.length();
    for (int seen = 0; seen <= above && bucket > PARTS * PARTS_LOG; ) {
      seen += counts.get(--bucket);
    }
    return end(bucket);
  }

  private void decay() {
    int left = 0;
    for (int bucket = 0; bucket < counts.length(); bucket++) {
      left += counts.updateAndGet(bucket, count -> count / 2);
    }
    total.set(left);
  }
}
