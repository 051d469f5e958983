package dev.synod.patterns.observation;

import dev.synod.patterns.host.SimulationHook;
import org.jspecify.annotations.Nullable;

/**
 * Receives events from the patterns, for metrics, traces and logs. Implementations must be
 * thread-safe and must not block.
 */
public interface Observer {

  /** Returns an observer that ignores all events. */
  static Observer none() {
    return event -> {};
  }

  /**
   * Returns the default observer, which logs to {@link System.Logger}. Events that need attention
   * are logged as warnings, with their causes.
   */
  static Observer logging() {
    return new LoggingObserver(SimulationHook.logger("dev.synod.patterns"));
  }

  /** Receives an event from a lock, guard, election, idempotent request or store operation. */
  void happened(Event event);

  /** Receives an event from a saga or a two-phase commit. */
  default void happened(TransactionEvent event) {}

  /**
   * Receives the failure of a saga step together with its exception. The default implementation
   * delegates to {@link #happened(TransactionEvent)}. A rejection that triggers compensation is a
   * normal outcome and is reported only to that method.
   */
  default void happened(TransactionEvent.StepFailed event, Throwable failure) {
    happened(event);
  }

  /** Receives the periodic report of unresolved idempotent requests, typically once a day. */
  default void happened(UnresolvedRequests event) {}

  /** Receives an event from a task queue. */
  default void happened(TaskEvent event) {}

  /** Receives the occurrences that a recurring task has skipped. */
  default void happened(SkippedOccurrences event) {}

  /**
   * Starts observing an attempt of a task. The returned span is ended in the same thread.
   *
   * @param attempt the number of the attempt, from 1
   */
  default Span beginTask(String queue, String id, int attempt) {
    return failure -> {};
  }

  /** Starts observing an activity. The returned span is ended in the same thread. */
  default Span begin(Activity activity) {
    return failure -> {};
  }

  /** An activity in progress. */
  interface Span {

    /**
     * Marks the end of the activity.
     *
     * @param failure the exception that ended the activity, or null if it succeeded
     */
    void end(@Nullable Throwable failure);
  }

  /** Returns a wrapper that ignores exceptions thrown by this observer. */
  default Observer quiet() {
    return new QuietObserver(this);
  }
}
