package dev.synod.advisor.latency;

import dev.synod.core.topology.Delay;
import java.util.Arrays;

/** Queueing on links, disks and nodes. */
final class Queueing {

  /** A grid reaches as far as all but this share of each span that is added up on it. */
  static final double BEYOND = 1e-5;

  /** Beyond the grid, tails are integrated over so many steps of a logarithmic scale. */
  private static final int TAIL_STEPS = 400;

  private static final double TAIL_DECADES = 20;

  /** The grid of a node's queue has so many steps for a typical operation under way. */
  private static final int SERVICE_STEPS = 64;

  private static final int MOST_POINTS = 1 << 16;

  /** Points of the grid of a wait that is known in closed form. */
  private static final int DRAWN = 1 << 12;

  /** A node's queue is followed until this share of waits is longer. */
  private static final double LONGER = 1e-7;

  /** From here on the waits of those that wait are exponential, to a fraction of a percent. */
  private static final double NEARLY_ALWAYS_BUSY = 0.99;

  private Queueing() {}

  /**
   * Operations of one kind that arrive at a node.
   *
   * @param perNano their rate, Poisson, per nanosecond
   * @param nanos the processing time of each
   */
  record Work(double perNano, double nanos) {

    private double busy() {
      return perNano * nanos;
    }
  }

  /**
   * How far beyond its minimum a link's delay reaches. A message may have to wait for any that are
   * under way with it, so the more of them there are, the further out their latest one is.
   */
  static double reach(Delay delay, double perSecond) {
    double alone = delay.quantile(1 - BEYOND) - delay.minimumNanos();
    double beside = perSecond * 1e-9 * alone;
    return delay.quantile(1 - BEYOND / (1 + beside)) - delay.minimumNanos();
  }

  /**
   * The delay of a link whose messages do not overtake each other.
   *
   * @param perNano the rate of messages, Poisson, per nanosecond
   */
  static Distribution ordered(Delay delay, double perNano, double step, int size) {
    Distribution alone = Distribution.of(delay, step, size);
    double[] excess = excess(alone, delay);
    double shift = alone.minimum();
    return Distribution.of(
        shift,
        step,
        size,
        nanos -> {
          int index = (int) Math.round((nanos - shift) / step - 0.5);
          return alone.at(index) * StrictMath.exp(-perNano * excess[index]);
        });
  }

  /**
   * The time from a write's arrival at a disk until it is durable.
   *
   * @param perNano the rate of writes, Poisson, per nanosecond
   */
  static Distribution groupCommit(Delay sync, double perNano, double step, int size) {
    Distribution alone = Distribution.of(sync, step, size);
    double busy = busy(alone, sync.meanNanos(), perNano);
    if (busy == 0) {
      return alone;
    }
    double[] excess = excess(alone, sync);
    double mean = sync.meanNanos();
    double shift = alone.minimum();
    Distribution residual =
        Distribution.of(
            0,
            step,
            size,
            nanos -> {
              // Before the shortest sync is over, a sync that has begun is certainly under way.
              double beyond = nanos - shift;
              if (beyond <= 0) {
                return nanos / mean;
              }
              double index = Math.max(0, beyond / step - 0.5);
              int low = Math.min(size - 2, (int) index);
              double left = excess[low] + (index - low) * (excess[low + 1] - excess[low]);
              return 1 - left / mean;
            });
    Distribution waited = residual.plus(alone);
    return Distribution.of(
        shift,
        step,
        size,
        nanos -> (1 - busy) * alone.cumulative(nanos) + busy * waited.cumulative(nanos));
  }

  /** The share of time in which a disk is syncing. */
  static double busy(Distribution sync, double meanNanos, double perNano) {
    if (perNano == 0) {
      return 0;
    }
    double undisturbed = 0;
    double before = 0;
    for (int i = 0; i < sync.size(); i++) {
      double mass = sync.at(i) - before;
      undisturbed += mass * StrictMath.exp(-perNano * (sync.minimum() + i * sync.step()));
      before = sync.at(i);
    }
    return meanNanos / (meanNanos + undisturbed / perNano);
  }

