package dev.synod.report.html;

import java.util.ArrayList;
import java.util.List;

/**
 * A heading, a paragraph or a {@link Table}, which a terminal prints too. A command builds its
 * result once, as a {@link Page} or a list of blocks: the browser shows all of it, and the terminal
 * prints its blocks.
 */
public sealed interface Block extends Markup permits Block.Heading, Block.Paragraph, Table {

  /** The block on the page; {@link Markup#none} if only the terminal has it. */
  Markup drawn();

  /** The heading of the blocks that follow. */
  record Heading(String text) implements Block {

    @Override
    public Markup drawn() {
      return Element.of("h3", text);
    }
  }

  /**
   * A paragraph.
   *
   * @param label what a terminal prints before the text; may be empty
   */
  record Paragraph(String label, String text, Markup drawn) implements Block {}

  /** A sentence without its full stop. The page adds that, and begins with a capital letter. */
  static Block sentence(String text) {
    return new Paragraph("", text, Element.of("p", Words.capital(text) + "."));
  }

  /** A text behind a label. */
  static Block labelled(String label, String text) {
    return new Paragraph(
        label + ": ",
        text,
        Element.of("p", Element.of("strong", Words.capital(label) + ": ")).add(text));
  }

  /** Texts on a subject: bullets below it on the page, and a column beside it in a terminal. */
  static Markup topic(String subject, List<String> texts) {
    List<Block> printed = new ArrayList<>();
    for (String text : texts) {
      printed.add(onlyPrinted("%-12s".formatted(printed.isEmpty() ? subject : ""), text));
    }
    return Markup.all(Html.bullets(Words.capital(subject), texts), Markup.all(printed));
  }

  /** A text that the page leaves out. */
  static Block onlyPrinted(String text) {
    return onlyPrinted("", text);
  }

  /** A text behind a label, both of which the page leaves out. */
  static Block onlyPrinted(String label, String text) {
    return new Paragraph(label, text, Markup.none());
  }
}
