package dev.synod.checker.format;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import java.util.List;

/** Receives the calls of a file as they are read. */
interface Sink {

  /** How many calls were invoked so far. */
  int size();

  /**
   * A call was invoked.
   *
   * @return its number
   * @throws IllegalArgumentException if the operation cannot be used, with what is expected
   */
  int invoke(Exchange exchange);

  /** A call has an outcome. Not called for a call that the file leaves open. */
  void complete(int call, Exchange exchange, Outcome outcome, long instant);

  /** A transaction of a file that knows no instants, only the order within a session. */
  void transaction(int session, boolean committed, List<Access> accesses);

  /**
   * An invocation in a file.
   *
   * @param at the position of its value
   * @param functionAt the position of the name of its operation
   */
  record Exchange(
      int process, Operation operation, long invoked, Position at, Position functionAt) {}
}
