package dev.synod.protocols.primary;

import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
sealed interface PrimaryMilestone extends NamedMilestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      NamedMilestone.kinds(
          LeaseTaken.class,
          Fenced.class,
          Promoted.class,
          Demoted.class,
          HandedOver.class,
          Acknowledged.class,
          Rewound.class,
          Restored.class,
          Degraded.class,
          SynchronousAgain.class);

  /** The member holds the leader lease. */
  record LeaseTaken(long epoch) implements PrimaryMilestone {}

  /** The member rejects earlier primaries. This is not durable yet. */
  record Fenced(long epoch) implements PrimaryMilestone {}

  /** The member is primary. */
  record Promoted(long epoch) implements PrimaryMilestone {}

  /** The member is not primary of this epoch any more. */
  record Demoted(long epoch) implements PrimaryMilestone {}

  /** The member asked another one to be primary. */
  record HandedOver(long epoch) implements PrimaryMilestone {}

  /** All writes up to this one are acknowledged. */
  record Acknowledged(long index) implements PrimaryMilestone {}

  /** The member removed entries that the primary never had. */
  record Rewound(long fromIndex, long entries) implements PrimaryMilestone {}

  /** The member installed a base backup. This is not durable yet. */
  record Restored(long index) implements PrimaryMilestone {}

  /** The primary acknowledges writes without any standby. */
  record Degraded(long index) implements PrimaryMilestone {}

  /** Enough standbys have caught up, and writes wait for them again. */
  record SynchronousAgain(long index) implements PrimaryMilestone {}
}
