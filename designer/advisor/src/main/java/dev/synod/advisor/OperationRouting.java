package dev.synod.advisor;

import dev.synod.advisor.placement.Placement;
import dev.synod.advisor.placement.PlacementLatency;
import dev.synod.advisor.placement.ReadPolicy;
import dev.synod.design.architecture.OperationDesign.AnsweredBy;

/** Which copy answers an operation, and how fast. */
final class OperationRouting {

  private OperationRouting() {}

  static AnsweredBy by(OperationNeed need, ReadPolicy readPolicy) {
    return switch (readPolicy) {
      case ReadPolicy.FromQuorum quorums -> AnsweredBy.REGION_QUORUM;
      case ReadPolicy.FromLeader latest -> AnsweredBy.LEADER;
      case ReadPolicy.FromNearest nearest ->
          need.mayBeOld() ? AnsweredBy.NEAREST_COPY : AnsweredBy.LEADER;
    };
  }

  /** Whether the answering copy may lack acknowledged writes. */
  static boolean mayLag(OperationNeed need, ReadPolicy readPolicy) {
    return !need.writes() && by(need, readPolicy) != AnsweredBy.LEADER;
  }

  /** The latency for clients of a region at the 99th percentile, in nanoseconds. */
  static double p99(
      PlacementLatency latencies,
      Placement placement,
      ReadPolicy readPolicy,
      OperationNeed need,
      String region) {
    if (need.writes()) {
      return latencies.write(placement, readPolicy, region);
    }
    return by(need, readPolicy) == AnsweredBy.LEADER
        ? latencies.latestRead(placement, region)
        : latencies.nearRead(placement, readPolicy, region);
  }
}
