package dev.synod.patterns.observation;

import org.jspecify.annotations.Nullable;

/**
 * Receives the events of patterns, for metrics, traces and logs. Implementations must be
 * thread-safe and return quickly.
 */
public interface Observer {

  /** Returns an observer that does nothing. */
  static Observer none() {
    return event -> {};
  }

  /**
   * Returns an observer that logs events that need attention, with their causes, by {@link
   * System.Logger}. It is the default.
   */
  static Observer logging() {
    return new LoggingObserver(System.getLogger("dev.synod.patterns"));
  }

  /** Reports an event of a lock, a guard, an election, an idempotent request or the store. */
  void happened(Event event);

  /**
   * Reports an event of a saga or a two-phase commit. These have a separate type, so that an
   * exhaustive {@code switch} over {@link Event} still compiles.
   */
  default void happened(TransactionEvent event) {}

  /**
   * Reports the failure of a step with its exception, for logs. By default it passes the event on
   * to {@link #happened(TransactionEvent)}. Refusals that undo a saga are ordinary outcomes, and go
   * only to that method.
   */
  default void happened(TransactionEvent.StepFailed event, Throwable failure) {
    happened(event);
  }

  /** Reports old requests whose outcome is unknown, about once a day. */
  default void happened(UnresolvedRequests event) {}

  /** Reports the start of an activity, which ends in the same thread. */
  default Span begin(Activity activity) {
    return failure -> {};
  }

  /** A running activity. */
  interface Span {

    /**
     * The activity has ended.
     *
     * @param failure why it failed; null if it did not
     */
    void end(@Nullable Throwable failure);
  }

  /** Returns this observer, with its exceptions dropped. */
  default Observer quiet() {
    return new QuietObserver(this);
  }
}
