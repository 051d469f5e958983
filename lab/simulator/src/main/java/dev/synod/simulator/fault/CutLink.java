package dev.synod.simulator.fault;

import dev.synod.core.protocol.NodeId;

/**
 * A link that drops all messages from one node to another. Clients are on the side of their nearest
 * node.
 */
public record CutLink(NodeId from, NodeId to) {

  @Override
  public String toString() {
    return from + "→" + to;
  }
}
