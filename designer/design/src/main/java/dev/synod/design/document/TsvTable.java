package dev.synod.design.document;

import java.util.ArrayList;
import java.util.List;

/** A table in a resource file: comments, column names, rows. */
public record TsvTable(List<String> lines) {

  private static final String SOURCE = "# Source: ";

  /**
   * @param owner the class beside which the file is
   */
  public TsvTable(Class<?> owner, String name) {
    this(Resources.text(owner, name).lines().toList());
  }

  public String source() {
    String first = lines.getFirst();
    if (!first.startsWith(SOURCE)) {
      throw new IllegalStateException("a table without a source");
    }
    return first.substring(SOURCE.length());
  }

  /** The cells of each row. */
  public List<String[]> rows() {
    List<String[]> rows = new ArrayList<>();
    for (String line : lines) {
      if (!line.startsWith("#")) {
        rows.add(line.split("\t", -1));
      }
    }
    return rows.subList(1, rows.size());
  }
}
