package dev.synod.protocols.zab;

import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
sealed interface ZabMilestone extends NamedMilestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      NamedMilestone.kinds(
          Looking.class,
          Elected.class,
          EpochChosen.class,
          EpochAccepted.class,
          Truncated.class,
          Synchronized.class,
          Established.class,
          Committed.class,
          SnapshotTaken.class,
          SnapshotInstalled.class);

  /** The peer has no leader. */
  record Looking(long acceptedEpoch) implements ZabMilestone {}

  /** The peer was elected, and waits for followers. */
  record Elected(long acceptedEpoch) implements ZabMilestone {}

  /** The leader chose an epoch. This is not durable yet. */
  record EpochChosen(long epoch) implements ZabMilestone {}

  /** A follower accepted an epoch. This is not durable yet. */
  record EpochAccepted(long epoch) implements ZabMilestone {}

  /** A follower removed transactions that the leader does not have. */
  record Truncated(long zxid) implements ZabMilestone {}

  /** A follower has the leader's initial history. This is not durable yet. */
  record Synchronized(long epoch) implements ZabMilestone {}

  /** A quorum has the leader's initial history. */
  record Established(long epoch) implements ZabMilestone {}

  /** The leader committed the transactions up to this one. */
  record Committed(long zxid) implements ZabMilestone {}

  /** The peer took a snapshot and compacted its history. This is not durable yet. */
  record SnapshotTaken(long zxid) implements ZabMilestone {}

  /** A follower installed the leader's snapshot. This is not durable yet. */
  record SnapshotInstalled(long zxid) implements ZabMilestone {}
}
