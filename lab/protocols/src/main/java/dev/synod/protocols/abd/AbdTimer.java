package dev.synod.protocols.abd;

import dev.synod.core.protocol.Timer;

/** The only timer of a node. */
enum AbdTimer implements Timer {
  /** Repeats unanswered requests, since messages may be lost. */
  RETRY
}
