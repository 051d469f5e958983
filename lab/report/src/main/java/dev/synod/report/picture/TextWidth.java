package dev.synod.report.picture;

/**
 * Estimates the width of texts, by the widths of DejaVu Sans. Most fonts are narrower, so texts fit
 * the estimate.
 */
public final class TextWidth {

  /** The font size in drawings, in pixels. */
  public static final double SIZE = 11;

  /** The line height, in pixels. */
  public static final double LINE = 14;

  /** The factor for bold text. */
  private static final double HEAVY = 1.14;

  private static final String NARROW = "fijlrtI.,:;'|!()[] -·/";
  private static final String WIDE = "mwMWOQG@%&#→←×+=<>~…–—";

  private TextWidth() {}

  /** The maximum width of a text, in pixels. */
  public static double width(String text) {
    return text.codePoints().mapToDouble(TextWidth::em).sum() * SIZE;
  }

  /** The maximum width of a bold text, in pixels. */
  public static double heavyWidth(String text) {
    return width(text) * HEAVY;
  }

  private static double em(int point) {
    if (point > 0x2FF && WIDE.indexOf(point) < 0) {
      return 1.1;
    }
    if (NARROW.indexOf(point) >= 0) {
      return 0.42;
    }
    if (WIDE.indexOf(point) >= 0) {
      return 1.0;
    }
    return Character.isUpperCase(point) ? 0.74 : 0.645;
  }

  /** The text, truncated with an ellipsis to this width. */
  public static String fit(String text, double width) {
    if (width(text) <= width) {
      return text;
    }
    double left = width - width("…");
    int end = 0;
    while (end < text.length()) {
      left -= em(text.codePointAt(end)) * SIZE;
      if (left < 0) {
        break;
      }
      end = text.offsetByCodePoints(end, 1);
    }
    return text.substring(0, end).stripTrailing() + "…";
  }
}
