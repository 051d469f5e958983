package dev.synod.spring.operation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The task queues, as returned by the operations endpoint. It contains no payloads.
 *
 * @param deadLetters the oldest dead letters of each queue
 * @param isComplete whether all queues and all dead letters are listed
 * @param error why the tasks could not be read, or an empty string
 */
record TaskOverview(
    List<Queue> queues, List<DeadLetter> deadLetters, boolean isComplete, String error) {

  /**
   * The statistics of a queue.
   *
   * @param key identifies the queue in actions
   * @param oldestMillis the longest time for which a task in the backlog has been due
   */
  record Queue(String key, String name, long backlog, long oldestMillis, long running, long dead) {}

  /**
   * A task that requires operator action.
   *
   * @param key identifies the task in actions
   * @param token the version of the task when it was read
   * @param blocksKey whether the later tasks with the same ordering key wait for this one
   */
  record DeadLetter(
      String key,
      String token,
      String queue,
      String id,
      @Nullable String orderingKey,
      boolean blocksKey,
      int attempts,
      long ageMillis,
      String reason) {}
}
