package dev.synod.checker.format;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;

/** Turns the events of a format into operations and outcomes. */
interface Dialect {

  /** The operation that was invoked. */
  Operation operation(Event invocation);

  /** The outcome of the operation. */
  Outcome outcome(Operation operation, Event completion);

  /** Whether a completion without an invocation is a whole call. */
  default boolean standsAlone(Event completion) {
    return false;
  }

  /**
   * Whether a process whose last outcome is unknown may call again, and is another one from then
   * on: Jepsen's clients do so, and their lines in a log may keep the number.
   */
  boolean replacesProcesses();
}
