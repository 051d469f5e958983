package dev.synod.protocols.store;

import dev.synod.core.history.Operation;
import dev.synod.core.protocol.Request;

/** A command that a protocol orders and a store applies. */
public sealed interface Command {

  /** The command for a client's operation. */
  static Command of(Request.Operate request) {
    return new Operate(
        request.session(), request.sequence(), request.acknowledged(), request.operation());
  }

  /** Opens a session. Its id is the position of this command. */
  record OpenSession() implements Command {
    @Override
    public String toString() {
      return "open-session";
    }
  }

  /**
   * An operation of a session.
   *
   * @param session the id of the session
   * @param sequence the number of the operation in its session, from 1
   * @param acknowledged the client has all answers up to this sequence number
   */
  record Operate(long session, long sequence, long acknowledged, Operation operation)
      implements Command {
    @Override
    public String toString() {
      return session + "." + sequence + " " + operation;
    }
  }
}
