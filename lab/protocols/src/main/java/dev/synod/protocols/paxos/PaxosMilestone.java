package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Milestone;
import dev.synod.core.protocol.NodeId;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
public sealed interface PaxosMilestone extends Milestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      List.of(
          "ballot-begun",
          "promised",
          "became-leader",
          "stepped-down",
          "chosen",
          "hole-filled",
          "snapshot-taken",
          "snapshot-installed",
          "configuration-chosen",
          "configuration-in-force",
          "transfer-started",
          "lease-read",
          "read-confirmed");

  /** The node began phase 1 of a ballot. This is not durable yet. */
  record BallotBegun(Ballot ballot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "ballot-begun";
    }
  }

  /** The node promised the ballot of another node. This is not durable yet. */
  record PromiseMade(Ballot ballot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "promised";
    }
  }

  /** A quorum has promised the node's ballot. */
  record BecameLeader(Ballot ballot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "became-leader";
    }
  }

  /** The node does not lead under this ballot any more. */
  record SteppedDown(Ballot ballot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "stepped-down";
    }
  }

  /** All slots up to this one are chosen, as the leader found out. */
  record Chosen(long slot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "chosen";
    }
  }

  /** A new leader proposes a no-op for a slot without known proposals. */
  record HoleFilled(long slot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "hole-filled";
    }
  }

  /** The node took a snapshot. This is not durable yet. */
  record SnapshotTaken(long slot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "snapshot-taken";
    }
  }

  /** The node installed a snapshot of another node. This is not durable yet. */
  record SnapshotInstalled(long slot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "snapshot-installed";
    }
  }

  /** A configuration was chosen, and is in force from this slot on. */
  record ConfigurationChosen(long from, SlotConfiguration configuration) implements PaxosMilestone {
    @Override
    public String kind() {
      return "configuration-chosen";
    }
  }

  /** A configuration has chosen its first slot. */
  record ConfigurationInForce(long from, SlotConfiguration configuration)
      implements PaxosMilestone {
    @Override
    public String kind() {
      return "configuration-in-force";
    }
  }

  /** The leader started a leadership transfer. */
  record TransferStarted(Ballot ballot, NodeId to) implements PaxosMilestone {
    @Override
    public String kind() {
      return "transfer-started";
    }
  }

  /** The leader answered a read by its lease. */
  record LeaseRead(long slot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "lease-read";
    }
  }

  /** The leader answered reads after a quorum confirmed that it leads. */
  record ReadConfirmed(long slot) implements PaxosMilestone {
    @Override
    public String kind() {
      return "read-confirmed";
    }
  }
}
