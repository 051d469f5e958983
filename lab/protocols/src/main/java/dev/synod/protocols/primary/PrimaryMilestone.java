package dev.synod.protocols.primary;

import dev.synod.core.protocol.Milestone;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
sealed interface PrimaryMilestone extends Milestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      List.of(
          "lease-taken",
          "fenced",
          "promoted",
          "demoted",
          "handed-over",
          "acknowledged",
          "rewound",
          "restored",
          "degraded",
          "synchronous-again");

  /** The member holds the leader lease. */
  record LeaseTaken(long epoch) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "lease-taken";
    }
  }

  /** The member rejects earlier primaries. This is not durable yet. */
  record Fenced(long epoch) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "fenced";
    }
  }

  /** The member is primary. */
  record Promoted(long epoch) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "promoted";
    }
  }

  /** The member is not primary of this epoch any more. */
  record Demoted(long epoch) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "demoted";
    }
  }

  /** The member asked another one to be primary. */
  record HandedOver(long epoch) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "handed-over";
    }
  }

  /** All writes up to this one are acknowledged. */
  record Acknowledged(long index) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "acknowledged";
    }
  }

  /** The member removed entries that the primary never had. */
  record Rewound(long fromIndex, long entries) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "rewound";
    }
  }

  /** The member installed a base backup. This is not durable yet. */
  record Restored(long index) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "restored";
    }
  }

  /** The primary acknowledges writes without any standby. */
  record Degraded(long index) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "degraded";
    }
  }

  /** Enough standbys have caught up, and writes wait for them again. */
  record SynchronousAgain(long index) implements PrimaryMilestone {
    @Override
    public String kind() {
      return "synchronous-again";
    }
  }
}
