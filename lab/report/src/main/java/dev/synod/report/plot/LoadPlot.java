package dev.synod.report.plot;

import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A plot of vertical bars in descending order. */
public final class LoadPlot {

  /** The maximum number of bars; of more, neighbours are merged into their highest. */
  private static final int MOST_BARS = 400;

  private static final double HEIGHT = 200;
  private static final double ABOVE = 14;
  private static final double GAP = 0.12;

  /** The fraction of the width for bars; the rest is for labels. */
  private static final double ROOM = 0.92;

  private LoadPlot() {}

  /**
   * Draws bars.
   *
   * @param heights not negative, in any order
   * @param description the description for screen readers
   */
  public static Element of(double[] heights, String description) {
    double[] ascending = heights.clone();
    Arrays.sort(ascending);
    int count = ascending.length;
    int bars = Math.min(MOST_BARS, count);
    Scale scale = Scale.upTo(count == 0 ? 1 : ascending[count - 1]);
    List<Markup> shapes = new ArrayList<>();
    for (int bar = 0; bar < bars; bar++) {
      int place = (int) ((long) bar * count / bars);
      shapes.add(bar(bar, bars, ascending[count - 1 - place], scale));
    }
    for (double tick : scale.ticks()) {
      double y = y(tick, scale);
      shapes.add(line("plot-grid", y));
      shapes.add(
          Element.of("text", Scale.word(tick))
              .as("tick-word word")
              .with("x", "100%")
              .with("y", y - 3));
    }
    return Element.of("svg", shapes)
        .as("plot-bars")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("width", "100%")
        .with("height", ABOVE + HEIGHT + 1)
        .with("role", "img")
        .with("aria-label", description);
  }

  private static Element bar(int bar, int bars, double height, Scale scale) {
    double top = y(height, scale);
    return Element.of("rect")
        .as("count-bar")
        .with("x", Scale.percent(ROOM * (bar + GAP / 2) / bars))
        .with("y", top)
        .with("width", Scale.percent(ROOM * (1 - GAP) / bars))
        .with("height", ABOVE + HEIGHT - top);
  }

  private static Element line(String style, double y) {
    return Element.of("line")
        .as(style)
        .with("x1", "0%")
        .with("y1", y)
        .with("x2", "100%")
        .with("y2", y);
  }

  private static double y(double value, Scale scale) {
    return ABOVE + HEIGHT * (1 - Math.clamp(value / scale.end(), 0, 1));
  }
}
