package dev.synod.design.document;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A table in a resource file: comments, column names, rows. */
public record TsvTable(List<String> lines) {

  private static final String SOURCE = "# Source: ";

  /**
   * @param owner the class beside which the file is
   */
  public TsvTable(Class<?> owner, String name) {
    this(lines(owner, name));
  }

  private static List<String> lines(Class<?> owner, String name) {
    try (InputStream stream = owner.getResourceAsStream(name)) {
      if (stream == null) {
        throw new IllegalStateException("no table " + name);
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
