package dev.synod.prover.workload;

import dev.synod.core.protocol.NodeId;
import dev.synod.simulator.random.Prng;
import java.util.List;

/**
 * Selects the nodes for requests. Clients prefer the first node, so that each group sees the
 * cluster from one side.
 */
record NodeSelector(List<NodeId> nodes, Prng random) {

  private static final int FIRST_AT_FIRST_PER_MILLION = 800_000;
  private static final int BACK_TO_FIRST_PER_MILLION = 700_000;

  NodeSelector {
    nodes = List.copyOf(nodes);
  }

  /** The first node. */
  NodeId nearest() {
    return nodes.getFirst();
  }

  /** The node for a new session. */
  NodeId first() {
    return random.chance(FIRST_AT_FIRST_PER_MILLION) ? nodes.getFirst() : any();
  }

  /** The next node for a session that this node did not serve. */
  NodeId another(NodeId than) {
    NodeId chosen = random.chance(BACK_TO_FIRST_PER_MILLION) ? nodes.getFirst() : any();
    while (chosen.equals(than) && nodes.size() > 1) {
      chosen = any();
    }
    return chosen;
  }

  private NodeId any() {
    return random.any(nodes);
  }
}
