package dev.synod.cli.terminal;

import dev.synod.report.html.Block;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Text;
import dev.synod.report.html.Words;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints the {@link Block}s of a page, with an empty line around each table and before each
 * heading.
 */
public final class PageText {

  private final Terminal terminal;
  private boolean afterTable;

  private PageText(Terminal terminal) {
    this.terminal = terminal;
  }

  /**
   * Prints a page.
   *
   * @param indent what stands before the lines of the sections
   */
  public static void print(Page page, String indent, Terminal terminal) {
    PageText text = new PageText(terminal);
    text.print(page.top(), "");
    text.print(page.sections().stream().flatMap(each -> each.content().stream()).toList(), indent);
  }

  /** Prints parts that are on no page. */
  public static void print(List<Markup> parts, String indent, Terminal terminal) {
    new PageText(terminal).print(parts, indent);
  }

  private void print(List<Markup> parts, String indent) {
    List<Block> blocks = blocks(parts).toList();
    int longest = blocks.stream().mapToInt(block -> label(block).length()).max().orElse(0);
    for (Block block : blocks) {
      if (afterTable || !(block instanceof Block.Paragraph)) {
        terminal.line("");
      }
      afterTable = block instanceof Table<?>;
      switch (block) {
        case Block.Heading heading -> terminal.heading(heading.text());
        case Table<?> table -> terminal.table(indent, table);
        case Block.Paragraph paragraph -> {
          String label = label(block);
          String gap = label.isEmpty() ? "" : " ".repeat(longest - label.length());
          terminal.paragraph(indent + label + gap, Words.plain(paragraph.text()));
        }
      }
    }
  }

  private static Stream<Block> blocks(List<Markup> parts) {
    return parts.stream()
        .flatMap(part ->
            switch (part) {
              case Table<?> table when table.rows().isEmpty() -> Stream.empty();
              case Block block -> Stream.of(block);
              case Element element -> blocks(element.content());
              case Markup.Fragment fragment -> blocks(fragment.parts());
              case Text text -> Stream.empty();
            });
  }

  private static String label(Block block) {
    return block instanceof Block.Paragraph paragraph ? paragraph.label() : "";
  }
}
