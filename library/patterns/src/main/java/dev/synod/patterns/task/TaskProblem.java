package dev.synod.patterns.task;

import java.time.Duration;

/**
 * A task that is not making progress, as one process sees it.
 *
 * @param id the ID of the task or, for a saga's step, of the saga
 * @param duration the time since this process first noticed the problem
 * @param reason the cause, for an operator
 * @see TaskQueues#problems
 */
public record TaskProblem(Kind kind, String queue, String id, Duration duration, String reason) {

  /** The kind of a problem. */
  public enum Kind {
    /** A handler has ignored its interrupt, and its thread is still running. */
    STUCK,
    /** A handler has been running for more than a minute. This can be normal. */
    SLOW,
    /** Slow handlers hold all slots of the queue in this process, and this is one of them. */
    BLOCKING,
    /** This process cannot decode the payload, and has left the task to a worker that can. */
    UNREADABLE,
    /** Two or more consecutive attempts did not finish, so the task may be crashing its process. */
    CRASHED
  }
}
