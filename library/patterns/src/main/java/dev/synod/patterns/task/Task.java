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
  /** Returns a key that is the same for all attempts and differs between tasks and queues. */
  public String idempotencyKey() {
    return queue + ":" + id;
  }
}
