package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskProblem.Kind;
import dev.synod.patterns.work.Mutex;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeoutException;

/**
 * Decides whether a task can run, given how its earlier attempts ended.
 *
 * <p>A crash leaves all tasks of its process unfinished, and does not show which of them caused it,
 * if any. They are therefore retried after random delays. A task that is left unfinished again is a
 * suspect, and runs in {@link Isolation}. Only crashes in isolation count toward the limit.
 */
final class CrashCheck {
  private static final Duration MAX_SCALE = Duration.ofSeconds(30);
  private static final Duration ISOLATED_FOR = Duration.ofMinutes(1);

  /** An older suspect stops waiting for a stable process, because all may be short-lived. */
  private static final Duration OVERDUE = Duration.ofMinutes(10);

  private static final int MAX_REMEMBERED = 10_000;

  private final Delivery<?> delivery;
  private final Isolation isolation;
  private final Host host;
  private final Backoff backoff;
  private final Mutex mutex = new Mutex();

  /** The histories that this process has written, by sequence number. Each saves a query. */
  private final SequencedMap<Long, AttemptHistory> written = new LinkedHashMap<>();

  /**
   * When this process has outlived the retries of the tasks that its predecessor left. A crash
   * before then is probably caused by one of those, or by no task at all.
   */
  private final long stableAt;

  CrashCheck(Delivery<?> delivery, Isolation isolation) {
    this.delivery = delivery;
    this.isolation = isolation;
    this.host = delivery.runtime().host();
    Duration scale = capped(delivery.options().lease());
    Duration poll = capped(delivery.options().pollInterval());
    this.backoff = new Backoff(scale.dividedBy(6), scale.multipliedBy(4));
    this.stableAt = host.nanoTime() + scale.plus(scale.dividedBy(3)).plus(poll).toNanos();
  }

  private static Duration capped(Duration time) {
    return Collections.min(List.of(time, MAX_SCALE));
  }

  /** Reads the task's history, and returns a settlement if its handler must not run now. */
  Optional<Settlement> objection(HeldTask held) {
    if (held.task().attempt() == 1 || recall(held)) {
      return Optional.empty();
    }
    try {
      Optional<StoredTask> stored = stillHeld(held);
      return stored.isPresent() ? check(held, stored.get().note()) : later(held, pause(1));
    } catch (StoreException failure) {
      String message = "Cannot check the earlier attempts of " + delivery.name(held) + "; retrying";
      delivery.problems().remind(Kind.CRASHED, message, failure);
      return later(held, pause(1));
    }
  }

  /** Remembers the history of a task that will be claimed again. */
  void settled(HeldTask held, Settlement settlement) {
    if (settlement instanceof Settlement.Retry) {
      remember(held, held.history.returned(held.task().attempt()));
    } else if (settlement instanceof Settlement.Postponed
        && held.history.attempts() > 0
        && !held.history.isSuspect()) {
      remember(held, held.history);
    }
  }

  private void remember(HeldTask held, AttemptHistory history) {
    if (!history.sent().isPossible()) {
      return; // Another process can send a request in a postponed attempt, which is not counted.
    }
    mutex.locked(() -> {
      written.put(held.task().lease().sequence(), history);
      return written.size() > MAX_REMEMBERED && written.pollFirstEntry() != null;
    });
  }

  private boolean recall(HeldTask held) {
    long sequence = held.task().lease().sequence();
    Optional<AttemptHistory> known =
        mutex
            .locked(() -> Optional.ofNullable(written.remove(sequence)))
            .filter(history -> history.attempts() == held.task().attempt() - 1);
    known.ifPresent(history -> held.history = history);
    return known.isPresent();
  }

  private Optional<StoredTask> stillHeld(HeldTask held) {
    TaskLease lease = held.task().lease();
    return delivery
        .runtime()
        .store()
        .find(delivery.queue(), lease.id())
        .filter(task -> task.state() == TaskState.RUNNING && task.token() == lease.token());
  }

