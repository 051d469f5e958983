package dev.synod.patterns.task;

import java.time.Duration;
import java.util.Optional;

/**
 * One attempt to run a task, as its handler sees it.
 *
 * @param key the ordering key, if the task has one
 * @param attempt the number of this attempt, from 1; it includes attempts that ended in a crash,
 *     and can therefore exceed {@link TaskOptions#attempts}
 * @param fencingToken greater than the token of every earlier attempt of this task, and of every
 *     earlier task with the same key
 * @param age the time from the addition of the task to this claim
 */
public record Task(
    String queue, String id, Optional<String> key, int attempt, long fencingToken, Duration age) {
  /**
   * Returns the idempotency key to send to other services, which is the same in all attempts. For
   * several requests to one service, append a different suffix to each.
   *
   * <p>If the task was added with {@code synod.strict=true}, the key is a UUID that no other task
   * has, even in another database or with a reused ID. Any other task keeps the key {@code
   * QUEUE:ID}, and so does an instance that a test has created.
   */
  public String uniqueKey() {
    return RunIds.of(this)
        .map(run -> TaskRun.uniqueKey(queue, id, run))
        .orElseGet(this::idempotencyKey);
  }

  /**
   * Returns the key {@code QUEUE:ID}.
   *
   * @deprecated tasks in different databases, or with a reused ID, share this key; use {@link
   *     #uniqueKey}
   */
  @Deprecated
  public String idempotencyKey() {
    return queue + ":" + id;
  }
}
