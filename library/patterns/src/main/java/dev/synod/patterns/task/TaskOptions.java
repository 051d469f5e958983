package dev.synod.patterns.task;

import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.queue.NewTask;
import java.time.Duration;

/**
 * The options of a queue's handler.
 *
 * @param concurrency the maximum number of tasks that run at once in this process, 1 to 10,000;
 *     handlers that have ignored an interrupt do not count
 * @param attempts the number of failed attempts after which a task becomes a dead letter, at least
 *     1; unless it is 1, crashes have {@linkplain Tasks#withCrashLimit their own limit}
 * @param backoff the backoff between attempts
 * @param afterDeadLetter what a dead letter does to the later tasks of its key
 * @param timeout the time after which an attempt is interrupted, from 1 ms to 30 days
 * @param lease the time after which the tasks of a crashed process run again, from 100 ms to 1 day;
 *     the lease is renewed while a handler runs
 * @param pollInterval the maximum time between two polls of an idle queue, from 1 ms to 1 hour
 * @param retention how long a finished task is kept, and its ID counts as a duplicate
 */
public record TaskOptions(
    int concurrency,
    int attempts,
    Backoff backoff,
    AfterDeadLetter afterDeadLetter,
    Duration timeout,
    Duration lease,
    Duration pollInterval,
    Duration retention) {
  /**
   * The default options: 4 concurrent tasks, 100 attempts with a backoff from 1 second to 10
   * minutes (about 11 hours in total), dead letters that block their key, a timeout of 1 hour, a
   * 30-second lease, polling every second, and one week of retention.
   */
  public static final TaskOptions DEFAULT =
      new TaskOptions(
          4,
          100,
          new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(10)),
          AfterDeadLetter.BLOCK_KEY,
          Duration.ofHours(1),
          Duration.ofSeconds(30),
          Duration.ofSeconds(1),
          Duration.ofDays(7));

  /** What a dead letter does to the later tasks of its key. */
  public enum AfterDeadLetter {
    /** They wait until an operator retries or cancels the dead letter. Order is preserved. */
    BLOCK_KEY,
    /** They run. If an operator retries the dead letter, it runs out of order. */
    CONTINUE
  }

  public TaskOptions {
    check("concurrency", concurrency, 1, 10_000);
    check("attempts", attempts, 1, Integer.MAX_VALUE);
    check("timeout", timeout, Duration.ofMillis(1), Duration.ofDays(30));
    check("lease", lease, Duration.ofMillis(100), Duration.ofDays(1));
    check("poll interval", pollInterval, Duration.ofMillis(1), Duration.ofHours(1));
    check("retention", retention, Duration.ZERO, NewTask.MAX_DELAY);
  }

  private static <V extends Comparable<? super V>> void check(String name, V value, V min, V max) {
    if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
      throw new IllegalArgumentException(
          "%s must be from %s to %s, but was %s".formatted(name, min, max, value));
    }
  }

  /** Returns a copy of these options with the given {@link #concurrency}. */
  public TaskOptions withConcurrency(int other) {
    return new TaskOptions(
        other, attempts, backoff, afterDeadLetter, timeout, lease, pollInterval, retention);
  }

  /** Returns a copy of these options with the given {@link #attempts}. */
  public TaskOptions withAttempts(int other) {
    return new TaskOptions(
        concurrency, other, backoff, afterDeadLetter, timeout, lease, pollInterval, retention);
  }

  /** Returns a copy of these options with the given {@link #backoff}. */
  public TaskOptions withBackoff(Backoff other) {
    return new TaskOptions(
        concurrency, attempts, other, afterDeadLetter, timeout, lease, pollInterval, retention);
  }

  /** Returns a copy of these options with the given {@link #afterDeadLetter}. */
  public TaskOptions withAfterDeadLetter(AfterDeadLetter other) {
    return new TaskOptions(
        concurrency, attempts, backoff, other, timeout, lease, pollInterval, retention);
  }

  /** Returns a copy of these options with the given {@link #timeout}. */
  public TaskOptions withTimeout(Duration other) {
    return new TaskOptions(
        concurrency, attempts, backoff, afterDeadLetter, other, lease, pollInterval, retention);
  }

  /** Returns a copy of these options with the given {@link #lease}. */
  public TaskOptions withLease(Duration other) {
    return new TaskOptions(
        concurrency, attempts, backoff, afterDeadLetter, timeout, other, pollInterval, retention);
  }

  /** Returns a copy of these options with the given {@link #pollInterval}. */
  public TaskOptions withPollInterval(Duration other) {
    return new TaskOptions(
        concurrency, attempts, backoff, afterDeadLetter, timeout, lease, other, retention);
  }

  /** Returns a copy of these options with the given {@link #retention}. */
  public TaskOptions withRetention(Duration other) {
    return new TaskOptions(
        concurrency, attempts, backoff, afterDeadLetter, timeout, lease, pollInterval, other);
  }
}
