package dev.synod.protocols.paxos;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
public sealed interface PaxosMilestone extends NamedMilestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      NamedMilestone.kinds(
          BallotBegun.class,
          Promised.class,
          BecameLeader.class,
          SteppedDown.class,
          Chosen.class,
          HoleFilled.class,
          SnapshotTaken.class,
          SnapshotInstalled.class,
          ConfigurationChosen.class,
          ConfigurationInForce.class,
          TransferStarted.class,
          LeaseRead.class,
          ReadConfirmed.class);

  /** The node began phase 1 of a ballot. This is not durable yet. */
  record BallotBegun(Ballot ballot) implements PaxosMilestone {}

  /** The node promised the ballot of another node. This is not durable yet. */
  record Promised(Ballot ballot) implements PaxosMilestone {}

  /** A quorum has promised the node's ballot. */
  record BecameLeader(Ballot ballot) implements PaxosMilestone {}

  /** The node does not lead under this ballot any more. */
  record SteppedDown(Ballot ballot) implements PaxosMilestone {}

  /** All slots up to this one are chosen, as the leader found out. */
  record Chosen(long slot) implements PaxosMilestone {}

  /** A new leader proposes a no-op for a slot without known proposals. */
  record HoleFilled(long slot) implements PaxosMilestone {}

  /** The node took a snapshot. This is not durable yet. */
  record SnapshotTaken(long slot) implements PaxosMilestone {}

  /** The node installed a snapshot of another node. This is not durable yet. */
  record SnapshotInstalled(long slot) implements PaxosMilestone {}

  /** A configuration was chosen, and is in force from this slot on. */
  record ConfigurationChosen(long from, SlotConfiguration configuration)
      implements PaxosMilestone {}

  /** A configuration has chosen its first slot. */
  record ConfigurationInForce(long from, SlotConfiguration configuration)
      implements PaxosMilestone {}

  /** The leader started a leadership transfer. */
  record TransferStarted(Ballot ballot, NodeId to) implements PaxosMilestone {}

  /** The leader answered a read by its lease. */
  record LeaseRead(long slot) implements PaxosMilestone {}

  /** The leader answered reads after a quorum confirmed that it leads. */
  record ReadConfirmed(long slot) implements PaxosMilestone {}
}
