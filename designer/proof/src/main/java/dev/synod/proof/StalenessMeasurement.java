package dev.synod.proof;

import dev.synod.core.evidence.Evidence.Staleness;
import dev.synod.core.evidence.Evidence.Visibility;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Predicted;
import dev.synod.design.architecture.Predicted.Visible;
import dev.synod.prover.campaign.Workers;
import dev.synod.prover.run.VisibilityRun;
import dev.synod.prover.run.VisibilitySamples;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Measures how soon simulated clients see the writes of others, and compares that with the design's
 * predictions.
 */
record StalenessMeasurement(DesignScenario calm, ClassDesign subject) {

  private static final long SECOND = 1_000_000_000;
  private static final int SEEDS = 8;
  private static final long SPAN_NANOS = 50 * SECOND;

  /** The minimum number of reads for a 99th percentile. */
  private static final int LEAST_READS = 1_000;

  /** The earliest reads are those within this span after the first possible instant. */
  private static final double SOON_MS = 0.5;

  /** The results by the reader's region. Empty if every read sees every write. */
  List<Staleness> measured(long firstSeed, int workers, BooleanSupplier stop) {
    if (subject.predicted().staleness().isEmpty()) {
      return List.of();
    }
    VisibilityRun visibility = calm.visibility();
    SortedMap<String, VisibilitySamples> all = new TreeMap<>();
    Workers.run(
        0,
        SEEDS,
        workers,
        position -> visibility.run(firstSeed + position, SPAN_NANOS, stop),
        seen -> {
          seen.forEach((region, samples) ->
              all.computeIfAbsent(region, none -> new VisibilitySamples()).addAll(samples));
          return true;
        },
        stop);
    List<Staleness> staleness = new ArrayList<>();
    for (Predicted.Staleness predicted : subject.predicted().staleness()) {
      VisibilitySamples seen = all.get(predicted.region());
      if (seen != null && seen.size() >= LEAST_READS) {
        staleness.add(beside(predicted, seen));
      }
    }
    return staleness;
  }

  private static Staleness beside(Predicted.Staleness predicted, VisibilitySamples seen) {
    double earliest = seen.earliestMs();
    return new Staleness(
        predicted.region(),
        earliest + SOON_MS / 2,
        new Visibility(share(predicted, earliest + SOON_MS / 2), predicted.p99Ms()),
        new Visibility(seen.share(earliest, earliest + SOON_MS), seen.millisUntil(0.99)),
        seen.size());
  }

  /** Interpolates the predicted curve. */
  private static double share(Predicted.Staleness predicted, double afterMs) {
    Visible before = new Visible(0, predicted.freshAtOnce());
    for (Visible point : predicted.curve()) {
      if (point.afterMs() >= afterMs) {
        double way = point.afterMs() - before.afterMs();
        double part = way > 0 ? (afterMs - before.afterMs()) / way : 1;
        return before.share() + part * (point.share() - before.share());
      }
      before = point;
    }
    return before.share();
  }
}
