package dev.synod.patterns.lock;

import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.lease.Lease;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Event;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A lease that one or more handles of a lock share. */
final class Hold {

  private final Leases leases;
  private final String resource;
  private final Lease lease;
  private final long token;
  private final Predicate<Lease> release;
  private final long acquiredNanos;
  private volatile Runnable onRelease;
  private final AtomicInteger handles = new AtomicInteger(1);

  /**
   * Creates a hold with one handle.
   *
   * @param release releases the lease; returns whether the store has confirmed it
   * @param onRelease runs when the last handle is released
   */
  Hold(
      Leases leases,
      String resource,
      Lease lease,
      long token,
      Predicate<Lease> release,
      Runnable onRelease) {
    this.leases = leases;
    this.resource = resource;
    this.lease = lease;
    this.token = token;
    this.release = release;
    this.acquiredNanos = leases.host().nanoTime();
    this.onRelease = onRelease;
    LibraryStep.Kind.LOCKS.report(resource, "", lease.claim().lease());
  }

  Leases leases() {
    return leases;
  }

  String resource() {
    return resource;
  }

  Lease lease() {
    return lease;
  }

  long token() {
    return token;
  }

  /**
   * Adds an action for the release of the last handle. Called before the first handle is returned.
   */
  void onRelease(Runnable more) {
    Runnable before = onRelease;
    onRelease =
        () -> {
          before.run();
          more.run();
        };
  }

  /** Adds a handle, unless the last one was released. */
  boolean enter() {
    return handles.updateAndGet(count -> count == 0 ? 0 : count + 1) > 0;
  }

  /** Adds a handle if only a transaction's own handle is left; returns whether it did. */
  boolean enterAgain() {
    return handles.compareAndSet(1, 2);
  }

  /** Releases a handle; returns whether the store confirmed the release of the lease. */
  boolean leave() {
    if (handles.decrementAndGet() > 0) {
      return false;
    }
    boolean wasValid = lease.isValid();
    boolean free = release.test(lease);
    LibraryStep.Kind.UNLOCKS.report(resource, "");
    if (wasValid) {
      long heldNanos = leases.host().nanoTime() - acquiredNanos;
      leases.observer().happened(new Event.LockReleased(resource, token, heldNanos));
    }
    onRelease.run();
    return free;
  }
}
