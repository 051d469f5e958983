package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime.Kind;
import dev.synod.core.evidence.SpaceTime.Span;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.picture.Box;
import dev.synod.report.picture.Layer;
import dev.synod.report.picture.Svg;
import dev.synod.report.picture.TextWidth;
import java.util.ArrayList;
import java.util.List;

/** Draws faults as shaded areas, each with a labelled bracket at the right edge. */
final class Faults {

  private static final double HALF = 13;

  private Faults() {}

  /** The faults, assigned to tracks. */
  static List<Tracks.Tracked> of(List<Span> spans) {
    return Tracks.of(spans.stream().filter(span -> span.kind() == Kind.FAULT).toList());
  }

  static Layer layer(List<Tracks.Tracked> faults, Layout layout) {
    List<Layer> parts = new ArrayList<>();
    for (Tracks.Tracked fault : faults) {
      parts.add(fault(fault, layout));
    }
    return Layer.all(parts);
  }

  private static Layer fault(Tracks.Tracked fault, Layout layout) {
    Span span = fault.span();
    double top = layout.y(span.fromNanos());
    double bottom = Math.max(top + 2, layout.y(span.toNanos()));
    Integer lane = span.lane();
    Box shade =
        lane == null
            ? new Box(layout.left(), top, layout.right() - layout.left(), bottom - top)
            : new Box(layout.x(lane) - HALF, top, 2 * HALF, bottom - top);
    double x = layout.track(fault.track());
    String bracket =
        Svg.moveTo(x - 5, top)
            + Svg.lineTo(x, top)
            + Svg.lineTo(x, bottom)
            + Svg.lineTo(x - 5, bottom);
    return new Layer(
        List.of(
            Svg.box("fault", shade).add(tip(span)),
            Svg.path("fault-edge", edges(shade)),
            Svg.path("bracket", bracket).add(tip(span))),
        List.of(),
        List.of(label(span, top, bottom, layout)));
  }

  private static String edges(Box shade) {
    return Svg.moveTo(shade.left(), shade.top())
        + Svg.lineTo(shade.right(), shade.top())
        + Svg.moveTo(shade.left(), shade.bottom())
        + Svg.lineTo(shade.right(), shade.bottom());
  }

  private static Markup tip(Span span) {
    return Element.of(
        "title",
        "%s, from %s to %s ms"
            .formatted(
                span.label(),
                Numbers.nanosAsMillis(span.fromNanos()),
                Numbers.nanosAsMillis(span.toNanos())));
  }

  private static Layer.LabelRequest label(Span span, double top, double bottom, Layout layout) {
    String words = TextWidth.fit(span.label(), layout.faultRoom());
    List<Box> places = new ArrayList<>();
    for (double at = top; at <= Math.max(top, bottom) + 3 * TextWidth.LINE; at += 4) {
      places.add(new Box(layout.faultLabels(), at, TextWidth.width(words), TextWidth.LINE));
    }
    return new Layer.LabelRequest(words, "word fault-name", 3, places);
  }
}
