package dev.synod.report.html;

import java.util.List;
import java.util.Locale;

/**
 * A part of a page that a terminal prints too. A command builds its result once, as a {@link Page}:
 * the browser shows all of it, and the terminal prints its blocks.
 */
public sealed interface Block extends Markup {

  /** The block on the page; {@link Markup#none} if only the terminal has it. */
  Markup drawn();

  /**
   * A paragraph.
   *
   * @param label what stands before the text, without a colon; may be empty
   */
  record Paragraph(String label, String text, Markup drawn) implements Block {}

  /** The printed columns of a {@link Table}, and their cells row by row. */
  record Rows(List<Table.Column> columns, List<List<String>> cells, Markup drawn) implements Block {

    /** The same rows, which the page leaves out. */
    public Rows onlyPrinted() {
      return new Rows(columns, cells, Markup.none());
    }
  }

  /** A sentence without its full stop. The page adds that, and begins with a capital letter. */
  static Block sentence(String text) {
    return new Paragraph("", text, Element.of("p", capital(text) + "."));
  }

  /** A text behind a label. */
  static Block labelled(String label, String text) {
    return new Paragraph(
        label, text, Element.of("p", Element.of("strong", capital(label) + ": ")).add(text));
  }

  /** A text that the page leaves out. */
  static Block onlyPrinted(String text) {
    return new Paragraph("", text, Markup.none());
  }

  private static String capital(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }
}
