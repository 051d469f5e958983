package dev.synod.patterns.task;

import dev.synod.patterns.work.TakenKeys;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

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
   * Returns the idempotency key for one request of this task. The key is the same in all attempts,
   * in any thread and on any worker. Send it with the request, as in the header {@code
   * Idempotency-Key}.
   *
   * <p>If the task was added with {@code synod.strict=true}, no other task has the key. Otherwise,
   * the key derives from the queue and the ID, and a task that reuses the ID gets the same key.
   *
   * @param name identifies the request among those of the task, such as {@code charge} or the ID of
   *     an item. It must be the same in all attempts.
   * @throws IllegalArgumentException if the name is blank
   * @throws IllegalStateException if the attempt has ended and has recorded that it sent nothing
   */
  public UUID keyFor(String name) {
    TakenKeys keys = TakenKeys.of(this);
    return keys.take(TaskRun.namedKeys(queue, id, keys.runId()), name);
  }

  /**
   * Returns one idempotency key for the whole task, which is the same in all attempts. New code
   * uses {@link #keyFor}, whose keys differ from this one.
   *
   * <p>If the task was added with {@code synod.strict=true}, the key is a UUID that no other task
   * has, even in another database or with a reused ID. Any other task keeps the key {@code
   * QUEUE:ID}, and so does an instance that a test has created.
   */
  public String uniqueKey() {
    TakenKeys keys = TakenKeys.of(this);
    keys.takeRunKey();
    return keys.runId()
        .map(run -> TaskRun.uniqueKey(queue, id, run))
        .orElseGet(this::idempotencyKey);
  }

  /**
   * Returns the key {@code QUEUE:ID}.
   *
   * @deprecated tasks in different databases, or with a reused ID, share this key; use {@link
   *     #keyFor}
   */
  @Deprecated
  public String idempotencyKey() {
    TakenKeys.of(this).takeRunKey();
    return queue + ":" + id;
  }
}
