package dev.synod.patterns.observation;

/** An event in a task queue. */
public sealed interface TaskEvent {
  /** Returns the name of the queue. */
  String queue();

  /** Returns a description for logs. */
  default String message() {
    return switch (this) {
      case Succeeded event -> "Task '%s' in queue '%s' succeeded".formatted(event.id(), queue());
      case Postponed event ->
          "Task '%s' in queue '%s' was postponed".formatted(event.id(), queue());
      case Failed event ->
          "Attempt %d of task '%s' in queue '%s' failed"
              .formatted(event.attempt(), event.id(), queue());
      case DeadLettered event ->
          "Task '%s' in queue '%s' is a dead letter%s: %s"
              .formatted(
                  event.id(),
                  queue(),
                  event.blocksKey() ? ", and blocks any later tasks of its ordering key" : "",
                  event.reason());
      case LeaseLost event ->
          "Task '%s' in queue '%s' was taken over by another worker".formatted(event.id(), queue());
      case CanceledIdReused event ->
          ("Task '%s' was not added to queue '%s' and will not run, because a canceled task has"
                  + " this ID. To reschedule a task, use a new ID")
              .formatted(event.id(), queue());
    };
  }

  /**
   * A handler succeeded.
   *
   * @param nanos the duration of the attempt
   */
  record Succeeded(String queue, String id, long nanos) implements TaskEvent {}

  /**
   * An attempt ended without being counted, at the request of its handler or in a shutdown.
   *
   * @param nanos the duration of the attempt
   */
  record Postponed(String queue, String id, long nanos) implements TaskEvent {}

  /**
   * An attempt failed.
   *
   * @param attempt the number of the attempt, from 1
   * @param nanos the duration of the attempt
   */
  record Failed(String queue, String id, int attempt, Throwable failure, long nanos)
      implements TaskEvent {}

  /**
   * A task became a dead letter and requires operator action.
   *
   * @param blocksKey whether the later tasks of its key wait for that action
   */
  record DeadLettered(String queue, String id, boolean blocksKey, String reason)
      implements TaskEvent {}

  /** Another worker took over a task that this process had claimed, so it may run twice. */
  record LeaseLost(String queue, String id) implements TaskEvent {}

  /** A task was not added, because a canceled task has its ID. */
  record CanceledIdReused(String queue, String id) implements TaskEvent {}
}
