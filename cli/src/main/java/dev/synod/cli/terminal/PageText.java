package dev.synod.cli.terminal;

import dev.synod.report.html.Block;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Page;
import dev.synod.report.html.Table;
import dev.synod.report.html.Text;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Prints the {@link Block}s of a page, with an empty line around each table. */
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

  private void print(List<Markup> parts, String indent) {
    List<Block> blocks = blocks(parts).toList();
    int longest = blocks.stream().mapToInt(block -> label(block).length()).max().orElse(0);
    for (Block block : blocks) {
      if (afterTable || block instanceof Block.Rows) {
        terminal.line("");
      }
      afterTable = block instanceof Block.Rows;
      switch (block) {
        case Block.Rows rows -> table(rows).print(terminal, indent);
        case Block.Paragraph paragraph -> {
          String label = label(block);
          String gap = label.isEmpty() ? "" : " ".repeat(longest - label.length());
          terminal.paragraph(indent + label + gap, plain(paragraph.text()));
        }
      }
    }
  }

  private static Stream<Block> blocks(List<Markup> parts) {
    return parts.stream()
        .flatMap(part ->
            switch (part) {
              case Block block -> Stream.of(block);
              case Element element -> blocks(element.content());
              case Markup.Fragment fragment -> blocks(fragment.parts());
              case Text text -> Stream.empty();
            });
  }

  private static String label(Block block) {
    return block instanceof Block.Paragraph paragraph && !paragraph.label().isEmpty()
        ? paragraph.label() + ": "
        : "";
  }

  private static TextTable table(Block.Rows rows) {
    TextTable table =
        new TextTable(rows.columns().stream().map(PageText::heading).toArray(String[]::new));
    rows.cells().forEach(row -> table.row(row.stream().map(PageText::plain).toArray()));
    return table;
  }

  private static String heading(Table.Column column) {
    return (column.isNumeric() ? " " : "") + column.name().toLowerCase(Locale.ROOT);
  }

  /** Replaces non-breaking spaces. {@link TextTable} keeps a number with its unit itself. */
  private static String plain(String text) {
    return text.replace('\u00a0', ' ');
  }
}
