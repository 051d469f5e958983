package dev.synod.patterns.task;

import dev.synod.patterns.queue.NewTask;
import java.time.Duration;

/**
 * Thrown by a handler to run the task later, for example after a {@code Retry-After} response. The
 * attempt is not counted, and the later tasks of the key continue to wait.
 */
public final class TaskPostponedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The time until the next attempt. */
  private final Duration delay;

  /** Creates an exception with a delay from zero to ten years. */
  public TaskPostponedException(Duration delay) {
    super("postponed by " + delay, null, false, false);
    if (delay.isNegative() || delay.compareTo(NewTask.MAX_DELAY) > 0) {
      throw new IllegalArgumentException(
          "the delay is %s, expected 0 to %d days".formatted(delay, NewTask.MAX_DELAY.toDays()));
    }
    this.delay = delay;
  }

  /** Returns the time until the next attempt. */
  public Duration delay() {
    return delay;
  }
}
