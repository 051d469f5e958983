package dev.synod.protocols.adapter;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import java.util.function.Consumer;

/**
 * Connects one instance of a library to the simulated network and clients. A crash discards the
 * adapter. Messages and requests are delivered as tasks of the {@linkplain NodeEnvironment#executor
 * node's executor}.
 */
public interface Adapter {

  /** Passes the library a message that a peer has {@linkplain NodeEnvironment#send sent}. */
  void received(NodeId from, Object message);

  /**
   * Passes the library a client request.
   *
   * @param reply sends the response, now or in a later task; do not call it if the outcome is
   *     unknown
   */
  void requested(Request request, Consumer<Response> reply);

  /** Returns a short description of the state, such as {@code leader term 3 commit 17}. */
  String summary();
}
