package dev.synod.advisor.transaction;

import dev.synod.advisor.latency.Distribution;
import dev.synod.advisor.latency.PredictedLatencies;
import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.Predicted;
import dev.synod.design.architecture.TransactionDesign.Latency;
import dev.synod.design.architecture.TransactionDesign.Pattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** How long a transaction takes, for the clients of each region that calls every step. */
final class TransactionLatency {

  private TransactionLatency() {}

  static List<Latency> of(Pattern pattern, List<PlannedStep> parts) {
    List<Latency> latencies = new ArrayList<>();
    for (String region : callers(parts)) {
      List<Predicted.Latency> steps =
          parts.stream()
              .map(part -> step(pattern, part, region))
              .flatMap(Optional::stream)
              .toList();
      if (steps.size() == parts.size()) {
        latencies.add(latency(region, steps, pattern == Pattern.TWO_PHASE_COMMIT ? 2 : 0));
      }
    }
    return latencies;
  }

  /** The regions that call every step. */
  private static List<String> callers(List<PlannedStep> parts) {
    return parts.getFirst().operation().rate().keySet().stream()
        .filter(region ->
            parts.stream().allMatch(part -> part.operation().rate().getOrDefault(region, 0.0) > 0))
        .toList();
  }

  private static Optional<Predicted.Latency> step(
      Pattern pattern, PlannedStep part, String region) {
    Optional<Predicted.Latency> there =
        PredictedLatencies.find(part.design(), part.operation(), region);
    return pattern == Pattern.ESCROW ? there.flatMap(ignored -> besideLeader(part)) : there;
  }

  /** The latency of the clients nearest to the leader, which with escrow applies to all clients. */
  private static Optional<Predicted.Latency> besideLeader(PlannedStep part) {
    return part.operation().rate().keySet().stream()
        .map(region -> PredictedLatencies.find(part.design(), part.operation(), region))
        .flatMap(Optional::stream)
        .min(Comparator.comparingDouble(Predicted.Latency::p99Ms));
  }

  private static Latency latency(String region, List<Predicted.Latency> steps, int rounds) {
    Distribution whole = PredictedLatencies.sequence(steps, rounds);
    return new Latency(
        region, millis(whole.quantile(0.5)), millis(whole.quantile(0.99)), Basis.COMPUTED);
  }

  private static double millis(double nanos) {
    return Math.rint(nanos / 1e3) / 1e3;
  }
}
