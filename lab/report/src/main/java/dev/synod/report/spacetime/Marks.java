package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime;
import dev.synod.core.evidence.SpaceTime.Sign;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.picture.Box;
import dev.synod.report.picture.Layer;
import dev.synod.report.picture.Svg;
import dev.synod.report.picture.TextWidth;
import java.util.ArrayList;
import java.util.List;

/** Draws events of a process as signs on its lane, with labels. */
final class Marks {

  private Marks() {}

  static Layer layer(SpaceTime run, Excerpt excerpt, Layout layout) {
    List<Layer> parts = new ArrayList<>();
    for (SpaceTime.Mark mark : excerpt.marks()) {
      parts.add(mark(run, mark, layout));
    }
    return Layer.all(parts);
  }

  private static Layer mark(SpaceTime run, SpaceTime.Mark mark, Layout layout) {
    double x = layout.x(mark.lane());
    double y = layout.y(mark.atNanos());
    double reach = mark.sign() == Sign.MILESTONE ? 3.5 : 7;
    Markup tip =
        Element.of(
            "title",
            "%s at %s ms: %s"
                .formatted(
                    run.lanes().get(mark.lane()),
                    Numbers.nanosAsMillis(mark.atNanos()),
                    mark.label()));
    return new Layer(
        List.of(Element.of("g", tip, sign(mark.sign(), x, y)).as("mark")),
        List.of(new Box(x - reach, y - reach, 2 * reach, 2 * reach)),
        List.of(label(mark, x, y, reach, layout)));
  }

  /** A sign. Each has its own shape, so that it does not depend on colour. */
  static Markup sign(Sign sign, double x, double y) {
    return switch (sign) {
      case MILESTONE -> Svg.circle("milestone", x, y, 3.5);
      case CRASH ->
          Markup.all(Svg.circle("ground", x, y, 6), Svg.path("crash", Svg.cross(x, y, 5)));
      case RESTART ->
          Svg.path(
              "restart",
              Svg.moveTo(x, y - 6) + Svg.lineTo(x + 6, y + 5) + Svg.lineTo(x - 6, y + 5) + "Z");
      case VIOLATION ->
          Markup.all(
              Svg.circle("violation", x, y, 7), Svg.path("violation-cross", Svg.cross(x, y, 3)));
    };
  }

  private static Layer.LabelRequest label(
      SpaceTime.Mark mark, double x, double y, double reach, Layout layout) {
    boolean violation = mark.sign() == Sign.VIOLATION;
    String words =
        TextWidth.fit(MessageLabel.plain(mark.label()), layout.room(violation ? 250 : 150));
    boolean heavy = violation || mark.sign() == Sign.CRASH;
    double width = heavy ? TextWidth.heavyWidth(words) : TextWidth.width(words);
    List<Box> places = new ArrayList<>();
    int tries = violation ? 40 : mark.sign() == Sign.MILESTONE ? 2 : 4;
    for (int line = 0; line < tries; line++) {
      for (int side : line == 0 ? new int[] {0} : new int[] {-1, 1}) {
        double top = y - TextWidth.LINE / 2 + side * line * TextWidth.LINE * 0.5;
        places.add(new Box(x + reach + 4, top, width, TextWidth.LINE));
        places.add(new Box(x - reach - 4 - width, top, width, TextWidth.LINE));
      }
    }
    return switch (mark.sign()) {
      case VIOLATION -> new Layer.LabelRequest(words, "word violation", 0, places);
      case CRASH -> new Layer.LabelRequest(words, "word crash", 2, places);
      case RESTART -> new Layer.LabelRequest(words, "word restart", 3, places);
      case MILESTONE -> new Layer.LabelRequest(words, "word milestone", 4, places);
    };
  }
}
