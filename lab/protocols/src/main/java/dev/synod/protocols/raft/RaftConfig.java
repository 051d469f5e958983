package dev.synod.protocols.raft;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.NodeId;

/**
 * The configuration of a Raft cluster, equal for all nodes.
 *
 * @param deployment the initial members, the election timeout, and the bound on clock drift.
 *     Elections start after one to two election timeouts without a leader. Usual: 10 times the
 *     round trip to the farthest voter plus its fsync; at most one hour. Too short: needless
 *     elections, so no progress; too long: long outages after crashes.
 * @param heartbeatNanos the interval of heartbeats in nanoseconds. Usual: a tenth of the election
 *     timeout; at most half of it. Too long: one lost heartbeat starts an election; too short:
 *     load.
 * @param preVote whether a node asks if it could win before it starts an election. Usual: yes.
 *     Without it, a node that returns from a partition interrupts the leader once.
 * @param leaseReads whether the leader answers linearizable reads without a quorum while its lease
 *     lasts. Usual: no. Needs clocks with bounded drift, and is refused otherwise; reads are stale
 *     if a clock exceeds the bound. Restarted nodes do not vote for an election timeout.
 * @param batchEntries the maximum number of entries in an AppendEntries, from 1. Usual: 64. Too
 *     few: many messages; too many: a follower that catches up blocks the link.
 * @param pipelineMessages the maximum number of AppendEntries in flight to a follower, from 1.
 *     Usual: 64. One means stop and wait: a batch per round trip.
 * @param compactionEntries the number of applied entries between snapshots, from 1. Usual: 10,000.
 *     Too few: copying; too many: memory, and slow restarts.
 * @param retainedEntries how many entries before the snapshot stay in memory, from 0, so that a
 *     follower slightly behind needs no snapshot. Usual: 1,000.
 * @param uncommittedEntries the maximum number of uncommitted entries of a leader, from 1; it
 *     refuses requests beyond it. Usual: 10,000. Limits memory while no quorum answers.
 * @param sessionLimit the maximum number of client sessions, from 1. Usual: 10,000. Further clients
 *     expire the sessions of others.
 * @param answerLimit the maximum number of unacknowledged answers of a session, from 1. Usual: 64.
 *     A client must not have more concurrent operations.
 */
public record RaftConfig(
    Deployment deployment,
    long heartbeatNanos,
    boolean preVote,
    boolean leaseReads,
    int batchEntries,
    int pipelineMessages,
    int compactionEntries,
    int retainedEntries,
    int uncommittedEntries,
    int sessionLimit,
    int answerLimit) {

  /**
   * The maximum number of waiting reads at a node, as a leader and as a follower each; it refuses
   * others. Limits memory while there is no leader or quorum.
   */
  public static final int WAITING_READS = 10_000;

  private static final long HOUR_NANOS = 3_600_000_000_000L;

  /**
   * Checks the limits.
   *
   * @throws IllegalArgumentException naming the field, what was found and what was expected
   */
  public RaftConfig {
    long electionNanos = deployment.electionTimeoutNanos();
    check("electionTimeoutNanos", electionNanos, 2, HOUR_NANOS);
    check("heartbeatNanos", heartbeatNanos, 1, electionNanos / 2);
    check("batchEntries", batchEntries, 1, Integer.MAX_VALUE);
    check("pipelineMessages", pipelineMessages, 1, 1 << 16);
    check("compactionEntries", compactionEntries, 1, Integer.MAX_VALUE);
    check("retainedEntries", retainedEntries, 0, Integer.MAX_VALUE);
    check("uncommittedEntries", uncommittedEntries, 1, Integer.MAX_VALUE);
    check("sessionLimit", sessionLimit, 1, Integer.MAX_VALUE);
    check("answerLimit", answerLimit, 1, Integer.MAX_VALUE);
    for (NodeId learner : deployment.learners()) {
      if (deployment.voters().contains(learner)) {
        throw new IllegalArgumentException(
            "learners: found " + learner + ", which is a voter, expected others");
      }
    }
    if (leaseReads) {
      check("clockDriftPerMillion, for lease reads", deployment.clockDriftPerMillion(), 0, 500_000);
    }
  }

  private static void check(String field, long found, long low, long high) {
    if (found < low || found > high) {
      throw new IllegalArgumentException(
          field + ": found " + found + ", expected " + low + " to " + high);
    }
  }

  /** The usual configuration for a deployment. */
  public static RaftConfig usual(Deployment deployment) {
    return new RaftConfig(
        deployment,
        Math.max(1, deployment.electionTimeoutNanos() / 10),
        true,
        false,
        64,
        64,
        10_000,
        1_000,
        10_000,
        10_000,
        64);
  }

  /** This configuration with or without pre-votes. */
  public RaftConfig withPreVote(boolean pre) {
    return new RaftConfig(
        deployment,
        heartbeatNanos,
        pre,
        leaseReads,
        batchEntries,
        pipelineMessages,
        compactionEntries,
        retainedEntries,
        uncommittedEntries,
        sessionLimit,
        answerLimit);
  }

  /** This configuration with or without lease reads. */
  public RaftConfig withLeaseReads(boolean lease) {
    return new RaftConfig(
        deployment,
        heartbeatNanos,
        preVote,
        lease,
        batchEntries,
        pipelineMessages,
        compactionEntries,
        retainedEntries,
        uncommittedEntries,
        sessionLimit,
        answerLimit);
  }

  /** This configuration with another heartbeat interval. */
  public RaftConfig withHeartbeat(long nanos) {
    return new RaftConfig(
        deployment,
        nanos,
        preVote,
        leaseReads,
        batchEntries,
        pipelineMessages,
        compactionEntries,
        retainedEntries,
        uncommittedEntries,
        sessionLimit,
        answerLimit);
  }

  /** This configuration with other limits of replication. */
  public RaftConfig withReplication(int batch, int pipeline, int uncommitted) {
    return new RaftConfig(
        deployment,
        heartbeatNanos,
        preVote,
        leaseReads,
        batch,
        pipeline,
        compactionEntries,
        retainedEntries,
        uncommitted,
        sessionLimit,
        answerLimit);
  }

  /** This configuration with other times of compaction. */
  public RaftConfig withCompaction(int every, int retained) {
    return new RaftConfig(
        deployment,
        heartbeatNanos,
        preVote,
        leaseReads,
        batchEntries,
        pipelineMessages,
        every,
        retained,
        uncommittedEntries,
        sessionLimit,
        answerLimit);
  }

  /** This configuration with other limits of sessions. */
  public RaftConfig withSessions(int sessions, int answers) {
    return new RaftConfig(
        deployment,
        heartbeatNanos,
        preVote,
        leaseReads,
        batchEntries,
        pipelineMessages,
        compactionEntries,
        retainedEntries,
        uncommittedEntries,
        sessions,
        answers);
  }

  /** The minimum time without a leader after which a node may vote or start an election. */
  long electionNanos() {
    return deployment.electionTimeoutNanos();
  }

  /**
   * The duration of a lease on the leader's clock, from the sending of the heartbeats that a quorum
   * answered. Nodes that answered do not vote for an election timeout of their own clocks. Even if
   * their clocks are fast and the leader's is slow by the maximum drift, the lease ends first.
   */
  long leaseNanos() {
    long drift = deployment.clockDriftPerMillion();
    return electionNanos() * (1_000_000 - drift) / (1_000_000 + drift);
  }
}
