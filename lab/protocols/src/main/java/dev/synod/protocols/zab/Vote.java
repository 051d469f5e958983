package dev.synod.protocols.zab;

import dev.synod.core.protocol.NodeId;

/**
 * A vote for a leader.
 *
 * @param leader the proposed peer
 * @param currentEpoch the last epoch whose initial history it has
 * @param zxid its last transaction
 */
record Vote(NodeId leader, long currentEpoch, long zxid) {

  /** The peer with the newer history wins; between equal ones the one with the greater id. */
  boolean isBetterThan(Vote other) {
    if (currentEpoch != other.currentEpoch) {
      return currentEpoch > other.currentEpoch;
    }
    if (zxid != other.zxid) {
      return zxid > other.zxid;
    }
    return leader.number() > other.leader.number();
  }
}
