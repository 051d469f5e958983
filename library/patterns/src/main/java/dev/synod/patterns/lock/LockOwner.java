package dev.synod.patterns.lock;

import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * An owner for reentrant locking: it can acquire a lock again that it already holds. The owner is
 * this object, not a thread, so that work can change threads; two owners in one thread exclude each
 * other.
 *
 * <p>A reentrant acquisition sends no request, and keeps the token and the lease of the first one.
 * The lock is released when all its handles are, in any order. Thread-safe.
 */
public final class LockOwner {

  private final DistributedLock lock;

  /** The current holds, by resource. */
  final ConcurrentMap<String, Hold> holds = new ConcurrentHashMap<>();

  LockOwner(DistributedLock lock) {
    this.lock = lock;
  }

  /** As {@link #acquire}, without waiting. */
  public Optional<LockHandle> tryAcquire(String resource, Duration lease)
      throws InterruptedException {
    return acquire(resource, lease, Duration.ZERO);
  }

  /**
   * Acquires a lock, or enters it again, which needs no request to the store.
   *
   * @return a separate handle, to be released; empty if another owner held the lock until the
   *     deadline
   * @throws LeaseLostException if this owner holds it, but its lease was lost
   * @throws IllegalArgumentException as {@link DistributedLock#acquire} does
   * @throws StoreException as {@link DistributedLock#acquire} does
   * @throws InterruptedException as {@link DistributedLock#acquire} does
   */
  public Optional<LockHandle> acquire(String resource, Duration lease, Duration wait)
      throws InterruptedException {
    lock.leases().host().throwIfInterrupted();
    Hold held = holds.get(resource);
    if (held != null && held.enter()) {
      LockHandle again = new LockHandle(held);
      Optional<String> loss = again.lossReason();
      if (loss.isPresent()) {
        again.release();
        throw new LeaseLostException(again, loss.get(), null, null);
      }
      return Optional.of(again);
    }
    Optional<LockHandle> first = lock.acquire(resource, lease, wait);
    first.map(LockHandle::hold).ifPresent(hold -> remember(resource, hold));
    return first;
  }

  private void remember(String resource, Hold hold) {
    hold.onRelease(() -> holds.remove(resource, hold));
    holds.put(resource, hold);
  }

  /**
   * Runs an action under a lock, as {@link DistributedLock#executeWithLock(String, Duration,
   * Duration, Action)} does, or enters it again. Each nested call renews the lease and detects its
   * loss independently.
   *
   * @throws LockNotAcquiredException if another owner held the lock until the deadline
   * @throws LeaseLostException if the lease ended before the action did
   * @throws X if the action throws it
   * @throws InterruptedException while waiting for the lock
   */
  public <T extends @Nullable Object, X extends Exception> T executeWithLock(
      String resource, Duration lease, Duration wait, Action<T, X> action)
      throws X, InterruptedException {
    return LockScope.run(acquire(resource, lease, wait), resource, wait, action);
  }
}
