package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.Timer;

/** The timers of a member. */
enum LeaderlessTimer implements Timer {
  /** Repeats unanswered requests, since messages may be lost and replicas be unavailable. */
  RETRY,
  /** Starts the next comparison of keys. */
  ANTI_ENTROPY
}
