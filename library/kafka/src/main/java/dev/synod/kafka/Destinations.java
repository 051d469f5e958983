package dev.synod.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A circuit breaker for each partition. After a failure, it admits one record at a time until one
 * succeeds, so that the records of a failing partition cannot occupy all of the relay's threads.
 * Times are values of {@link System#nanoTime}.
 */
final class Destinations {
  private static final long PROBE_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();
  private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  /** A destination that nothing has tried for this long gets a fresh start. */
  private static final long FORGET_NANOS = Duration.ofMinutes(1).toNanos();

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<TopicPartition, Failing> failing = new HashMap<>();
  private final Map<String, Long> reportedAt = new HashMap<>();

  private static final class Failing {
    final long since;
    long latest;
    Throwable failure;
    boolean probing;
    boolean reported;

    Failing(long since, Throwable failure) {
      this.since = since;
      this.latest = since;
      this.failure = failure;
    }
  }

  /** If this returns true, the caller must call {@link #succeeded} or {@link #failed}. */
  boolean admits(TopicPartition destination, long now) {
    return locked(() -> {
      Failing state = failing.get(destination);
      if (state == null) {
        return true;
      }
      if (!wouldAdmit(destination, now)) {
        return false;
      }
      if (now - state.latest >= FORGET_NANOS) {
        failing.remove(destination);
      }
      state.probing = true;
      return true;
    });
  }

  boolean wouldAdmit(TopicPartition destination, long now) {
    return locked(() -> {
      Failing state = failing.get(destination);
      return state == null || (!state.probing && now - state.latest >= PROBE_INTERVAL_NANOS);
    });
  }

  /** Records why a call that was admitted has not ended yet. */
  void delayed(TopicPartition destination, Throwable cause, long now) {
    locked(() -> {
      failing.computeIfAbsent(destination, first -> new Failing(now, cause)).failure = cause;
      return true;
    });
  }

  void succeeded(TopicPartition destination) {
    locked(() -> failing.remove(destination) != null);
  }

  void failed(TopicPartition destination, Throwable failure, long now) {
    locked(() -> {
      Failing state = failing.computeIfAbsent(destination, first -> new Failing(now, failure));
      // The client throws an authentication error once, and bare timeouts after that.
      boolean vague = failure instanceof TimeoutException && failure.getCause() == null;
      if (!vague || state.reported) {
        state.failure = failure;
        state.reported = false;
      }
      state.latest = now;
      state.probing = false;
      return true;
    });
  }

  /** Returns for how long a destination has been failing, or zero. */
  long failingNanos(TopicPartition destination, long now) {
    return locked(() -> {
      Failing state = failing.get(destination);
      return state == null ? 0 : now - state.since;
    });
  }

  /** Returns a destination's failure, unless one has recently been reported for its topic. */
  Optional<Throwable> failureToReport(TopicPartition destination, long now) {
    return locked(() -> {
      Failing state = failing.get(destination);
      Long last = reportedAt.get(destination.topic());
      if (state == null || (last != null && now - last < REPORT_INTERVAL_NANOS)) {
        return Optional.empty();
      }
      reportedAt.put(destination.topic(), now);
      state.reported = true;
      return Optional.of(state.failure);
    });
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
