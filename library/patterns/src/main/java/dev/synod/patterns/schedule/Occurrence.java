package dev.synod.patterns.schedule;

import dev.synod.patterns.task.Task;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * One run of a recurring task. It is the same for all attempts.
 *
 * @param schedule the name of the schedule
 * @param scheduledAt the time for which the run was scheduled, which can be long before it starts
 * @param manual whether an operator requested the run
 */
public record Occurrence(String schedule, Instant scheduledAt, boolean manual) {
  private static final String MANUAL = "@manual";

  /** Returns the occurrence whose {@link #taskId} the task has, or empty if there is none. */
  public static Optional<Occurrence> of(Task task) {
    String[] parts = task.id().split("@", -1);
    if (parts.length < 2) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Occurrence(parts[0], Instant.parse(parts[1]), parts.length > 2))
          .filter(occurrence -> occurrence.taskId().equals(task.id()));
    } catch (DateTimeParseException ordinaryTask) {
      return Optional.empty();
    }
  }

  /** Returns the ID of the task, such as {@code report@2027-03-01T02:00:00Z}. */
  public String taskId() {
    return schedule + "@" + scheduledAt + (manual ? MANUAL : "");
  }
}
