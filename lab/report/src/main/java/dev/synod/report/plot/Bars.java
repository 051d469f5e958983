package dev.synod.report.plot;

import dev.synod.report.html.Element;
import java.util.List;

/** Horizontal bars for the cells of a table. */
public final class Bars {

  private Bars() {}

  /**
   * A bar whose length is the logarithm of a count.
   *
   * @param count not negative
   * @param largest the count that has the full width
   */
  public static Element count(long count, long largest) {
    double share = count <= 0 ? 0 : magnitude(count) / magnitude(Math.max(count, largest));
    return Shapes.hidden(14, List.of(Shapes.bar(0, 3, share, 8)));
  }

  /** One decade more than the logarithm to base ten, so that a count of one has a bar. */
  private static double magnitude(long count) {
    return 0.3 + StrictMath.log10((double) count);
  }

  /**
   * A bar for a share, with a mark at the share that it is compared with.
   *
   * @param share 0 to 1
   * @param mark 0 to 1
   * @param largest the share that has the full width, positive
   */
  public static Element share(double share, double mark, double largest) {
    return Shapes.hidden(
        18,
        List.of(
            Shapes.bar(0, 5, Math.clamp(share / largest, 0, 1), 8),
            Shapes.upright("tail", Math.clamp(mark / largest, 0, 1), 1, 17)));
  }
}
