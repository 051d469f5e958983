package dev.synod.kafka;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The least time to wait before a producer is discarded, derived from recent acknowledgments. With
 * fixed limits alone, the relay would treat a slow cluster as a hung one, and add reconnections and
 * duplicates to its load. Times are values of {@link System#nanoTime}.
 */
final class Patience {
  private static final long MAX_NANOS = Duration.ofSeconds(15).toNanos();
  private static final long MEMORY_NANOS = Duration.ofSeconds(30).toNanos();
  private static final int MARGIN = 3;

  private record Limit(long nanos, long since) {
    long at(long now) {
      return now - since < MEMORY_NANOS ? nanos : 0;
    }
  }

  private final AtomicReference<Limit> limit = new AtomicReference<>(new Limit(0, 0));

  void acknowledged(long afterNanos, long now) {
    long wanted = Math.min(MAX_NANOS, MARGIN * afterNanos);
    // A similar delay renews the limit, so that it does not lapse while the cluster stays slow.
    limit.updateAndGet(
        old -> 2 * wanted > old.at(now) ? new Limit(Math.max(wanted, old.at(now)), now) : old);
  }

  long nanos(long now) {
    return Objects.requireNonNull(limit.get()).at(now);
  }
}