  private Optional<Settlement> check(HeldTask held, String note) {
    int attempt = held.task().attempt();
    Optional<AttemptHistory> stored =
        AttemptHistory.in(note).filter(history -> history.attempts() < attempt);
    AttemptHistory known = stored.orElse(AttemptHistory.failures(attempt - 1));
    AttemptHistory history = known.before(attempt);
    held.history = history;
    if (history.unfinished() > known.unfinished()) {
      return afterCrash(held, history);
    }
    if (history.isSuspect()) {
      return isolate(held, history);
    }
    boolean current = stored.equals(Optional.of(history));
    return current || delivery.annotate(held, history.note(note))
        ? Optional.empty()
        : withoutHistory(held);
  }

  private Optional<Settlement> afterCrash(HeldTask held, AttemptHistory history) {
    TaskLease lease = held.task().lease();
    // An application allows a single attempt because its handler must not be repeated.
    if (delivery.options().attempts() == 1) {
      return Optional.of(delivery.dead(lease, unfinished(history)));
    }
    if (history.crashes() >= delivery.execution().crashLimit()) {
      delivery.problems().forget(lease.id());
      String reason =
          ("%s. The task probably crashes its process: %d consecutive attempts ended this way,"
                  + " %d of them in isolation")
              .formatted(unfinished(history), history.consecutive(), history.crashes());
      return Optional.of(delivery.dead(lease, reason));
    }
    String reason = reason(history);
    if (!delivery.annotate(held, history.note(reason))) {
      return withoutHistory(held);
    }
    String message = "Retrying " + delivery.name(held) + " after a delay: " + reason;
    TimeoutException expiry = new TimeoutException("the lease expired");
    expiry.setStackTrace(new StackTraceElement[0]);
    if (history.isSuspect()) {
      host.report(message, expiry);
    } else {
      delivery.problems().remind(Kind.CRASHED, message, expiry);
    }
    return later(held, pause(history.consecutive()));
  }

  private Optional<Settlement> isolate(HeldTask held, AttemptHistory history) {
    long now = host.nanoTime();
    String reason = reason(history);
    // The times double, so that a task that crashes is eventually isolated in a stable process
    // for as long as it takes to crash.
    long factor = 1L << Math.min(history.consecutive() - 2, 16);
    long until = now + ISOLATED_FOR.toNanos() * factor;
    boolean stable = now - stableAt >= 0;
    boolean overdue = held.task().age().compareTo(OVERDUE.multipliedBy(factor)) > 0;
    Isolation.Suspect suspect =
        new Isolation.Suspect(held, until, () -> delivery.annotate(held, history.note(reason)));
    Optional<List<Isolation.Suspect>> others =
        stable || overdue ? isolation.enter(suspect, now) : Optional.empty();
    if (others.isEmpty()) {
      return later(held, pause(1));
    }
    others.get().forEach(other -> other.share().run());
    delivery.problems().forget(held.task().lease().id());
    boolean crashCounts = stable && others.get().isEmpty();
    return !crashCounts || delivery.annotate(held, history.inIsolation().note(reason))
        ? Optional.empty()
        : later(held, pause(1));
  }

  /** If the store cannot write notes, only the limit on attempts stops a task that crashes. */
  private Optional<Settlement> withoutHistory(HeldTask held) {
    if (stillHeld(held).isEmpty()) {
      return later(held, pause(1));
    }
    held.history = AttemptHistory.failures(held.task().attempt() - 1);
    return held.task().attempt() > delivery.options().attempts()
        ? Optional.of(delivery.dead(held.task().lease(), unfinished(held.history)))
        : Optional.empty();
  }

  private Optional<Settlement> later(HeldTask held, Duration delay) {
    TaskLease lease = held.task().lease();
    if (held.history.isSuspect()) {
      delivery.problems().waiting(Kind.CRASHED, lease.id(), reason(held.history), delay);
    }
    return Optional.of(new Settlement.Postponed(lease, delay));
  }

  private Duration pause(int crashes) {
    return Duration.ofNanos(backoff.pauseNanos(crashes, host::randomLong));
  }

  private static String reason(AttemptHistory history) {
    return unfinished(history)
        + (history.isSuspect()
            ? ". This has happened repeatedly, so the task runs in isolation, preferably on a"
                + " worker that has been up for longer than a lease"
            : "");
  }

  private static String unfinished(AttemptHistory history) {
    return "attempt %d did not finish; its process crashed or lost the lease"
        .formatted(history.attempts());
  }
}
