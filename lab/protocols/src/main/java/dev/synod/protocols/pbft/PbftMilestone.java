package dev.synod.protocols.pbft;

import dev.synod.core.protocol.Milestone;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Events that faults can wait for. */
enum PbftMilestone implements Milestone {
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
  STATE_TRANSFERRED;

  static final List<String> KINDS = Arrays.stream(values()).map(PbftMilestone::kind).toList();

  private final String kind = name().toLowerCase(Locale.ROOT).replace('_', '-');

  @Override
  public String kind() {
    return kind;
  }
}
