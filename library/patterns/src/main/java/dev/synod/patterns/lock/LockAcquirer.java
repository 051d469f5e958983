package dev.synod.patterns.lock;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.Attempt.Outcome;
import dev.synod.patterns.observation.Activity;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.work.UnitOfWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Acquires locks, and queues the waiters of this process. Only the first of a queue sends requests,
 * so the store has one waiter per process and queue.
 */
final class LockAcquirer {

  private final Leases leases;
  private final Predicate<Lease> release;
  private final WaitQueues queues;
  private final TransactionHolds inTransactions = new TransactionHolds();

  /**
   * Creates an acquirer over leases.
   *
   * @param release releases a granted lease, such as {@link Lease#release}
   */
  LockAcquirer(Leases leases, Predicate<Lease> release) {
    this.leases = leases;
    this.release = release;
    this.queues = new WaitQueues(leases.host());
  }

  /**
   * What a caller wants to acquire.
   *
   * @param resource the name for messages and observers
   * @param queue the queue in which the caller waits
   * @param queues the queues to wake when the lock is released
   * @param keys the keys whose changes trigger another attempt: one key, or a prefix that ends with
   *     a slash
   * @param shared whether several callers may hold it at once; if the queue is empty, a caller then
   *     tries without queueing
   */
  record Request(String resource, String queue, List<String> queues, String keys, boolean shared) {

    /** An exclusive lock on one key. */
    Request(String resource, String key) {
      this(resource, resource, List.of(resource), key, false);
    }
  }

  /**
   * Acquires the lock, or gives up when the wait or the caller's deadline is over. Without a wait
   * it tries once. A transaction keeps the lock until its end, and may acquire it again before. It
   * does not keep shared locks, since they protect no changes.
   */
  Optional<LockHandle> acquire(Request request, Duration wait, Attempt attempt)
      throws InterruptedException {
    Optional<Host.Transaction> transaction = leases.host().transaction();
    if (transaction.isEmpty()) {
      return acquireAnew(request, wait, attempt);
    }
    Optional<LockHandle> again = inTransactions.again(transaction.get(), request.resource());
    if (again.isPresent()) {
      return again;
    }
    Optional<LockHandle> handle = acquireAnew(request, wait, attempt);
    if (handle.isPresent() && !request.shared()) {
      inTransactions.keep(transaction.get(), handle.get());
    }
    return handle;
  }

  /** Returns the handle, or explains the timeout. A holder in a transaction has a connection. */
  LockHandle require(Optional<LockHandle> acquired, String resource, Duration wait) {
    return acquired.orElseThrow(() ->
        new LockNotAcquiredException(
            resource,
            wait,
            wait.isPositive()
                && leases.host().transaction().isPresent()
                && !inTransactions.holds(resource)));
  }

  private Optional<LockHandle> acquireAnew(Request request, Duration wait, Attempt attempt)
      throws InterruptedException {
    if (wait.isNegative()) {
      throw new IllegalArgumentException("wait must not be negative, but was " + wait);
    }
    long start = leases.host().nanoTime();
    String resource = request.resource();
    Observer.Span span = leases.observer().begin(new Activity.LockWait(resource));
    try {
      Duration most = UnitOfWork.current().limitWait(wait);
      Optional<Outcome.Granted> granted =
          most.isZero()
              ? once(attempt, leases.deadline())
              : waiting(request, leases.deadlineIn(most), attempt);
      Optional<LockHandle> handle = granted.map(given -> handle(request, given));
      long waited = leases.host().nanoTime() - start;
      if (granted.isEmpty()) {
        LibraryStep.Kind.MISSES_LOCK.report(resource, "");
      }
      leases
          .observer()
          .happened(
              granted.isPresent()
                  ? new Event.LockAcquired(resource, granted.get().token(), waited)
                  : new Event.LockTimedOut(resource, waited));
      span.end(null);
      return handle;
    } catch (Throwable failure) {
      span.end(failure);
      throw failure;
    }
  }

  private LockHandle handle(Request request, Outcome.Granted granted) {
    return new LockHandle(
        new Hold(
            leases,
            request.resource(),
            granted.lease(),
            granted.token(),
            release,
            () -> request.queues().forEach(queues::wakeFirst)));
  }

  private Optional<Outcome.Granted> once(Attempt attempt, long deadline)
      throws InterruptedException {
    return switch (attempt.attempt(deadline, leases.host().signal())) {
      case Outcome.Granted granted -> Optional.of(granted);
      case Outcome.Busy busy -> Optional.empty();
    };
  }

  private Optional<Outcome.Granted> waiting(Request request, long deadline, Attempt attempt)
      throws InterruptedException {
    if (request.shared() && queues.isEmpty(request.queue())) {
      Optional<Outcome.Granted> granted = once(attempt, deadline);
      if (granted.isPresent()) {
        return granted;
      }
    }
    WaitQueues.Waiter waiter = queues.join(request.queue());
    try (RetryWait retry = new RetryWait(leases, request.keys(), waiter.signal(), deadline)) {
      boolean mayTry = waiter.awaitTurn(deadline);
      while (mayTry) {
        switch (attempt.attempt(deadline, waiter.signal())) {
          case Outcome.Granted granted -> {
            return Optional.of(granted);
          }
          case Outcome.Busy busy -> mayTry = retry.await(busy);
        }
      }
      return Optional.empty();
    } finally {
      queues.leave(waiter);
    }
  }
}
