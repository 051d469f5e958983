package dev.synod.report.html;

import java.util.List;

/** Elements that many sections use. */
public final class Html {

  private Html() {}

  /** A list with a bullet for each line. */
  public static Element bullets(List<String> lines) {
    return Element.of("ul", lines.stream().map(line -> Element.of("li", line)).toList())
        .as("plain");
  }

  /** Content with a note below it in small print, such as its source. */
  public static Markup noted(Markup content, String note) {
    return Markup.all(content, Element.of("br"), Element.of("span", note).as("source"));
  }

  /** A text with a note below it in small print. */
  public static Markup noted(String text, String note) {
    return noted(Markup.text(text), note);
  }

  /** Content that a click on its summary opens. */
  public static Element fold(String summary, Markup... content) {
    return Element.of("details", Element.of("summary", summary), Markup.all(content));
  }

  /** Folds beside each other, where the page is wide enough. */
  public static Element folds(List<? extends Markup> folds) {
    return Element.of("div", folds).as("folds");
  }

  /** A box that scrolls content wider than the page, also by keyboard. */
  public static Element scroll(String name, Markup content) {
    return Element.of("div", content)
        .as("scroll")
        .with("role", "region")
        .with("aria-label", name)
        .with("tabindex", "0");
  }
}
