package dev.synod.bench.processor;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.Supplier;

/** The processor time of one thread's work, which other load on the machine does not change. */
public final class ProcessorTime {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final double MILLIS_TO_COMPILE = 100;

  private ProcessorTime() {}

  /**
   * The fastest of some rounds, in milliseconds of processor time. Short work is repeated until it
   * is compiled.
   */
  public static double millis(int rounds, Supplier<?> work) {
    double best = Double.MAX_VALUE;
    double all = 0;
    for (int round = 0; round < rounds || all < MILLIS_TO_COMPILE; round++) {
      double millis = once(work);
      all += millis;
      best = Math.min(best, millis);
    }
    return best;
  }

  /** The milliseconds of this thread's processor time that some work takes. */
  public static double once(Supplier<?> work) {
    long started = THREADS.getCurrentThreadCpuTime();
    Object result = work.get();
    long nanos = THREADS.getCurrentThreadCpuTime() - started;
    // The result is used, so that the compiler does not remove the work.
    if (result == null) {
      throw new IllegalStateException("no result");
    }
    return nanos / 1e6;
  }
}
