package dev.synod.protocols.raft;

import dev.synod.core.protocol.Timer;

/** The timers of a node. */
enum RaftTimer implements Timer {
  /** Not a leader: checks for a leader, or an undecided election. */
  ELECTION,
  /** Leader: sends the next heartbeat. */
  HEARTBEAT,
  /** Leader: checks that a quorum answers. */
  CHECK_QUORUM,
  /** Leader: gives up a leadership transfer. */
  TRANSFER
}
