package dev.synod.junit.jvm;

import java.time.Duration;

/**
 * Tells a thread that sleeps within a task, as between two retries, from one that is idle. A task
 * that keeps sleeping is taken to be a polling loop, which is idle too.
 */
final class CurrentTask {

  private static final long LONGEST_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int MOST_TIMEOUTS = 30;

  private final boolean threadIsTask;
  private int depth;
  private boolean pooled;
  private boolean abandoned;
  private long timeoutNanos;
  private long sleptNanos;
  private int timeouts;

  /** A daemon thread or a timer serves others. Any other thread exists for one piece of work. */
  CurrentTask(Thread thread) {
    threadIsTask =
        thread.isVirtual()
            || !(thread.isDaemon() || thread.getClass().getName().equals("java.util.TimerThread"));
  }

  /** A worker of a {@code ThreadPoolExecutor} begins a task, or waits for one. */
  void setPooled(boolean working) {
    pooled = true;
    depth = 0;
    if (working) {
      nest(1);
    }
  }

  /** A task of a {@code ForkJoinPool} begins (1) or ends (-1). Any thread can run one. */
  void nest(int change) {
    if (depth == 0 && (pooled || !threadIsTask)) {
      sleptNanos = 0;
      timeouts = 0;
    }
    depth += change;
  }

  void beginWait(long nanos) {
    timeoutNanos = nanos;
  }

  void timeOut() {
    sleptNanos += timeoutNanos;
    timeouts++;
  }

  /** Returns whether the current wait is part of a task, and ends by itself before long. */
  boolean continuesSoon() {
    return (depth > 0 || (threadIsTask && !pooled))
        && timeouts < MOST_TIMEOUTS
        && timeoutNanos <= LONGEST_NANOS - sleptNanos;
  }

  void abandon() {
    abandoned = true;
  }

  boolean isAbandoned() {
    return abandoned;
  }
}
