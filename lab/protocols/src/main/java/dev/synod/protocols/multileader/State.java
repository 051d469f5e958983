package dev.synod.protocols.multileader;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.vector.VectorClock;
import org.jspecify.annotations.Nullable;

/**
 * The state of a key, a conflict-free replicated data type (CRDT): it depends only on the set of
 * updates, not on their order. Immutable.
 */
sealed interface State
    permits LastWriterWinsRegister, MultiValueRegister, ObservedRemoveSet, Counter {

  /** The value for reads. */
  Value value();

  /** The result of a change. */
  default Value done() {
    return Value.TRUE;
  }

  /**
   * The change that an operation makes to this member's state.
   *
   * @param session the client's context
   * @param clock for changes with a time
   * @return null if the operation is not supported
   */
  @Nullable Change change(Operation operation, SessionContext session, HybridLogicalClock clock);

  /** Applies an update. All on which it depends are in this state. */
  State after(Update update);

  /**
   * The joined state.
   *
   * @param other of the same type
   */
  State join(State other);

  /** All updates in this state, and those on which they depend. */
  VectorClock past();

  /** The updates on which a change of this state depends. */
  default VectorClock basis() {
    return past();
  }

  /** The session's context after it has read this state. */
  default SessionContext seen(String key) {
    return new SessionContext(past(), SessionContext.NEVER, SessionContext.NO_VALUES);
  }

  /** The session's context after it has made this update. */
  default SessionContext seen(Update own) {
    return new SessionContext(own.clock(), SessionContext.NEVER, SessionContext.NO_VALUES);
  }
}
