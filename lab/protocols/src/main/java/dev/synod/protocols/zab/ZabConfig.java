package dev.synod.protocols.zab;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.replication.Compaction;
import dev.synod.protocols.replication.ConfigChecks;
import dev.synod.protocols.replication.Majority;
import dev.synod.protocols.store.SessionLimits;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration of an ensemble, equal for all peers.
 *
 * @param deployment the members, and the election timeout: 10 times the round trip to the farthest
 *     voter plus its fsync. Learners are observers, which do not count in quorums.
 * @param heartbeatNanos the interval of pings in nanoseconds, at most half of the election timeout.
 *     Usual: a tenth of it.
 * @param confirmedSyncs whether a quorum confirms the leader before a linearizable read. Usual:
 *     yes. ZooKeeper does without, and may return a stale value while the leader is partitioned.
 * @param compaction when a peer takes a snapshot. Usually 500 transactions stay, as in ZooKeeper.
 * @param outstandingTransactions the maximum number of uncommitted transactions, from 1; more are
 *     refused. Usual: 1,000, as in ZooKeeper.
 * @param firstCounter the counter of each epoch's first transaction, from 1 to {@link
 *     #HIGHEST_FIRST_COUNTER}. Usual: 1. With a high one, a short run uses up the counter.
 * @param sessions the limits of the store
 */
record ZabConfig(
    Deployment deployment,
    long heartbeatNanos,
    boolean confirmedSyncs,
    Compaction compaction,
    int outstandingTransactions,
    long firstCounter,
    SessionLimits sessions) {

  /** Leaves 32 transactions to an epoch, so that clients are served between elections. */
  static final long HIGHEST_FIRST_COUNTER = Zxid.LAST_COUNTER - 31;

  /** The maximum number of waiting reads at a peer; it refuses others. */
  static final int WAITING_READS = 10_000;

  /**
   * The maximum number of writes whose clients a peer remembers. The oldest get no answer beyond
   * it.
   */
  static final int WAITING_WRITES = 10_000;

  /**
   * Checks the limits.
   *
   * @throws IllegalArgumentException naming the field, what was found and what was expected
   */
  ZabConfig {
    ConfigChecks.between(
        "heartbeatNanos", heartbeatNanos, 1, deployment.electionTimeoutNanos() / 2);
    ConfigChecks.atLeast("outstandingTransactions", outstandingTransactions, 1);
    ConfigChecks.between("firstCounter", firstCounter, 1, HIGHEST_FIRST_COUNTER);
  }

  List<NodeId> voters() {
    return deployment.voters();
  }

  boolean isVoter(NodeId node) {
    return deployment.voters().contains(node);
  }

  /** Voters and observers. */
  List<NodeId> members() {
    return deployment.learners().isEmpty()
        ? deployment.voters()
        : Stream.concat(deployment.voters().stream(), deployment.learners().stream()).toList();
  }

  /** A majority of the voters. */
  int quorum() {
    return Majority.size(voters().size());
  }

  /** The timeout while clients are served; syncLimit in ZooKeeper. */
  long electionNanos() {
    return deployment.electionTimeoutNanos();
  }

  /** The timeout until clients are served; initLimit in ZooKeeper, and twice as long. */
  long synchronizationNanos() {
    return 2 * electionNanos();
  }

  /** How long a peer waits for a better vote; finalizeWait in ZooKeeper. */
  long settleNanos() {
    return Math.max(1, electionNanos() / 8);
  }

  /** The maximum number of transactions that are sent again at a time. */
  int repeatedTransactions() {
    return 64;
  }
}
