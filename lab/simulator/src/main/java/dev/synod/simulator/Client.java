package dev.synod.simulator;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;

/**
 * A client of the store, on a machine of its own that never fails and has an exact clock. Like a
 * node, it acts only when it is called, and only through its port.
 */
public interface Client {

  /** The run starts. Called once. */
  void start(ClientPort port);

  /**
   * An answer arrived. It may be late, or a duplicate.
   *
   * @param from the node that answered
   * @param ticket the client's name for the request
   */
  void answered(NodeId from, long ticket, Response response, ClientPort port);

  /** A timer of the client expired. */
  void woken(int timer, ClientPort port);
}
