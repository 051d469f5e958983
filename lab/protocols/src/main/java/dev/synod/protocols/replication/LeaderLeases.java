package dev.synod.protocols.replication;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import java.util.List;

/**
 * Leases by which a leader answers reads without a quorum. They need clocks with bounded drift
 * (Gray and Cheriton, Leases, SOSP 1989).
 */
public final class LeaderLeases {

  /** The greatest clock drift with which leases are useful, in parts per million. */
  static final long DRIFT_LIMIT = 500_000;

  private LeaderLeases() {}

  /** Whether the clocks of a deployment allow leases. */
  public static boolean arePossible(Deployment deployment) {
    long drift = deployment.clockDriftPerMillion();
    return drift >= 0 && drift <= DRIFT_LIMIT;
  }

  /** The option {@code lease-reads}. Usual: no, which is the only value without such clocks. */
  public static boolean chosen(Deployment deployment, Family.Choices choices) {
    return arePossible(deployment)
        ? choices.either("lease-reads", false)
        : choices.word("lease-reads", List.of("no"), "no").equals("yes");
  }

  /**
   * The duration of a lease on the leader's clock, from the sending of the heartbeats that a quorum
   * answered. Nodes that answered support no other leader for an election timeout of their own
   * clocks. Even if their clocks are fast and the leader's is slow by the maximum drift, the lease
   * ends first.
   */
  public static long nanos(Deployment deployment) {
    long drift = deployment.clockDriftPerMillion();
    return deployment.electionTimeoutNanos() * (1_000_000 - drift) / (1_000_000 + drift);
  }
}
