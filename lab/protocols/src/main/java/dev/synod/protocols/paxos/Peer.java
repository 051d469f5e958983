package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;

/** The leader's view of another member. */
final class Peer {

  private static final long NEVER = Long.MIN_VALUE / 2;

  final NodeId node;

  /** The latest round of heartbeats that the member answered. */
  long ackedRound;

  /** The leader's clock when that round was sent. */
  long ackedSentNanos = NEVER;

  /** The slot of the last snapshot on the member's disk. */
  long stable;

  /** Initially true, so that a new member has a whole period to answer. */
  boolean active = true;

  Peer(NodeId node) {
    this.node = node;
  }

  void heard(PaxosMessage.HeartbeatReply reply) {
    stable = Math.max(stable, reply.stable());
    if (reply.round() > ackedRound) {
      ackedRound = reply.round();
      ackedSentNanos = reply.sentNanos();
    }
  }
}
