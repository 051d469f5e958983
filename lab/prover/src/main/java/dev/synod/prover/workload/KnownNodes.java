package dev.synod.prover.workload;

import dev.synod.core.protocol.NodeId;
import dev.synod.simulator.random.Prng;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the node for each request of a group of clients. */
final class KnownNodes {

  private final NodeSelector members;

  private final boolean hasLeader;
  private final boolean isOneProgram;
  private @Nullable NodeId leader;

  /**
   * @param members the nearest first
   * @param isOneProgram whether the clients share what they know, as those of an open loop do; a
   *     closed loop is many separate clients, some of which know only a former leader
   */
  KnownNodes(List<NodeId> members, boolean hasLeader, boolean isOneProgram, Prng random) {
    this.members = new NodeSelector(members, random);
    this.hasLeader = hasLeader;
    this.isOneProgram = isOneProgram;
  }

  /**
   * The node for a request that any member can answer. Clients of an open loop ask the nearest one;
   * some of a closed loop ask others, to see other replicas.
   */
  NodeId home() {
    return isOneProgram ? members.nearest() : members.first();
  }

  /** The node for a new session. */
  NodeId first() {
    return hasLeader ? members.first() : home();
  }

  /**
   * The node for a request to the leader.
   *
   * @param last the node that served the session last
   */
  NodeId leader(NodeId last) {
    NodeId shared = hasLeader ? leader : null;
    return isOneProgram && shared != null ? shared : last;
  }

  /** This node has opened a session or written. */
  void served(NodeId node) {
    leader = node;
  }

  /** The node to ask after one that did not answer. */
  NodeId another(NodeId than) {
    return members.another(than);
  }

  /** The node to ask after one that does not lead, and may have named the leader. */
  NodeId after(NodeId asked, @Nullable NodeId named) {
    return named == null || named.equals(asked) ? members.another(asked) : named;
  }
}
