package dev.synod.protocols.raft;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;

/** Events that faults can wait for, and that traces show. */
public sealed interface RaftMilestone extends NamedMilestone {

  /** All kinds, in the order of their declaration. */
  List<String> KINDS =
      NamedMilestone.kinds(
          BecameCandidate.class,
          VoteGranted.class,
          BecameLeader.class,
          SteppedDown.class,
          LogTruncated.class,
          Committed.class,
          SnapshotTaken.class,
          SnapshotInstalled.class,
          ConfigurationAppended.class,
          ConfigurationCommitted.class,
          TransferStarted.class,
          LeaseRead.class,
          ReadConfirmed.class);

  /** The node started an election. Its vote for itself is not durable yet. */
  record BecameCandidate(long term) implements RaftMilestone {}

  /** The node voted for another candidate. The vote is not durable yet. */
  record VoteGranted(long term, NodeId candidate) implements RaftMilestone {}

  /** The node won an election. */
  record BecameLeader(long term) implements RaftMilestone {}

  /** The node is not the leader of this term any more. */
  record SteppedDown(long term) implements RaftMilestone {}

  /** A follower removed entries that conflict with the leader's. */
  record LogTruncated(long fromIndex) implements RaftMilestone {}

  /** The leader committed the entries up to this index. */
  record Committed(long index) implements RaftMilestone {}

  /** The node took a snapshot and compacted its log. This is not durable yet. */
  record SnapshotTaken(long index) implements RaftMilestone {}

  /** The node installed the leader's snapshot. This is not durable yet. */
  record SnapshotInstalled(long index) implements RaftMilestone {}

  /** A configuration is in force at the leader. */
  record ConfigurationAppended(long index, ClusterConfiguration configuration)
      implements RaftMilestone {}

  /** The leader committed a configuration. */
  record ConfigurationCommitted(long index, ClusterConfiguration configuration)
      implements RaftMilestone {}

  /** The leader started a leadership transfer. */
  record TransferStarted(long term, NodeId to) implements RaftMilestone {}

  /** The leader answered a read by its lease. */
  record LeaseRead(long index) implements RaftMilestone {}

  /** The leader answered reads after a quorum confirmed its leadership. */
  record ReadConfirmed(long index) implements RaftMilestone {}
}
