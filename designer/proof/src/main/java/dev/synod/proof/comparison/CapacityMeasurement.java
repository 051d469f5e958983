package dev.synod.proof.comparison;

import dev.synod.core.evidence.Comparison.Capacity;
import dev.synod.core.evidence.Comparison.Step;
import dev.synod.core.evidence.Evidence.Percentiles;
import dev.synod.prover.workload.HistoryRecorder.Sample;
import java.util.ArrayList;
import java.util.List;

/** Measures the maximum throughput of a protocol. */
record CapacityMeasurement(ComparedProtocol compared, long seed, int turn) {

  private static final long SECOND = 1_000_000_000;
  private static final double FIRST = 0.04;
  private static final double GREATEST_GROWTH = 4;
  private static final double PART_OF_THE_REST = 0.7;
  private static final double NEAR = 1.03;
  private static final double FULL = 0.97;
  private static final double SATURATED = 0.995;
  private static final double ANSWERED_OF_MOST = 0.97;
  private static final double ANSWERED_OF_ASKED = 0.75;
  private static final double LEAST_PER_SECOND = 1;

  /** More operations per second would take minutes to simulate. */
  private static final double MOST_PER_SECOND = 200_000;

  private static final int KEYS = 10_000;

  /**
   * The measured span in writes that a node can process, long enough for a random error below 2 %.
   */
  private static final double WRITES = 5_000;

  private static final double FEWEST = 200;

  /**
   * Raises the load until the busiest node is almost saturated. Beyond saturation fewer operations
   * may be answered than before: then a load in between is tried.
   */
  Capacity capacity() {
    List<Step> steps = new ArrayList<>();
    double most = 0;
    double borne = 0;
    double tooMuch = Double.POSITIVE_INFINITY;
    double tried = compared.perSecond(FIRST);
    while (tooMuch > Math.max(LEAST_PER_SECOND, NEAR * borne) && borne < MOST_PER_SECOND) {
      Step step = step(tried);
      if (isBorne(step, tried, most)) {
        borne = tried;
        if (step.perSecond() > most) {
          most = step.perSecond();
          steps.add(step);
        }
        if (step.busy() >= FULL) {
          return new Capacity(step.perSecond() / step.busy(), steps);
        }
      } else {
        tooMuch = tried;
      }
      double between = (borne + tooMuch) / 2;
      tried = borne == 0 ? between : Math.min(between, borne * growth(step.busy()));
    }
    return new Capacity(most, steps);
  }

  /** Whether the nodes are not saturated, and answer almost all operations. */
  private static boolean isBorne(Step step, double asked, double most) {
    return step.busy() < SATURATED
        && step.perSecond() > ANSWERED_OF_MOST * most
        && step.perSecond() > ANSWERED_OF_ASKED * asked;
  }

  /** The factor for the next load, after the busiest node was busy for this share of the time. */
  private static double growth(double busy) {
    return Math.clamp(1 + PART_OF_THE_REST * (1 - busy) / busy, NEAR, GREATEST_GROWTH);
  }

  private Step step(double perSecond) {
    Load load = new Load(perSecond, compared.readPercent(), KEYS);
    ComparisonRun run = compared.run(seed, turn, load, List.of()).settled();
    long from = compared.begunNanos();
    double seconds = Math.max(WRITES / compared.perSecond(1), FEWEST / perSecond);
    long until = from + Math.round(seconds * SECOND);
    long busy = compared.during(run, until).busiestNanos();
    List<Sample> answered = run.answered(from, until);
    long[] nanos = answered.stream().mapToLong(Sample::nanos).sorted().toArray();
    return new Step(
        answered.size() * (double) SECOND / (until - from),
        Math.min(1, busy / (double) (until - from)),
        new Percentiles(millis(nanos, 0.5), millis(nanos, 0.99)));
  }

  private static double millis(long[] sorted, double share) {
    return sorted.length == 0
        ? Double.POSITIVE_INFINITY
        : sorted[(int) Math.ceil(share * sorted.length) - 1] / 1e6;
  }
}
