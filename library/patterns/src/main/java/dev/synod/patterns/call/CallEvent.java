package dev.synod.patterns.call;

import org.jspecify.annotations.Nullable;

/**
 * An event of a call.
 *
 * @param service that was called
 * @param kind the kind of event
 * @param attempts made so far
 * @param nanos since the call began, or the wait that follows for {@link Kind#RETRIED}
 * @param failure that caused it; null if none did
 */
public record CallEvent(
    String service, Kind kind, int attempts, long nanos, @Nullable Throwable failure) {

  /** The kinds of events. Later versions may add some, so a {@code switch} needs a default. */
  public enum Kind {
    /** The caller gets an answer. */
    ANSWERED,
    /** The caller gets an exception. */
    FAILED,
    /** An attempt failed, and another follows after a wait. */
    RETRIED,
    /** There is no answer yet, and a second attempt was sent. */
    HEDGED,
    /** An attempt was not retried, because the retry budget is used up. */
    BUDGET_SPENT,
    /** The call was not sent, because a limit is reached or the service is overloaded. */
    REFUSED,
    /** The caller gets the fallback value instead of an exception. */
    FELL_BACK
  }
}
