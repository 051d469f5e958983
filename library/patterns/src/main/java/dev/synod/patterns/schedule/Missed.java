package dev.synod.patterns.schedule;

/**
 * What becomes of the occurrences that could not be enqueued on time: during downtime, while the
 * queue was paused, or while {@link Overlap#WAIT} held them back. Those that do not run are logged
 * and counted.
 */
public enum Missed {
  /** The latest one runs, however late it is. This is the default. */
  LATEST,
  /** None runs. An occurrence is missed after one minute, or when the next one is due. */
  SKIP,
  /** The latest 1,000 run, oldest first. Requires {@link Overlap#WAIT} or {@link Overlap#ALLOW}. */
  ALL
}
