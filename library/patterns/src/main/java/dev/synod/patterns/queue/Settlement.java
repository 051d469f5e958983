package dev.synod.patterns.queue;

import java.time.Duration;

/** The end of a claim. A reason has at most 1,000 characters and is stored as the task's note. */
public sealed interface Settlement {
  /** Returns the claim that ends. */
  TaskLease lease();

  /** The handler succeeded. */
  record Completed(TaskLease lease) implements Settlement {}

  /** The attempt failed, and the task is due again after the delay. */
  record Retry(TaskLease lease, Duration delay, String reason) implements Settlement {}

  /** The attempt is not counted, and the task is due again after the delay. */
  record Postponed(TaskLease lease, Duration delay) implements Settlement {}

  /**
   * The task becomes a dead letter.
   *
   * @param blocksKey whether it remains the head of its key
   */
  record Dead(TaskLease lease, boolean blocksKey, String reason) implements Settlement {}
}
