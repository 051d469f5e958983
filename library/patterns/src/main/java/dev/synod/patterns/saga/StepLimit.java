package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/** Interrupts a step that takes too long. */
final class StepLimit {

  private static final long PAUSE_NANOS = 100_000;

  private final Host host;
  private final Deadline deadline;
  private final Host.Task thread;
  private final StuckSteps.Call call;
  private final Runnable onExpiry;
  private Runnable cancel = () -> {};
  private final ReentrantLock lock = new ReentrantLock();
  private boolean running = true;
  private boolean expired;

  private StepLimit(Host host, Deadline deadline, StuckSteps.Call call, Runnable onExpiry) {
    this.host = host;
    this.deadline = deadline;
    this.thread = host.current();
    this.call = call;
    this.onExpiry = onExpiry;
  }

  /**
   * Begins a step in the calling thread.
   *
   * @param onExpiry called if the step takes too long, in another thread
   */
  static StepLimit begin(
      Host host, String step, Duration limit, StuckSteps.Call call, Runnable onExpiry) {
    Deadline deadline = new Deadline(host, host.nanoTime() + limit.toNanos());
    StepLimit begun = new StepLimit(host, deadline, call, onExpiry);
    begun.cancel = host.startAt("limit " + step, deadline.instant(), begun::expire);
    return begun;
  }

  Deadline deadline() {
    return deadline;
  }

  private void expire() {
    lock.lock();
    try {
      if (!running) {
        return;
      }
      expired = true;
      thread.interrupt();
    } finally {
      lock.unlock();
    }
    onExpiry.run();
    call.timedOut(thread);
  }

  /**
   * Ends the step in its thread. Returns whether it took too long; the thread is not interrupted.
   */
  boolean end() {
    boolean inTime;
    while (!lock.tryLock()) {
      awaitInterrupt();
    }
    try {
      running = false;
      inTime = !expired;
    } finally {
      lock.unlock();
    }
    call.end();
    if (inTime) {
      cancel.run();
      return false;
    }
    try {
      host.throwIfInterrupted();
    } catch (InterruptedException ours) {
      // Clears the interrupt, which the step has not consumed.
    }
    return true;
  }

  /** The timer holds the lock while it interrupts. A simulation sees only waits for a signal. */
  private void awaitInterrupt() {
    try {
      host.signal().awaitUntil(host.nanoTime() + PAUSE_NANOS);
    } catch (InterruptedException ours) {
      // The step has expired, so its interrupt would be cleared anyway.
    }
  }
}
