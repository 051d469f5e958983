package dev.synod.checker.linearizability.polynomial;

import dev.synod.core.history.Call;
import java.util.List;

/** The result of an algorithm. */
public sealed interface Finding {

  /** The calls are linearizable in this order, which was verified by execution. */
  record Linearizable(List<Call> order) implements Finding {}

  /**
   * These calls are not linearizable. Neither is the whole history, since the other calls could be
   * removed from any linearization of it.
   */
  record Impossible(List<Call> core) implements Finding {}

  /** The calls do not meet the conditions, or the conditions leave the answer open. */
  record Undecided() implements Finding {}

  /** An undecided finding. */
  Finding UNDECIDED = new Undecided();
}
