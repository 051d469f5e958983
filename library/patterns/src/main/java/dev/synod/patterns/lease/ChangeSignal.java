package dev.synod.patterns.lease;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.store.Watch;
import java.util.Optional;

/**
 * A signal that is raised when an entry of the store changes, if the store sends notifications.
 * Callers wait for it with a deadline, and then read the entry.
 */
public final class ChangeSignal implements AutoCloseable {

  private final Leases leases;
  private final Host.Signal signal;
  private final Optional<Watch.Subscription> subscription;

  private ChangeSignal(
      Leases leases, Host.Signal signal, Optional<Watch.Subscription> subscription) {
    this.leases = leases;
    this.signal = signal;
    this.subscription = subscription;
  }

  /** Watches an entry. If the store cannot be watched now, there are no notifications. */
  public static ChangeSignal of(Leases leases, String key) {
    Host.Signal signal = leases.host().signal();
    Optional<Watch.Subscription> subscription;
    try {
      subscription =
          leases
              .store()
              .watch()
              .map(watch ->
                  watch.watch(
                      key,
                      changed -> {
                        if (changed.equals(key)) {
                          signal.raise();
                        }
                      }));
    } catch (StoreException failure) {
      subscription = Optional.empty();
    }
    return new ChangeSignal(leases, signal, subscription);
  }

  /** Wakes the waiting thread. */
  public void raise() {
    signal.raise();
  }

  /** Whether the store sends notifications. If not, read the entry more often. */
  public boolean isNotified() {
    return subscription.isPresent();
  }

  /** Waits for a notification, or until an instant. */
  public void awaitUntil(long deadline) throws InterruptedException {
    signal.awaitUntil(deadline);
  }

  /**
   * A random instant in the second half of a period, so that waiting processes do not read at the
   * same time.
   */
  public long nextRead(long periodNanos) {
    long half = periodNanos / 2;
    long share = Math.unsignedMultiplyHigh(leases.host().randomLong(), half + 1);
    return leases.host().nanoTime() + periodNanos - share;
  }

  /** Starts a thread that uses this signal, which is closed when the thread ends. */
  public Host.Task startUser(String name, Runnable work) {
    boolean started = false;
    try {
      Host.Task task =
          leases
              .host()
              .start(
                  name,
                  () -> {
                    try (this) {
                      work.run();
                    }
                  });
      started = true;
      return task;
    } finally {
      if (!started) {
        close();
      }
    }
  }

  @Override
  public void close() {
    subscription.ifPresent(Watch.Subscription::close);
  }
}
