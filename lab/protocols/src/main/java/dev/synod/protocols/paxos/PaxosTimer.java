package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Timer;

/** The timers of a node. */
enum PaxosTimer implements Timer {
  /** Not a leader: checks for a leader, or an undecided ballot. */
  ELECTION,
  /** Leader: sends the next heartbeat. */
  HEARTBEAT,
  /** Leader: checks that a quorum answers. */
  CHECK_QUORUM,
  /** Leader: gives up a leadership transfer. */
  TRANSFER
}
