package dev.synod.patterns.limit;

import dev.synod.patterns.limit.LimitOptions.Algorithm;

/** Computes the next limit from the measurements under the last one. Not thread-safe. */
sealed interface LimitAlgorithm permits Gradient, LimitAlgorithm.Aimd {

  /** At or below this utilization, the limit is not the bottleneck. */
  double HALF_USED = 0.5;

  /** The factor by which the limit falls when calls were dropped. */
  double BACK_OFF = 0.9;

  /** The fraction of the calls that may be dropped without indicating overload. */
  double FEW = 0.05;

  /** The next limit, which may be a fraction, within the bounds of the options. */
  double next(Window window);

  /**
   * The measurements of a short window under one limit.
   *
   * @param latencyNanos the mean of the calls that ended, positive
   * @param inUse the mean number of permits in use when calls ended
   * @param perNano the number of calls that ended per nanosecond
   * @param dropped the fraction of the calls that was dropped
   */
  record Window(double latencyNanos, double inUse, double perNano, double dropped) {

    /** Whether more calls were dropped than the few that time out at any load. */
    boolean isDropping() {
      return dropped > FEW;
    }
  }

  static LimitAlgorithm of(LimitOptions options) {
    return options.algorithm() == Algorithm.GRADIENT ? new Gradient(options) : new Aimd(options);
  }

  /** Keeps a limit within its bounds. */
  static double within(LimitOptions options, double limit) {
    return Math.clamp(limit, options.least(), options.greatest());
  }

  /** Additive increase, multiplicative decrease: by drops only, as in TCP Reno. */
  final class Aimd implements LimitAlgorithm {
    private final LimitOptions options;
    private double limit;

    Aimd(LimitOptions options) {
      this.options = options;
      limit = options.initial();
    }

    @Override
    public double next(Window window) {
      if (window.isDropping()) {
        limit = within(options, limit * BACK_OFF);
      } else if (window.inUse() > limit * HALF_USED) {
        limit = within(options, limit + 1);
      }
      return limit;
    }
  }
}
