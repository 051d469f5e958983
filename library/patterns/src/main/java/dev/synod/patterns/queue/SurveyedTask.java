package dev.synod.patterns.queue;

import dev.synod.patterns.api.Internal;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task as a {@link TaskSurvey} returns it. The other components are those of {@link StoredTask}.
 *
 * @param sinceClaim the time since its latest attempt began, to within a second. It is empty if the
 *     task has never been claimed, or if the store does not know the time, as on PostgreSQL without
 *     the triggers that keep tokens at the server's clock.
 */
public record SurveyedTask(
    String queue,
    String id,
    @Nullable String key,
    long sequence,
    TaskState state,
    int attempts,
    long token,
    Duration age,
    Duration dueIn,
    Optional<Duration> sinceClaim,
    boolean blocksKey,
    String note) {

  /** The running time from which an attempt is {@linkplain #isSlow slow}. */
  public static final Duration SLOW = Duration.ofMinutes(1);

  /** How a worker begins the note of a task whose payload it cannot read. */
  public static final String UNREADABLE = "unreadable payload, waiting";

  /** How the note of a task begins that was postponed after it had sent a request with a key. */
  @Internal public static final String POSTPONED = "postponed after a request";

  /** How all releases begin the note of an operator's retry, which voids the earlier failures. */
  private static final String RETRIED = "retry by ";

  static SurveyedTask of(StoredTask task, Optional<Duration> sinceClaim) {
    return new SurveyedTask(
        task.queue(),
        task.id(),
        task.key(),
        task.sequence(),
        task.state(),
        task.attempts(),
        task.token(),
        task.age(),
        task.dueIn(),
        sinceClaim,
        task.blocksKey(),
        task.note());
  }

  /**
   * Returns whether the task is waiting or running, and an attempt has failed or has not finished,
   * or a worker has noted a problem such as an unreadable payload.
   */
  public boolean isFailing() {
    boolean noted = !note.isEmpty() && !note.startsWith(RETRIED) && !note.startsWith(POSTPONED);
    return switch (state) {
      case WAITING -> noted || attempts > 0;
      case RUNNING -> noted || attempts > 1;
      case DEAD, COMPLETED, CANCELED -> false;
    };
  }

  /** Returns whether the note is that of a worker that could not read the payload. */
  public boolean wasUnreadable() {
    return note.startsWith(UNREADABLE);
  }

  /** Returns whether the task has been running for at least {@link #SLOW}. This can be normal. */
  public boolean isSlow() {
    return state == TaskState.RUNNING
        && sinceClaim.filter(time -> time.compareTo(SLOW) >= 0).isPresent();
  }
}
