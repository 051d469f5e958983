package dev.synod.review.application.operation;

import dev.synod.engines.store.Location;

/**
 * A method that a framework calls.
 *
 * @param name such as {@code POST /orders/{id}} for a route, and {@code Orders.place} otherwise
 * @param type the canonical name of the bean's class
 * @param trigger the topic or queue of a listener, or the schedule of a job as in {@code
 *     fixedDelay=5000} or {@code fixedRate=5 TimeUnit.MINUTES}; may be empty or contain
 *     placeholders
 */
public record EntryPoint(
    Kind kind, String name, String type, String method, String trigger, Location location) {

  /** What calls the method. */
  public enum Kind {
    ROUTE,
    LISTENER,
    JOB,
    /** The handler of a task queue, which is the trigger. */
    TASK,
    /** The action of a step. The trigger is the name of the saga. */
    STEP,
    COMPENSATION,
    /** A bean's method whose caller is not in the source. */
    METHOD
  }
}
