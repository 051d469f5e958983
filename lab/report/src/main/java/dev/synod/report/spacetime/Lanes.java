package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.picture.Box;
import dev.synod.report.picture.Layer;
import dev.synod.report.picture.Svg;
import dev.synod.report.picture.TextWidth;
import java.util.ArrayList;
import java.util.List;

/** Draws the lines and names of processes, and the times on the left. */
final class Lanes {

  private static final double TICKS_APART = 30;

  private Lanes() {}

  static Layer layer(SpaceTime run, Layout layout) {
    List<Markup> shapes = new ArrayList<>();
    List<Box> obstacles = new ArrayList<>();
    double bottom = layout.axis().bottom();
    for (int lane = 0; lane < run.lanes().size(); lane++) {
      double x = layout.x(lane);
      shapes.add(Svg.line("lane", x, Layout.HEAD, x, bottom + 8));
      for (double top : new double[] {Layout.HEAD - 22, bottom + 12}) {
        String name = TextWidth.fit(run.lanes().get(lane), layout.room() * 0.9);
        Box box = new Box(x - 4, top, TextWidth.heavyWidth(name), TextWidth.LINE + 2);
        shapes.add(Svg.label("lane-name", box, name).add(title(run.lanes().get(lane))));
        obstacles.add(box);
      }
    }
    shapes.add(tickWord(Layout.HEAD - 12, "ms"));
    for (long instant : layout.axis().ticks(TICKS_APART)) {
      double y = layout.y(instant);
      shapes.add(Svg.line("tick", layout.left() - 6, y, layout.right(), y));
      shapes.add(tickWord(y, instant(instant, run)));
    }
    return new Layer(shapes, obstacles, List.of());
  }

  private static Element title(String words) {
    return Element.of("title", words);
  }

  private static Element tickWord(double y, String words) {
    return Element.of("text", words).as("tick-word").with("x", 70).with("y", y + 4);
  }

  /** The time in milliseconds, with decimals in short runs only. */
  private static String instant(long nanos, SpaceTime run) {
    String millis = Numbers.nanosAsMillis(nanos);
    boolean fine = run.toNanos() - run.fromNanos() < 100_000_000;
    return fine ? millis : millis.substring(0, millis.length() - 2);
  }
}
