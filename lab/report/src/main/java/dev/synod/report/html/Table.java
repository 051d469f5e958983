package dev.synod.report.html;

import java.util.ArrayList;
import java.util.List;

/** A table. The first cell of a row is its header. A table that is wider than the page scrolls. */
public final class Table {

  private static final String STACKING = "stacking";
  private static final String SMALL = "small-table";

  private final String caption;
  private final String form;
  private final List<Column> columns;
  private final List<Markup> rows = new ArrayList<>();

  /** A column. */
  public record Column(String name, String form) {

    /** A column of text. */
    public static Column words(String name) {
      return new Column(name, "");
    }

    /** A column of short phrases, with few line breaks. */
    public static Column phrases(String name) {
      return new Column(name, "phrase");
    }

    /** A column of names, without line breaks at hyphens. */
    public static Column names(String name) {
      return new Column(name, "name");
    }

    /** A column of numbers, aligned to the right. */
    public static Column numbers(String name) {
      return new Column(name, "number");
    }

    /** A column of bars. */
    public static Column bars(String name) {
      return new Column(name, "bar");
    }
  }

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

  /** Adds a row, with a cell for each column. */
  public Table row(Markup... cells) {
    if (cells.length != columns.size()) {
      throw new IllegalArgumentException(
          cells.length + " cells in a table of " + columns.size() + " columns");
    }
    List<Markup> row = new ArrayList<>();
    for (int i = 0; i < cells.length; i++) {
      Element cell =
          i == 0
              ? Element.of("th", cells[i]).with("scope", "row")
              : form.equals(STACKING)
                  ? Element.of("td", cells[i]).with("data-column", columns.get(i).name)
                  : Element.of("td", cells[i]);
      row.add(formed(cell, columns.get(i)));
    }
    rows.add(Element.of("tr", row));
    return this;
  }

  /** The table as an element. */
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
                Element.of("tbody", rows))
            .as(form);
    return form.equals(STACKING) || form.equals(SMALL) ? table : Html.scroll(caption, table);
  }

  private static Element formed(Element cell, Column column) {
    return column.form.isEmpty() ? cell : cell.as(column.form);
  }
}
