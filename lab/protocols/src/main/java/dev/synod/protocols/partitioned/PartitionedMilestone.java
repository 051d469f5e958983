package dev.synod.protocols.partitioned;

import dev.synod.protocols.replication.NamedMilestone;

/** Events that faults can wait for. Each is at the node that moves the slot. */
enum PartitionedMilestone implements NamedMilestone {
  /** The table has a new owner for a slot. */
  MOVE_BEGUN,
  /** Neither the old nor the new group serves the slot. */
  SLOT_FROZEN,
  /** The new group has the slot. */
  SLOT_TAKEN,
  /** The old group has removed the content. */
  SLOT_RELEASED
}
