package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.Timer;

/** The only timer of the node itself. Its groups have their own. */
enum PartitionedTimer implements Timer {
  /** Repeats unanswered requests, and moves slots. */
  TICK
}
