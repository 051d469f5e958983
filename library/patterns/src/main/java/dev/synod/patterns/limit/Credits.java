package dev.synod.patterns.limit;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.work.UnitOfWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The producer side of credit-based flow control. The producer takes one credit per message and can
 * take only as many as the consumer has granted. This class is thread-safe.
 */
public final class Credits {

  private static final long LONGEST_WAIT_NANOS = Duration.ofDays(1).toNanos();

  private final Host host;
  private final long stream;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong granted = new AtomicLong();
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Host.Signal> waiters = new ArrayList<>();

  /** Creates a new stream that initially has no credits. */
  public Credits() {
    this(new JvmHost());
  }

  /** Creates a new stream on the given host. The stream initially has no credits. */
  public Credits(Host host) {
    this.host = host;
    stream = host.randomLong();
  }

  /**
   * Returns the stream ID, which the consumer includes in its grants. The ID changes when the
   * producer restarts.
   */
  public long stream() {
    return stream;
  }

  /** Takes a credit for one message if one is available, without waiting. */
  public boolean tryTake() {
    long taken = sent.get();
    while (taken < granted.get()) {
      if (sent.compareAndSet(taken, taken + 1)) {
        return true;
      }
      taken = sent.get();
    }
    return false;
  }

  /**
   * Takes a credit for one message, waiting if none is available.
   *
   * @param wait the maximum time to wait; must not be negative, and is capped at one day
   * @return whether a credit was taken
   * @throws InterruptedException if the thread is interrupted while waiting; no credit is taken
   */
  public boolean take(Duration wait) throws InterruptedException {
    if (wait.isNegative()) {
      throw new IllegalArgumentException("wait must not be negative, but was " + wait);
    }
    if (tryTake()) {
      return true;
    }
    Duration most = UnitOfWork.current().limitWait(wait);
    long deadline = host.nanoTime() + Math.min(LONGEST_WAIT_NANOS, NANOSECONDS.convert(most));
    Host.Signal signal = host.signal();
    change(() -> waiters.add(signal));
    try {
      while (!tryTake()) {
        if (!signal.awaitUntil(deadline)) {
          return tryTake();
        }
      }
      return true;
    } finally {
      change(() -> waiters.remove(signal));
    }
  }

  /** Applies a grant from the consumer. Outdated and duplicate grants are ignored. */
  public void granted(Grant grant) {
    if (grant.stream() != stream) {
      return;
    }
    if (granted.getAndAccumulate(grant.total(), Math::max) < grant.total()) {
      List<Host.Signal> woken = new ArrayList<>();
      change(() -> woken.addAll(waiters));
      woken.forEach(Host.Signal::raise);
    }
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
    } finally {
      lock.unlock();
    }
  }
}
