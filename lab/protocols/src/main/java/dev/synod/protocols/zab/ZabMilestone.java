package dev.synod.protocols.zab;

import dev.synod.core.protocol.Milestone;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
sealed interface ZabMilestone extends Milestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      List.of(
          "looking",
          "elected",
          "epoch-chosen",
          "epoch-accepted",
          "truncated",
          "synchronized",
          "established",
          "committed",
          "snapshot-taken",
          "snapshot-installed");

  /** The peer has no leader. */
  record Looking(long acceptedEpoch) implements ZabMilestone {
    @Override
    public String kind() {
      return "looking";
    }
  }

  /** The peer was elected, and waits for followers. */
  record Elected(long acceptedEpoch) implements ZabMilestone {
    @Override
    public String kind() {
      return "elected";
    }
  }

  /** The leader chose an epoch. This is not durable yet. */
  record EpochChosen(long epoch) implements ZabMilestone {
    @Override
    public String kind() {
      return "epoch-chosen";
    }
  }

  /** A follower accepted an epoch. This is not durable yet. */
  record EpochAccepted(long epoch) implements ZabMilestone {
    @Override
    public String kind() {
      return "epoch-accepted";
    }
  }

  /** A follower removed transactions that the leader does not have. */
  record Truncated(long zxid) implements ZabMilestone {
    @Override
    public String kind() {
      return "truncated";
    }
  }

  /** A follower has the leader's initial history. This is not durable yet. */
  record Synchronized(long epoch) implements ZabMilestone {
    @Override
    public String kind() {
      return "synchronized";
    }
  }

  /** A quorum has the leader's initial history. */
  record Established(long epoch) implements ZabMilestone {
    @Override
    public String kind() {
      return "established";
    }
  }

  /** The leader committed the transactions up to this one. */
  record Committed(long zxid) implements ZabMilestone {
    @Override
    public String kind() {
      return "committed";
    }
  }

  /** The peer took a snapshot and compacted its history. This is not durable yet. */
  record SnapshotTaken(long zxid) implements ZabMilestone {
    @Override
    public String kind() {
      return "snapshot-taken";
    }
  }

  /** A follower installed the leader's snapshot. This is not durable yet. */
  record SnapshotInstalled(long zxid) implements ZabMilestone {
    @Override
    public String kind() {
      return "snapshot-installed";
    }
  }
}
