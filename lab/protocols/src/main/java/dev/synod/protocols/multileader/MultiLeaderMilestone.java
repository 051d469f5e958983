package dev.synod.protocols.multileader;

import dev.synod.protocols.replication.NamedMilestone;

/** Events that faults can wait for. */
enum MultiLeaderMilestone implements NamedMilestone {
  /** An update was created, and no other member has it yet. */
  UPDATE_ISSUED,
  /** A write was acknowledged, and no other region has it yet. */
  REGION_HOLDS,
  /** A member received missing updates, which are not on its disk yet. */
  CAUGHT_UP
}
