package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime;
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
import java.util.Objects;

/** Draws the operations of clients as bars, and the downtime of nodes as hatched bars. */
final class Operations {

  private static final double HALF = 5;

  /** The horizontal distance of concurrent operations of a client. */
  private static final double BESIDE = 12;

  private static final int MOST_TRACKS = 3;

  /** Marks an offending operation without colour. */
  private static final String OFFENDING = "✗ ";

  private Operations() {}

  static Layer layer(SpaceTime run, Excerpt excerpt, Layout layout) {
    List<Layer> parts = new ArrayList<>();
    for (int lane = 0; lane < run.lanes().size(); lane++) {
      int here = lane;
      List<Span> spans =
          excerpt.spans().stream()
              .filter(span -> span.kind() != Kind.FAULT && Objects.equals(span.lane(), here))
              .toList();
      List<Tracks.Tracked> all = Tracks.of(spans);
      int last = all.stream().mapToInt(Tracks.Tracked::track).max().orElse(0);
      for (Tracks.Tracked tracked : all) {
        parts.add(span(run, tracked, left(lane, last, layout) + 2 * HALF, layout));
      }
    }
    return Layer.all(parts);
  }

  private static double left(int lane, int track, Layout layout) {
    return layout.x(lane) - HALF + Math.min(track, MOST_TRACKS) * BESIDE;
  }

  /**
   * Draws a span.
   *
   * @param edge the right end of all bars in the lane, where labels begin
   */
  private static Layer span(SpaceTime run, Tracks.Tracked tracked, double edge, Layout layout) {
    Span span = tracked.span();
    int lane = Objects.requireNonNullElse(span.lane(), 0);
    double top = layout.y(span.fromNanos());
    double height = Math.max(3, layout.y(span.toNanos()) - top);
    double left = left(lane, tracked.track(), layout);
    Box bar = new Box(left, top, 2 * HALF, height);
    Markup tip =
        Element.of(
            "title",
            "%s: %s, from %s to %s ms"
                .formatted(
                    run.lanes().get(lane),
                    span.label(),
                    Numbers.nanosAsMillis(span.fromNanos()),
                    Numbers.nanosAsMillis(span.toNanos())));
    if (span.kind() == Kind.DOWN) {
      Element hatched = Svg.box("down", bar).with("fill", "url(#" + layout.id() + "-hatching)");
      return Layer.of(Svg.box("ground", bar), hatched.add(tip));
    }
    boolean offending = span.kind() == Kind.OFFENDING_OPERATION;
    return new Layer(
        List.of(Svg.box(offending ? "operation offending" : "operation", bar).add(tip)),
        List.of(bar),
        List.of(label(span, bar, edge, layout)));
  }

  private static Layer.LabelRequest label(Span span, Box bar, double edge, Layout layout) {
    boolean offending = span.kind() == Kind.OFFENDING_OPERATION;
    String words = TextWidth.fit((offending ? OFFENDING : "") + span.label(), layout.room(150));
    double width = offending ? TextWidth.heavyWidth(words) : TextWidth.width(words);
    List<Box> places = new ArrayList<>();
    double lowest = Math.max(bar.top(), bar.bottom() - TextWidth.LINE) + (offending ? 40 : 0);
    for (double top = bar.top() - 2; top <= lowest; top += TextWidth.LINE / 2) {
      places.add(new Box(edge + 4, top, width, TextWidth.LINE));
      places.add(new Box(bar.left() - 4 - width, top, width, TextWidth.LINE));
    }
    return new Layer.LabelRequest(
        words, offending ? "word offending" : "word operation", offending ? 1 : 6, places);
  }
}