  /**
   * How long an operation waits at a node that does one at a time, in the order of their arrival:
   * M/G/1 with two kinds of constant times.
   *
   * @return {@link Distribution#NEVER} if the node cannot keep up
   */
  static Distribution inLine(Work one, Work other) {
    double busy = one.busy() + other.busy();
    if (busy == 0) {
      return Distribution.always(0);
    }
    if (busy >= 1) {
      return Distribution.NEVER;
    }
    // The mean length of the operation that a node is found busy with.
    double met = (one.busy() * one.nanos() + other.busy() * other.nanos()) / busy;
    if (busy > NEARLY_ALWAYS_BUSY) {
      double mean = met / (2 * (1 - busy));
      double step = -StrictMath.log(LONGER) * mean / DRAWN;
      return Distribution.of(0, step, DRAWN, nanos -> 1 - busy * StrictMath.exp(-nanos / mean));
    }
    double step = met / SERVICE_STEPS;
    double[] waited = waited(one, other, step);
    return Distribution.of(
        0,
        step,
        waited.length - 1,
        nanos -> {
          int index = (int) (nanos / step);
          return (waited[index] + waited[index + 1]) / 2;
        });
  }

  /**
   * The cumulative probability F of waits at the points of a grid, from Takács's equation: {@code
   * F(x) = 1 - busy + Σ λ (I(x) - I(x - s))} with the integral I of F, over the kinds of work with
   * rates λ and times s.
   */
  private static double[] waited(Work one, Work other, double step) {
    double idle = 1 - one.busy() - other.busy();
    double[] waited = new double[MOST_POINTS];
    double[] integral = new double[MOST_POINTS];
    waited[0] = idle;
    // The contribution of the step that ends at this point, for both of its ends.
    double latest =
        (one.perNano() * Math.min(one.nanos(), step)
                + other.perNano() * Math.min(other.nanos(), step))
            / 2;
    int points = 1;
    while (points < MOST_POINTS && (points < 2 || waited[points - 1] < 1 - LONGER)) {
      double before =
          one.perNano() * since(integral, points - 1, one.nanos() / step - 1)
              + other.perNano() * since(integral, points - 1, other.nanos() / step - 1);
      waited[points] = (idle + latest * waited[points - 1] + before) / (1 - latest);
      integral[points] = integral[points - 1] + step * (waited[points - 1] + waited[points]) / 2;
      points++;
    }
    return Arrays.copyOf(waited, points);
  }

  /** How much an integral grew over so many steps until a point. */
  private static double since(double[] integral, int point, double steps) {
    double from = point - steps;
    if (steps <= 0) {
      return 0;
    }
    if (from <= 0) {
      return integral[point];
    }
    int low = (int) from;
    return integral[point] - integral[low] - (from - low) * (integral[low + 1] - integral[low]);
  }

  /** The mean time by which a span exceeds each point of its grid. */
  private static double[] excess(Distribution alone, Delay delay) {
    int size = alone.size();
    double[] excess = new double[size];
    excess[size - 1] = tail(delay, alone.end());
    for (int i = size - 2; i >= 0; i--) {
      double left = 1 - (alone.at(i) + alone.at(i + 1)) / 2;
      excess[i] = excess[i + 1] + left * alone.step();
    }
    return excess;
  }

  private static double tail(Delay delay, double from) {
    double offset = delay.minimumNanos();
    double start = StrictMath.log(Math.max(from - offset, 1e-9));
    double width = TAIL_DECADES / TAIL_STEPS;
    double total = 0;
    for (int i = 0; i < TAIL_STEPS; i++) {
      double beyond = StrictMath.exp(start + (i + 0.5) * width);
      double left = 1 - delay.cumulative(offset + beyond);
      if (left <= 0) {
        break;
      }
      total += left * beyond * width;
    }
    return total;
  }
}
