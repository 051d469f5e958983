package dev.synod.patterns.observation;

import java.time.Instant;

/**
 * Consecutive occurrences of a recurring task that will not run. One process reports them.
 *
 * @param schedule the name of the schedule
 * @param count the number of occurrences, at least 1
 * @param first the time of the earliest one
 * @param last the time of the latest one
 */
public record SkippedOccurrences(
    String schedule, String queue, Reason reason, long count, Instant first, Instant last) {

  /** Why occurrences were skipped. */
  public enum Reason {
    /** They could not be enqueued on time, and the policy for missed runs drops them. */
    MISSED,
    /** The task of an earlier occurrence had not finished. */
    OVERLAP
  }

  /** Returns a message for the log. */
  public String message() {
    String which =
        count == 1
            ? "the occurrence at " + first
            : count + " occurrences from " + first + " to " + last;
    String why =
        switch (reason) {
          case MISSED ->
              "missed while no instance was running the schedule, its queue was paused, or it was"
                  + " waiting for an earlier occurrence";
          case OVERLAP -> "the previous occurrence is still running, or waiting for an attempt";
        };
    return "Schedule '%s' skipped %s: %s".formatted(schedule, which, why);
  }
}
