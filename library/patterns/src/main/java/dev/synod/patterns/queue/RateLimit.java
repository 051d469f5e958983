package dev.synod.patterns.queue;

import dev.synod.patterns.api.Internal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The maximum number of attempts that all workers of a queue claim in any period of a given length.
 * Claims are spread evenly, so a queue that has been idle does not start with a burst.
 *
 * <p>A store enforces the limit with the generic cell rate algorithm. Each claim uses a permit, and
 * permits are {@link #spacingMicros} apart. The store keeps the time {@code last} of the latest
 * permit that was used. The next one has the time {@code max(last + spacing, now)}, and a poll may
 * use all permits up to {@code now + slack}. The slack lets one poll claim several tasks. It is
 * included in the spacing, so it never raises the number of claims in a period above the limit, and
 * lowers the rate by at most 5%.
 *
 * @param tasks at least 1, and at most 10,000 for each second of the period
 * @param period from 1 ms to 31 days
 */
public record RateLimit(int tasks, Duration period) {
  private static final long MIN_SPACING_MICROS = 100;
  private static final long MAX_SLACK_MICROS = 100_000;

  public RateLimit {
    if (period.compareTo(Duration.ofMillis(1)) < 0 || period.compareTo(Duration.ofDays(31)) > 0) {
      throw new IllegalArgumentException(
          "the period of a rate limit must be from 1 ms to 31 days, but was " + period);
    }
    if (tasks < 1 || tasks > micros(period) / MIN_SPACING_MICROS) {
      throw new IllegalArgumentException(
          "a rate limit must allow from 1 task to 10,000 tasks per second, but was %s per %s"
              .formatted(tasks, period));
    }
  }

  /** Returns the time between two permits. */
  @Internal
  public long spacingMicros() {
    return Math.ceilDiv(micros(period) + slackMicros(), tasks);
  }

  /** Returns how long before its time a permit can be used. */
  @Internal
  public long slackMicros() {
    return Math.min(MAX_SLACK_MICROS, micros(period) / 20);
  }

  private static long micros(Duration duration) {
    return TimeUnit.MICROSECONDS.convert(duration);
  }
}
