package dev.synod.protocols.multileader;

import dev.synod.core.protocol.Timer;

/** The only timer of a member. */
enum MultiLeaderTimer implements Timer {
  /** Repeats unanswered requests, and starts the next comparison. */
  ROUND
}
