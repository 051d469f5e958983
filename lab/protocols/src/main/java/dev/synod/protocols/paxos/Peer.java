package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;

/** The leader's view of another member. */
final class Peer {

  private static final long NEVER = Long.MIN_VALUE / 2;

  final NodeId node;
  private long ackedRound;
  private long ackedSentNanos = NEVER;
  private long stable;

  /** Initially true, so that a new member has a whole period to answer. */
  private boolean active = true;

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

  /** The latest round of heartbeats that the member answered. */
  long ackedRound() {
    return ackedRound;
  }

  /** The leader's clock when that round was sent. */
  long ackedSentNanos() {
    return ackedSentNanos;
  }

  /** The slot of the last snapshot on the member's disk. */
  long stable() {
    return stable;
  }

  boolean isActive() {
    return active;
  }

  void setActive(boolean heardOf) {
    active = heardOf;
  }
}
