package dev.synod.patterns.task;

import static dev.synod.patterns.host.Deadlines.earliest;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.StackSample;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.HeldTask.Interruption;
import dev.synod.patterns.task.TaskProblem.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Deals with the handlers of one queue that do not return.
 *
 * <p>A handler is interrupted at its timeout. If it is still running after a short grace period, it
 * is <i>stuck</i>: it is logged, and its slot goes to another task. Its attempt is <i>abandoned</i>
 * one lease after the interrupt, because until then a late success is better than a second attempt
 * beside the first. A transaction is aborted at once, because other tasks may wait for its locks.
 */
final class Watchdog {
  /** Further stuck handlers keep their slots, which bounds the threads of a queue. */
  private static final int MAX_STUCK = 64;

  /** The second attempt shows whether the first one hung by chance. */
  private static final int MAX_STUCK_PER_TASK = 2;

  /** Shorter than the time for which a shutdown lingers, so that it can return the task. */
  private static final long GRACE_NANOS = Duration.ofMillis(1_500).toNanos();

  private static final long SLOW_NANOS = Duration.ofMinutes(1).toNanos();

  private final Delivery<?> delivery;
  private final QueueProblems problems;
  private final TaskOptions options;
  private final Host host;
  private boolean stopping;

  Watchdog(Delivery<?> delivery) {
    this.delivery = delivery;
    this.problems = delivery.problems();
    this.options = delivery.options();
    this.host = delivery.runtime().host();
  }

  /** Abandons stuck attempts without waiting from now on. */
  void stopWaiting() {
    stopping = true;
  }

  /** Returns when {@link #check} is next due for a running attempt. */
  long nextCheck(HeldTask held) {
    if (held.interruption() == Interruption.NONE) {
      long timeout = held.startedAt + options.timeout().toNanos();
      return held.slow ? timeout : earliest(timeout, held.startedAt + SLOW_NANOS);
    }
    if (!held.isStuck()) {
      return held.interruptedAt + GRACE_NANOS;
    }
    boolean waits = !stopping && held.transaction == null;
    return held.interruptedAt + (waits ? options.lease().toNanos() : 0);
  }

  /** Takes the step that is due, and returns whether the attempt must be abandoned. */
  boolean check(HeldTask held, long now) {
    if (held.isStuck()) {
      return true;
    } else if (held.interruption() != Interruption.NONE) {
      markStuck(held);
    } else if (now - held.startedAt >= options.timeout().toNanos()) {
      held.interrupt(Interruption.TIMEOUT, now);
    } else {
      markSlow(held);
    }
    return false;
  }

  private void markSlow(HeldTask held) {
    held.slow = true;
    StackSample stack = held.sample();
    String what = "still running after a minute";
    problems.running(held, Kind.SLOW, stack.locate(what));
    String message =
        "The handler of %s is %s. It keeps one of %d slots until its timeout of %s"
            .formatted(delivery.name(held), what, options.concurrency(), options.timeout());
    if (problems.isBlocked()) {
      String blocked =
          ". Slow handlers hold all slots, so this process starts no other task of the queue";
      problems.remind(Kind.BLOCKING, message + blocked, stack.asTimeout(what));
    } else {
      problems.remind(Kind.SLOW, message, stack.asTimeout(what));
    }
  }

  private void markStuck(HeldTask held) {
    StackSample stack = held.markStuck();
    problems.running(held, Kind.STUCK, stack.locate(cause(held)));
    String slot =
        slots() == options.concurrency()
            ? "Its slot goes to other tasks"
            : "It keeps its slot, because more than "
                + MAX_STUCK
                + " are stuck; restart the process";
    host.report(
        "The handler of %s is stuck. %s".formatted(delivery.name(held), slot),
        stack.asTimeout(cause(held)));
    OpenTransaction transaction = held.transaction;
    if (transaction != null) {
      aside("abort task", () -> transaction.abort(delivery.name(held)));
    } else if (held.interruption() == Interruption.TIMEOUT) {
      aside("annotate task", () -> explain(held, stack.locate(cause(held))));
    }
  }

  /** Keeps a call to the database from delaying the renewals, if a thread is available. */
  private void aside(String name, Runnable call) {
    try {
      host.startWatch(name, call);
    } catch (OutOfMemoryError noThread) {
      call.run();
    }
  }

  /** Shows the cause to operators while the attempt is still waited for. */
  private void explain(HeldTask held, String reason) {
    try {
      delivery.annotate(held, held.history.note(reason));
    } catch (StoreException unavailable) {
      // The settlement stores the same reason.
    }
  }

  private String cause(HeldTask held) {
    return switch (held.interruption()) {
      case NONE, TIMEOUT -> "timed out after " + options.timeout() + " and ignored the interrupt";
      case SHUTDOWN -> "ignored the interrupt of a shutdown";
      case LEASE_LOST -> "lost its lease and ignored the interrupt";
    };
  }

  /** Returns how many handlers can run beside the stuck ones. */
  int slots() {
    return Math.max(0, options.concurrency() - Math.max(0, problems.stuck().size() - MAX_STUCK));
  }

  /** Returns the settlement of an abandoned attempt. */
  Optional<Settlement> abandon(HeldTask held) {
    if (held.interruption() == Interruption.LEASE_LOST) {
      return delivery.lost(held);
    }
    // The process is about to exit, which is no crash. The delay gives it the time to do so.
    return Optional.of(
        stopping
            ? delivery.interruptedByShutdown(held, options.lease())
            : delivery.failed(held, held.sample().asTimeout(cause(held))));
  }

  /** Fails an attempt that would probably leave one more thread of its task behind. */
  Optional<Settlement> objection(HeldTask held) {
    if (problems.stuck().isEmpty()) {
      return Optional.empty();
    }
    long sequence = held.task().lease().sequence();
    List<HeldTask> earlier =
        problems.stuck().stream().filter(old -> old.task().lease().sequence() == sequence).toList();
    if (earlier.size() < MAX_STUCK_PER_TASK) {
      return Optional.empty();
    }
    String what = "not started, because earlier attempts are still stuck in this process";
    return Optional.of(delivery.failed(held, earlier.getLast().sample().asTimeout(what)));
  }
}
