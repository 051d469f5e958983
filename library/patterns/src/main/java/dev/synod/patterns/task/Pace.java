package dev.synod.patterns.task;

import dev.synod.patterns.queue.Poll;
import java.time.Duration;

/**
 * Spaces out the polls of a worker that keeps up with a steady stream of tasks.
 *
 * <p>Such a worker would otherwise poll for every one or two tasks, and its commits would cost the
 * database more than those of the producers. After a burst of claims, each further claim is
 * therefore followed by a short rest. A worker that is falling behind never rests.
 */
final class Pace {
  private static final long INTERVAL_NANOS = Duration.ofMillis(10).toNanos();
  private static final long BURST_NANOS = 8 * INTERVAL_NANOS;

  /** A claimed task that is older than this shows that the worker is behind. */
  private static final Duration FRESH = Duration.ofMillis(25);

  /** Grows by one interval with each claim, and shrinks as time passes. */
  private long debtNanos;

  private long lastClaimAt;

  /** Returns how long to rest after a poll that was sent at the given time. */
  long restNanos(Poll request, Poll.Response response, long sent) {
    if (response.claimed().isEmpty()) {
      return 0;
    }
    long remaining = debtNanos == 0 ? 0 : Math.max(0, debtNanos - (sent - lastClaimAt));
    debtNanos = Math.min(remaining, BURST_NANOS) + INTERVAL_NANOS;
    lastClaimAt = sent;
    boolean behind =
        response.claimed().size() == request.limit()
            || response.claimed().stream().anyMatch(task -> task.age().compareTo(FRESH) > 0);
    return behind ? 0 : Math.max(0, debtNanos - BURST_NANOS);
  }
}
