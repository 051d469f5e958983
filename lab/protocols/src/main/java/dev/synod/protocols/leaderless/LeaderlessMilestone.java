package dev.synod.protocols.leaderless;

import dev.synod.protocols.replication.NamedMilestone;

/** Events that faults can wait for. */
enum LeaderlessMilestone implements NamedMilestone {
  /** A write was sent to its replicas. */
  WRITE_BEGINS,
  /** A write was acknowledged. */
  WRITE_ENDS,
  /** A read found different versions. */
  COPIES_DIFFER,
  /** A member keeps a hint for an unavailable replica. */
  HINT_KEPT
}
