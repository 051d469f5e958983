package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.ClaimedTask;
import org.jspecify.annotations.Nullable;

/** A task that this process has claimed. {@link HeldTasks} guards its changes. */
final class HeldTask {
  /** Why the handler was interrupted. */
  enum Interruption {
    NONE,
    TIMEOUT,
    SHUTDOWN,
    LEASE_LOST
  }

  private final ClaimedTask task;
  private volatile Interruption interruption = Interruption.NONE;

  /** When the request was sent that last extended the lease. */
  volatile long leasedAt;

  long startedAt;

  /** The handler's thread, or null if the task has not started. */
  volatile Host.@Nullable Task thread;

  HeldTask(ClaimedTask task, long leasedAt) {
    this.task = task;
    this.leasedAt = leasedAt;
  }

  ClaimedTask task() {
    return task;
  }

  Interruption interruption() {
    return interruption;
  }

  /**
   * Interrupts the handler, or prevents its start, unless it has already been interrupted. Only the
   * dispatcher calls this method.
   */
  void interrupt(Interruption why) {
    if (interruption == Interruption.NONE) {
      interruption = why;
      Host.Task started = thread;
      if (started != null) {
        started.interrupt();
      }
    }
  }
}
