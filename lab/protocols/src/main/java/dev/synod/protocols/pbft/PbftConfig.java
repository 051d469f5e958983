package dev.synod.protocols.pbft;

import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.store.SessionLimits;
import java.util.List;

/**
 * The configuration of a cluster.
 *
 * @param members in the order in which they are primaries
 * @param batchRequests the maximum number of requests in a pre-prepare
 * @param parallelBatches the maximum number of concurrent batches; further requests wait for the
 *     next batch
 * @param checkpointInterval the number of sequence numbers between checkpoints
 * @param timeoutNanos how long a backup waits for the execution of a request before a view change;
 *     it doubles after each view without progress
 * @param firstView the view in which the members start, usually 0
 * @param sessions the limits of the store
 */
record PbftConfig(
    List<NodeId> members,
    int batchRequests,
    int parallelBatches,
    int checkpointInterval,
    long timeoutNanos,
    long firstView,
    SessionLimits sessions) {

  PbftConfig {
    members = List.copyOf(members);
  }

  /** f: the maximum number of faulty members. */
  int faulty() {
    return (members.size() - 1) / 3;
  }

  /**
   * The size of a quorum. Any two quorums have f + 1 members in common, and at least one of these
   * is honest. With 3f + 1 members it is 2f + 1.
   */
  int quorum() {
    return (members.size() + faulty()) / 2 + 1;
  }

  boolean isMember(NodeId node) {
    int number = node.number(); // usually its place among the members
    return (number < members.size() && members.get(number).number() == number)
        || members.contains(node);
  }

  NodeId primary(long view) {
    return members.get((int) (view % members.size()));
  }

  /** The number of usable sequence numbers above the stable checkpoint. */
  int window() {
    return 3 * checkpointInterval;
  }

  /**
   * How many of them the primary assigns. Backups learn of a stable checkpoint a little later than
   * the primary, and would drop its next pre-prepares if it used the whole window.
   */
  int assignable() {
    return window() - checkpointInterval;
  }
}
