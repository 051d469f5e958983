package dev.synod.junit.jdbc;

import dev.synod.core.api.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one database at one moment, in a form in which they can be loaded again.
 *
 * @param tables all tables, also empty ones, each after those that it refers to unless they form a
 *     cycle. A table that has not changed is the same object as in the previous dump.
 */
@Internal
public record Dump(List<Table> tables) {

  /** What the text of a value means. */
  public enum Kind {
    NUMBER,
    TEXT,
    /** A date or a time, in the engine's notation. */
    TIME,
    BOOLEAN,
    /** Bytes, in hexadecimal. */
    BINARY,
    /** Anything else in the engine's notation, such as a UUID, an array or JSON. */
    OTHER
  }

  /**
   * A stored column.
   *
   * @param name in lower case
   * @param key whether it belongs to the primary key
   */
  public record Column(String name, Kind kind, boolean key) {}

  /**
   * A table.
   *
   * @param name in lower case and without its schema, as in {@link ObservedStatement}
   * @param rows the text of each value, in the order of the columns
   */
  public record Table(String name, List<Column> columns, List<List<@Nullable String>> rows) {}

  /**
   * Returns SQL statements that replace the rows of a database with these, for the set-up of a
   * test. They must run in this order, on one connection. They leave the history of migrations
   * alone, and move the sequences past the loaded keys.
   */
  public List<String> statements() {
    return List.of();
  }
}
