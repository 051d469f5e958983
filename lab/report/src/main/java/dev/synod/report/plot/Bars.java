package dev.synod.report.plot;

import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;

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
    return drawing(14, bar(3, share));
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
    String at = Scale.percent(Math.clamp(mark / largest, 0, 1));
    return drawing(
        18,
        bar(5, Math.clamp(share / largest, 0, 1)),
        Element.of("line").as("tail").with("x1", at).with("y1", 1).with("x2", at).with("y2", 17));
  }

  private static Element bar(double top, double share) {
    return Element.of("rect")
        .as("count-bar")
        .with("x", 0)
        .with("y", top)
        .with("width", Scale.percent(share))
        .with("height", 8);
  }

  private static Element drawing(double height, Markup... shapes) {
    return Element.of("svg", shapes)
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("width", "100%")
        .with("height", height)
        .with("aria-hidden", "true");
  }
}
