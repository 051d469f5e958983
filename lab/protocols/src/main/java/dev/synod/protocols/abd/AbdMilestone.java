package dev.synod.protocols.abd;

import dev.synod.protocols.replication.NamedMilestone;

/** Events that faults can wait for. */
enum AbdMilestone implements NamedMilestone {
  /** A write has its timestamp, and no node has stored it yet. */
  WRITE_BEGINS,
  /** A quorum has stored the version of a read or a write. */
  QUORUM_HOLDS
}
