package dev.synod.protocols.zab;

import dev.synod.core.protocol.Timer;

/** The timers of a peer. */
enum ZabTimer implements Timer {
  /**
   * Expires once per heartbeat interval in every phase. Messages that may be lost are sent again.
   */
  TICK,
  /** No better vote has arrived for a while. */
  DECIDE
}
