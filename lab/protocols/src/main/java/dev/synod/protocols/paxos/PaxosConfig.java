package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.NodeId;

/**
 * The configuration of a cluster, equal for all nodes.
 *
 * @param deployment the initial members, the election timeout, and the bound on clock drift. A node
 *     begins a ballot after one to two election timeouts without a leader. Usual: 10 times the
 *     round trip to the farthest voter plus its fsync; at most one hour.
 * @param heartbeatNanos the interval of heartbeats in nanoseconds. Usual: a tenth of the election
 *     timeout; at most half of it.
 * @param leaseReads whether the leader answers linearizable reads without a quorum while its lease
 *     lasts. Usual: no. Needs clocks with bounded drift, and is refused otherwise.
 * @param windowSlots how many slots after the chosen ones may be proposed, from 1, and after how
 *     many slots a configuration is in force: alpha in "Paxos Made Simple". Usual: 256.
 * @param batchSlots the maximum number of slots in an Accept, from 1. Usual: 64.
 * @param pipelineMessages the maximum number of Accepts in flight, from 1. Usual: 64.
 * @param queuedCommands the maximum number of commands that wait at the leader, from 1; it refuses
 *     further ones. Usual: 10,000.
 * @param compactionSlots the number of slots between snapshots, from 1. Usual: 10,000.
 * @param retainedSlots how many slots before the snapshot stay in memory, from 0, so that a node
 *     slightly behind needs no snapshot. Usual: 1,000.
 * @param sessionLimit the maximum number of client sessions, from 1. Usual: 10,000.
 * @param answerLimit the maximum number of unacknowledged answers of a session, from 1. Usual: 64.
 */
public record PaxosConfig(
    Deployment deployment,
    long heartbeatNanos,
    boolean leaseReads,
    int windowSlots,
    int batchSlots,
    int pipelineMessages,
    int queuedCommands,
    int compactionSlots,
    int retainedSlots,
    int sessionLimit,
    int answerLimit) {

  /** The maximum number of waiting reads at a node; it refuses others. */
  static final int WAITING_READS = 10_000;

  /** The maximum clock drift with which leases are useful. */
  static final long DRIFT_LIMIT = 500_000;

  private static final long HOUR_NANOS = 3_600_000_000_000L;

  /**
   * Checks the limits.
   *
   * @throws IllegalArgumentException naming the field, what was found and what was expected
   */
  public PaxosConfig {
    long electionNanos = deployment.electionTimeoutNanos();
    check("electionTimeoutNanos", electionNanos, 2, HOUR_NANOS);
    check("heartbeatNanos", heartbeatNanos, 1, electionNanos / 2);
    check("windowSlots", windowSlots, 1, 1 << 16);
    check("batchSlots", batchSlots, 1, Integer.MAX_VALUE);
    check("pipelineMessages", pipelineMessages, 1, 1 << 16);
    check("queuedCommands", queuedCommands, 1, Integer.MAX_VALUE);
    check("compactionSlots", compactionSlots, 1, Integer.MAX_VALUE);
    check("retainedSlots", retainedSlots, 0, Integer.MAX_VALUE);
    check("sessionLimit", sessionLimit, 1, Integer.MAX_VALUE);
    check("answerLimit", answerLimit, 1, Integer.MAX_VALUE);
    for (NodeId learner : deployment.learners()) {
      if (deployment.voters().contains(learner)) {
        throw new IllegalArgumentException(
            "learners: found " + learner + ", which is a voter, expected others");
      }
    }
    if (leaseReads) {
      check(
          "clockDriftPerMillion, for lease reads",
          deployment.clockDriftPerMillion(),
          0,
          DRIFT_LIMIT);
    }
  }

  private static void check(String field, long found, long low, long high) {
    if (found < low || found > high) {
      throw new IllegalArgumentException(
          field + ": found " + found + ", expected " + low + " to " + high);
    }
  }

  /** The usual configuration for a deployment. */
  public static PaxosConfig usual(Deployment deployment) {
    return new PaxosConfig(
        deployment,
        Math.max(1, deployment.electionTimeoutNanos() / 10),
        false,
        256,
        64,
        64,
        10_000,
        10_000,
        1_000,
        10_000,
        64);
  }

  /** The minimum time without a leader after which a node promises or begins another ballot. */
  long electionNanos() {
    return deployment.electionTimeoutNanos();
  }

  /**
   * The duration of a lease on the leader's clock, from the sending of the heartbeats that a quorum
   * answered. Nodes that answered promise no other ballot for an election timeout of their own
   * clocks. Even if their clocks are fast and the leader's is slow by the maximum drift, the lease
   * ends first.
   */
  long leaseNanos() {
    long drift = deployment.clockDriftPerMillion();
    return electionNanos() * (1_000_000 - drift) / (1_000_000 + drift);
  }
}
