package dev.synod.patterns.task;

import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Poll;
import java.time.Duration;

/**
 * Spaces out the polls of a worker that keeps up with a steady stream of tasks.
 *
 * <p>Such a worker would otherwise poll two or three times for every task, and its polls would cost
 * the database more than the producers do. While more than 100 tasks per second arrive, each poll
 * is therefore followed by a short rest. A worker that is falling behind never rests, unless a
 * pause or a rate limit withholds its tasks: it would then poll in vain for each task that is
 * added.
 */
final class Pace {
  private static final long DEBT_PER_TASK_NANOS = Duration.ofMillis(10).toNanos();
  private static final long BURST_NANOS = 16 * DEBT_PER_TASK_NANOS;
  private static final long REST_NANOS = Duration.ofMillis(25).toNanos();

  /** A claimed task that is older than this shows that the worker is behind. */
  private static final Duration FRESH = Duration.ofMillis(100);

  /** Grows with each claimed task, and shrinks as time passes. */
  private long debtNanos;

  private long lastPollAt;
  private boolean behind;

  /** Returns how long to rest after a poll that was sent at the given time. */
  long restNanos(Dispatch dispatch, Dispatch.Result result, long sent) {
    Poll request = dispatch.poll();
    Poll.Response response = result.response();
    int claimed = response.claimed().size();
    if (result.paused()) {
      return REST_NANOS;
    } else if (claimed == 0 && request.limit() > 0 && dispatch.rateLimit().isPresent()) {
      return Math.min(REST_NANOS, response.nextDue().orElse(Duration.ZERO).toNanos());
    }
    long remaining = debtNanos == 0 ? 0 : Math.max(0, debtNanos - (sent - lastPollAt));
    debtNanos = Math.min(remaining + claimed * DEBT_PER_TASK_NANOS, BURST_NANOS + 2 * REST_NANOS);
    lastPollAt = sent;
    if (claimed > 0) {
      behind =
          claimed == request.limit()
              || response.claimed().stream().anyMatch(task -> task.age().compareTo(FRESH) > 0);
    }
    return behind || debtNanos <= BURST_NANOS ? 0 : REST_NANOS;
  }
}
