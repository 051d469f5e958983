package dev.synod.protocols.partitioned;

import dev.synod.core.protocol.Milestone;
import java.util.List;

/** Events that faults can wait for. Each is at the node that moves the slot. */
enum PartitionedMilestone implements Milestone {
  /** The table has a new owner for a slot. */
  MOVE_BEGUN,
  /** Neither the old nor the new group serves the slot. */
  SLOT_FROZEN,
  /** The new group has the slot. */
  SLOT_TAKEN,
  /** The old group has removed the content. */
  SLOT_RELEASED;

  static final List<String> KINDS =
      List.of(MOVE_BEGUN.kind(), SLOT_FROZEN.kind(), SLOT_TAKEN.kind(), SLOT_RELEASED.kind());

  @Override
  public String kind() {
    return switch (this) {
      case MOVE_BEGUN -> "move-begun";
      case SLOT_FROZEN -> "slot-frozen";
      case SLOT_TAKEN -> "slot-taken";
      case SLOT_RELEASED -> "slot-released";
    };
  }
}
