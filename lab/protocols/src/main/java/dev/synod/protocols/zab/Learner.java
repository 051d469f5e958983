package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;

/** The leader's view of a peer that follows it, including itself. */
final class Learner {

  final NodeId node;

  /** Whether the peer has connected. */
  boolean connected;

  /**
   * Whether the peer accepted the epoch from this leader, and not from another one with the same
   * number.
   */
  boolean pledged;

  /** The peer's last transaction at that time. */
  long zxid;

  /** Whether the peer was sent the initial history, so that it gets further transactions. */
  boolean receives;

  /** Whether the peer was told to serve clients. */
  boolean upToDate;

  /**
   * The peer's history durably equals the leader's up to this transaction; unknown before it has
   * the initial history.
   */
  long acked = Zxid.UNKNOWN;

  /** The latest round of pings that the peer answered. */
  long round;

  /** The leader's clock when the peer last answered. */
  long heardNanos;

  Learner(NodeId node) {
    this.node = node;
  }
}
