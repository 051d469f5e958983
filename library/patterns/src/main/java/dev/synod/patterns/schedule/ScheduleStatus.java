package dev.synod.patterns.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot of a schedule.
 *
 * @param definition the cron expression that is in effect, or an interval such as {@code every
 *     PT5M}
 * @param zone the ID of the time zone
 * @param declared whether a process has run the schedule in the last 30 seconds
 * @param contested whether a running process declares another definition than the one in effect,
 *     which is normal during a deployment
 * @param last the time of the occurrence that was enqueued last
 * @param lastTaskId the ID of its task
 * @param next the earliest occurrence that is neither enqueued nor skipped
 * @param late the time since {@code next}, or zero if that is in the future
 * @param skipped the number of occurrences that have been skipped since the schedule was created
 * @param lastSkipped the time of the latest of them
 */
public record ScheduleStatus(
    String name,
    String queue,
    String definition,
    String zone,
    Missed missed,
    Overlap overlap,
    State state,
    boolean declared,
    boolean contested,
    Optional<Instant> last,
    Optional<String> lastTaskId,
    Optional<Instant> next,
    Duration late,
    long skipped,
    Optional<Instant> lastSkipped) {

  /** Whether a schedule is running, and if not, why. */
  public enum State {
    /** Occurrences are being enqueued. */
    ACTIVE,
    /** An occurrence is due, and waits for the previous one. */
    WAITING,
    /** The queue is paused. */
    PAUSED,
    /** The schedule has no further occurrences. */
    ENDED,
    /** The database's clock has been set back, and nothing runs until it has caught up. */
    AHEAD,
    /** An occurrence has been due for over a minute, although a process declares the schedule. */
    OVERDUE,
    /** No running process declares the schedule: it was removed, or the application is down. */
    UNDECLARED,
    /** The state is corrupt, or was written by a later release. Only the name is known. */
    UNREADABLE
  }

  /** Returns whether the state is {@link State#OVERDUE}. */
  public boolean overdue() {
    return state == State.OVERDUE;
  }
}
