package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.StackSample;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.work.KeyedRequests;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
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
  private final AtomicBoolean decided = new AtomicBoolean();
  private volatile boolean stuck;
  private volatile boolean stuckOnSocket;

  /** When the request was sent that last extended the lease. */
  volatile long leasedAt;

  long startedAt;
  long interruptedAt;

  /** Whether the attempt has been reported as slow. */
  volatile boolean slow;

  /** Whether the attempt's thread has finished its work. */
  volatile boolean returned;

  volatile AttemptHistory history = AttemptHistory.NONE;
  volatile @Nullable OpenTransaction transaction;

  /** The requests that the handler has sent, or null if it has not started. */
  volatile @Nullable KeyedRequests requests;

  /** The run of the attempt, or null if the handler has not started. */
  volatile @Nullable TaskRun run;

  /** Why the attempt failed, for {@link TestTasks}. */
  volatile @Nullable Throwable failure;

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

  /** A task that has timed out stays leased, so that its failure is not taken for a crash. */
  boolean needsLease() {
    return interruption != Interruption.LEASE_LOST;
  }

  /** Returns true to the first caller: the handler's thread, or the dispatcher that abandons it. */
  boolean tryDecide() {
    return !decided.getAndSet(true);
  }

  StackSample sample() {
    Host.Task started = thread;
    return new StackSample(started == null ? List.of() : started.stackTrace());
  }

  StackSample markStuck() {
    StackSample stack = sample();
    stuckOnSocket = stack.isOnSocket();
    stuck = true;
    return stack;
  }

  boolean isStuck() {
    return stuck;
  }

  boolean isStuckOnSocket() {
    return stuckOnSocket;
  }

  /**
   * Interrupts the handler, or prevents its start, unless it has already been interrupted. Only the
   * dispatcher calls this method.
   */
  void interrupt(Interruption why, long now) {
    if (interruption == Interruption.NONE) {
      interruptedAt = now;
      interruption = why;
      Host.Task started = thread;
      if (started != null) {
        started.interrupt();
      }
    }
  }
}
