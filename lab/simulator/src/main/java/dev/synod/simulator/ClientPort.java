package dev.synod.simulator;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;

/** What a client can do. */
public interface ClientPort {

  /** The exact virtual time, in nanoseconds since the start of the run. */
  long now();

  /**
   * Sends a request to a node. If the protocol's clients compare {@linkplain
   * dev.synod.core.protocol.Protocol#equalAnswers equal answers}, the request goes to all nodes,
   * and the client gets the answer on which enough of them agree. The network may lose, duplicate
   * or delay requests and answers.
   *
   * @param ticket a name for the request, which comes back with the answer
   */
  void ask(NodeId to, long ticket, Request request);

  /**
   * Sets a timer, in place of the one with the same number.
   *
   * @param timer a small number, not negative
   * @param afterNanos the span until it expires, not negative
   */
  void wake(int timer, long afterNanos);

  /** Records the start of a call for the diagram. */
  void invoked(long call, Operation operation);

  /** Records the end of a call for the diagram. */
  void completed(long call, Outcome outcome);

  /** Ends {@link World#runUntil} after this step. The world can be run further. */
  void stop();
}
