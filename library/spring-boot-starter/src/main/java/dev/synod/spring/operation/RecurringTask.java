package dev.synod.spring.operation;

import dev.synod.patterns.schedule.ScheduleStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * A schedule, as returned by the operations endpoint. See {@link ScheduleStatus}.
 *
 * @param last the latest occurrence in ISO 8601 format and UTC, or an empty string
 * @param next the next occurrence, in the same form
 */
record RecurringTask(
    String name,
    String queue,
    String definition,
    String zone,
    ScheduleStatus.State state,
    boolean contested,
    String last,
    String next,
    long skipped) {

  static RecurringTask of(ScheduleStatus schedule) {
    return new RecurringTask(
        schedule.name(),
        schedule.queue(),
        schedule.definition(),
        schedule.zone(),
        schedule.state(),
        schedule.contested(),
        schedule.last().map(Instant::toString).orElse(""),
        schedule.next().map(Instant::toString).orElse(""),
        schedule.skipped());
  }

  static Optional<Problem> problem(ScheduleStatus schedule) {
    String detail =
        switch (schedule.state()) {
          case ACTIVE, WAITING, PAUSED, ENDED -> "";
          case AHEAD ->
              "The database's clock has been set back, and nothing runs until it has caught up.";
          case OVERDUE -> "An occurrence has been due for " + Problem.time(schedule.late()) + ".";
          case UNDECLARED -> "No running instance declares the schedule.";
          case UNREADABLE -> "Its state is corrupt, or was written by a later release.";
        };
    String summary = "recurring task is not running";
    return detail.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Problem(Problem.Kind.RECURRING_TASK, schedule.name(), 1, summary, detail));
  }
}
