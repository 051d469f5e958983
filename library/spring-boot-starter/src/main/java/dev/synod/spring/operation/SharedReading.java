package dev.synod.spring.operation;

import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read of the database that all open pages share. One read runs at a time, on a thread of its
 * own, and only while a page asks for it. This class is thread-safe.
 */
final class SharedReading<T> {

  private static final Logger LOG = LoggerFactory.getLogger(SharedReading.class);

  /** The time after which a request stops waiting for a read, and uses the previous result. */
  private static final long WAIT_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final Supplier<T> read;
  private final int pauseFactor;
  private final LongSupplier nanoTime;
  private final ReentrantLock lock = new ReentrantLock();
  private CountDownLatch ended = new CountDownLatch(0);
  private Result<T> latest = new Result<>(Optional.empty(), "", Duration.ZERO);
  private long latestBegan;
  private long began;
  private long dueAt;
  private boolean isOutdated = true;

  /**
   * The result of a read.
   *
   * @param value empty if the read has failed, or if the first read has not ended
   * @param error why it has failed, or an empty string
   * @param age the time since it began
   */
  record Result<T>(Optional<T> value, String error, Duration age) {

    /** Reads on the calling thread. */
    static <T> Result<T> of(Supplier<T> read) {
      try {
        return new Result<>(Optional.of(read.get()), "", Duration.ZERO);
      } catch (StoreException failure) {
        return failed(String.valueOf(failure.getMessage()));
      }
    }

    static <T> Result<T> failed(String error) {
      return new Result<>(Optional.empty(), error, Duration.ZERO);
    }
  }

  /** Creates a reading that pauses for a multiple of the duration of each read. */
  SharedReading(Supplier<T> read, int pauseFactor, LongSupplier nanoTime) {
    this.read = read;
    this.pauseFactor = pauseFactor;
    this.nanoTime = nanoTime;
  }

  /** Begins a read, unless one is running or the latest result is recent. */
  void refresh() {
    lock.lock();
    try {
      long now = nanoTime.getAsLong();
      if (ended.getCount() == 0 && (isOutdated || now - dueAt >= 0)) {
        Thread.ofPlatform().name("synod operations").daemon().start(this::run);
        ended = new CountDownLatch(1);
        began = now;
        isOutdated = false;
      }
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    @Nullable Result<T> result = null;
    try {
      result = Result.of(read);
    } catch (RuntimeException unexpected) {
      LOG.warn("Cannot read the data of the operations page", unexpected);
    } finally {
      end(
          result == null
              ? Result.failed("an unexpected error; see the application's log")
              : result);
    }
  }

  private void end(Result<T> result) {
    lock.lock();
    try {
      long now = nanoTime.getAsLong();
      long pause = (now - began) * (result.value().isPresent() ? pauseFactor : 1);
      dueAt = now + Math.clamp(pause, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
      latest = result;
      latestBegan = began;
      ended.countDown();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the latest result, after waiting for a read that has just begun. */
  Result<T> await() throws InterruptedException {
    CountDownLatch running = locked(() -> ended);
    long left = locked(() -> began + WAIT_NANOS - nanoTime.getAsLong());
    if (!running.await(left, TimeUnit.NANOSECONDS)) {
      LOG.debug("A read of the operations page is slow; using the previous result");
    }
    return locked(() -> {
      Duration age = Duration.ofNanos(nanoTime.getAsLong() - latestBegan);
      return latest.value().isEmpty() ? latest : new Result<>(latest.value(), "", age);
    });
  }

  /** Makes the next {@link #refresh} read again, because an operator has changed something. */
  void outdate() {
    locked(() -> isOutdated = true);
  }

  private <R> R locked(Supplier<R> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
