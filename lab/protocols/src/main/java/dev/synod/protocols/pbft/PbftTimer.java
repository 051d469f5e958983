package dev.synod.protocols.pbft;

import dev.synod.core.protocol.Timer;

/** The timers of a member. */
enum PbftTimer implements Timer {
  /** A request was not executed in time, or a new view did not start in time. */
  VIEW_CHANGE,
  /** Sends the member's status, since messages may be lost. */
  STATUS
}
