package dev.synod.testing.stage;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the setup that all modules share out of the budget. */
public final class SharedSetup {

  private static final AtomicLong SHARED_BYTES = new AtomicLong();

  private SharedSetup() {}

  /**
   * Runs setup that all modules share, such as unpacking a server. No test pays for its allocation,
   * because which module needs it first differs between runs.
   */
  public static void run(Runnable setup) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    setup.run();
    SHARED_BYTES.addAndGet(threads.getCurrentThreadAllocatedBytes() - before);
  }

  static long allocatedBytes() {
    return SHARED_BYTES.get();
  }
}
