package dev.synod.protocols.pbft;

import dev.synod.protocols.replication.NamedMilestone;

/** Events that faults can wait for. */
enum PbftMilestone implements NamedMilestone {
  /** The primary assigned a number to a batch. No backup knows it yet. */
  PRE_PREPARED,
  /** A member has a prepared certificate that is not durable yet. */
  PREPARED,
  /** A member committed a batch. */
  COMMITTED,
  /** A member took a checkpoint that is not durable yet. */
  CHECKPOINT_TAKEN,
  /** A checkpoint is stable, as a member found out. */
  CHECKPOINT_STABLE,
  /** A member leaves its view. */
  VIEW_CHANGE,
  /** A member enters the next view. */
  NEW_VIEW,
  /** A member installed the state of another. */
  STATE_TRANSFERRED
}
