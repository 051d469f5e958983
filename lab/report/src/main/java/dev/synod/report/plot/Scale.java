package dev.synod.report.plot;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A linear scale from zero to a round number.
 *
 * @param end the round number, positive
 * @param step the distance of ticks
 */
record Scale(double end, double step) {

  private static final int MOST_TICKS = 7;

  /** The scale for values up to this one; it ends between 0.001 and about 10^300. */
  static Scale upTo(double largest) {
    double most = Double.isFinite(largest) && largest > 0 ? Math.clamp(largest, 1e-3, 1e300) : 1;
    double step = 1e-3;
    while (true) {
      for (double factor : new double[] {1, 2, 2.5, 5}) {
        double candidate = step * factor;
        if (most <= candidate * MOST_TICKS) {
          return new Scale(Math.ceil(most / candidate - 1e-9) * candidate, candidate);
        }
      }
      step *= 10;
    }
  }

  /** The ticks, including zero and the end. */
  List<Double> ticks() {
    List<Double> ticks = new ArrayList<>();
    for (int i = 0; i * step <= end * (1 + 1e-9); i++) {
      ticks.add(i * step);
    }
    return ticks;
  }

  /** The position of a value: 37.50%. */
  String share(double value) {
    return percent(Math.clamp(value / end, 0, 1));
  }

  /** A fraction as a percentage for an attribute: 37.50%. */
  static String percent(double share) {
    return String.format(Locale.ROOT, "%.2f%%", share * 100);
  }

  /** The label of a tick, with at most three decimals. */
  static String word(double tick) {
    String text = String.format(Locale.ROOT, "%.3f", tick);
    return text.replaceAll("0+$", "").replaceAll("\\.$", "");
  }
}
