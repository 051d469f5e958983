package dev.synod.report.plot;

import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.picture.Box;
import dev.synod.report.picture.Svg;
import java.util.List;
import java.util.Locale;

/** Shapes of plots. Horizontal positions are shares of the width, vertical ones are pixels. */
final class Shapes {

  private Shapes() {}

  /** A drawing with a description for screen readers. */
  static Element described(double height, List<? extends Markup> shapes, String description) {
    return drawing(height, shapes)
        .as("plot-bars")
        .with("role", "img")
        .with("aria-label", description);
  }

  /** A drawing that screen readers skip. */
  static Element hidden(double height, List<? extends Markup> shapes) {
    return drawing(height, shapes).with("aria-hidden", "true");
  }

  private static Element drawing(double height, List<? extends Markup> shapes) {
    return Element.of("svg", shapes)
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("width", "100%")
        .with("height", height);
  }

  static Element upright(String style, double x, double top, double bottom) {
    return Svg.line(style, 0, top, 0, bottom).with("x1", percent(x)).with("x2", percent(x));
  }

  static Element level(String style, double from, double to, double y) {
    return Svg.line(style, 0, y, 0, y).with("x1", percent(from)).with("x2", percent(to));
  }

  static Element bar(double left, double top, double width, double height) {
    return Svg.box("count-bar", new Box(0, top, 0, height))
        .with("x", percent(left))
        .with("width", percent(width));
  }

  /** The label of a tick of a horizontal axis. */
  static Element tick(Axis axis, double tick, double y) {
    return Element.of("text", axis.word(tick))
        .as("plot-tick")
        .with("x", percent(axis.share(tick)))
        .with("y", y);
  }

  /** A share as a percentage for an attribute: 37.50%. */
  static String percent(double share) {
    return String.format(Locale.ROOT, "%.2f%%", share * 100);
  }
}
