package dev.synod.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A table. The first cell of a row is its header. A table that is wider than the page scrolls. */
public final class Table {

  private static final String STACKING = "stacking";
  private static final String SMALL = "small-table";

  private final String caption;
  private final String form;
  private final List<Column> columns;
  private final List<List<Object>> rows = new ArrayList<>();

  /**
   * A column.
   *
   * @param form its class in the style sheet; may be empty
   * @param printed whether a terminal prints it
   */
  public record Column(String name, String form, boolean printed) {

    /** A column of text. */
    public static Column words(String name) {
      return new Column(name, "", true);
    }

    /** A column of short phrases, with few line breaks. */
    public static Column phrases(String name) {
      return new Column(name, "phrase", true);
    }

    /** A column of names, without line breaks at hyphens. */
    public static Column names(String name) {
      return new Column(name, "name", true);
    }

    /** A column of numbers, aligned to the right. */
    public static Column numbers(String name) {
      return new Column(name, "number", true);
    }

    /** A column of bars, without a name. */
    public static Column bars() {
      return new Column("", "bar", false);
    }

    /** The same column, which a terminal leaves out. */
    public Column onlyDrawn() {
      return new Column(name, form, false);
    }

    /** Whether the column is aligned to the right. */
    public boolean isNumeric() {
      return form.equals("number");
    }
  }

  /** A cell whose text in a terminal differs from that on the page. */
  public record Cell(String printed, String drawn) {}

  private Table(String caption, String form, List<Column> columns) {
    this.caption = caption;
    this.form = form;
    this.columns = List.copyOf(columns);
  }

  /** A table with columns of sentences. */
  public static Table broad(String caption, Column... columns) {
    return new Table(caption, "broad", List.of(columns));
  }

  /** A table with columns of single words and numbers. */
  public static Table narrow(String caption, Column... columns) {
    return new Table(caption, "narrow", List.of(columns));
  }

  /** A table with two or three columns, which fits a phone. */
  public static Table small(String caption, Column... columns) {
    return new Table(caption, SMALL, List.of(columns));
  }

  /**
   * A table with columns of sentences that does not scroll: on a phone, the cells of a row are
   * stacked with their column names.
   */
  public static Table stacking(String caption, Column... columns) {
    return new Table(caption, STACKING, List.of(columns));
  }

  /**
   * Adds a row, with a cell for each column: {@link Markup}, a {@link Cell}, a string or a number.
   */
  public Table row(Object... cells) {
    if (cells.length != columns.size()) {
      throw new IllegalArgumentException(
          cells.length + " cells in a table of " + columns.size() + " columns");
    }
    rows.add(List.of(cells));
    return this;
  }

  /** The table for the page and the terminal. Its printed columns must not contain markup. */
  public Block.Rows block() {
    List<Integer> printed =
        IntStream.range(0, columns.size()).filter(i -> columns.get(i).printed).boxed().toList();
    return new Block.Rows(
        printed.stream().map(columns::get).toList(),
        rows.stream().map(row -> printed.stream().map(i -> printed(row.get(i))).toList()).toList(),
        drawn());
  }

  private static String printed(Object cell) {
    return cell instanceof Cell both ? both.printed() : cell.toString();
  }

  /** The table for the page alone. */
  public Element drawn() {
    List<Markup> heads = new ArrayList<>();
    for (Column column : columns) {
      heads.add(formed(Element.of("th", column.name).with("scope", "col"), column));
    }
    Element table =
        Element.of(
                "table",
                Element.of("caption", caption),
                Element.of("thead", Element.of("tr", heads)),
                Element.of("tbody", rows.stream().map(this::drawn).toList()))
            .as(form);
    return form.equals(STACKING) || form.equals(SMALL) ? table : Html.scroll(caption, table);
  }

  private Element drawn(List<Object> cells) {
    List<Markup> row = new ArrayList<>();
    for (int i = 0; i < cells.size(); i++) {
      Markup content =
          switch (cells.get(i)) {
            case Markup markup -> markup;
            case Cell cell -> Markup.text(cell.drawn());
            case Object other -> Markup.text(other.toString());
          };
      Element cell =
          i == 0
              ? Element.of("th", content).with("scope", "row")
              : form.equals(STACKING)
                  ? Element.of("td", content).with("data-column", columns.get(i).name)
                  : Element.of("td", content);
      row.add(formed(cell, columns.get(i)));
    }
    return Element.of("tr", row);
  }

  private static Element formed(Element cell, Column column) {
    return column.form.isEmpty() ? cell : cell.as(column.form);
  }
}
