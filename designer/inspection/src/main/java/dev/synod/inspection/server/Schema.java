package dev.synod.inspection.server;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a database and the rules that it enforces.
 *
 * @param unknown what could not be read, with the reason, a sentence each
 */
public record Schema(
    List<Table> tables, List<Rule> rules, List<Reference> references, List<String> unknown) {

  public Schema {
    tables = List.copyOf(tables);
    rules = List.copyOf(rules);
    references = List.copyOf(references);
    unknown = List.copyOf(unknown);
  }

  /**
   * A table; its partitions are part of it.
   *
   * @param rows an estimate
   * @param bytes with indexes; null if unknown
   * @param key the columns of the primary key; empty if there is none
   * @param skew the exponent of Zipf's law for the use of its rows; null if unknown
   * @param kept whether its rows survive a crash of the server
   */
  public record Table(
      String name,
      long rows,
      @Nullable Long bytes,
      List<String> key,
      @Nullable Double skew,
      boolean kept) {
    public Table {
      key = List.copyOf(key);
    }
  }

  /** A condition on the rows of one table. */
  public sealed interface Rule {
    String table();

    /** The name of the constraint or index that enforces it. */
    String source();
  }

  /** No two rows have the same values, which users or applications choose. */
  public record Unique(String table, List<String> columns, String source) implements Rule {
    public Unique {
      columns = List.copyOf(columns);
    }
  }

  /**
   * A number has a bound.
   *
   * @param comparison {@code >=}, {@code >}, {@code <=} or {@code <}
   */
  public record Bound(String table, String column, String comparison, long limit, String source)
      implements Rule {

    public boolean isLower() {
      return comparison.startsWith(">");
    }
  }

  /**
   * Each row of a table refers to one of another.
   *
   * @param part whether the row is a part of the other: the reference belongs to its primary key,
   *     or the row is deleted with the other and with no third one
   */
  public record Reference(
      String table,
      List<String> columns,
      String parent,
      List<String> key,
      boolean part,
      String source) {
    public Reference {
      columns = List.copyOf(columns);
      key = List.copyOf(key);
    }
  }
}
