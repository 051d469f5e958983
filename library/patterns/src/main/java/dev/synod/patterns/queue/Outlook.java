package dev.synod.patterns.queue;

import java.time.Duration;
import java.util.Optional;

/**
 * What an idle worker needs to know about its queue.
 *
 * @param nextDue the time until a poll from the start of the queue can find work: zero if it can
 *     now, and empty if the queue is paused or the store knows of none
 * @param oldestFinished the longest time for which a task that {@link TaskStore#cleanUp} can delete
 *     has been finished, or empty if there is none
 */
public record Outlook(Optional<Duration> nextDue, Optional<Duration> oldestFinished) {
  /** The outlook of a store that cannot tell. The worker then polls and cleans up by itself. */
  public static final Outlook UNKNOWN =
      new Outlook(Optional.of(Duration.ZERO), Optional.of(NewTask.MAX_DELAY));
}
