package dev.synod.core.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that some columns have in all rows of a statement. Two statements have no row in
 * common if they allow different values for one column. Whatever is not understood is left out, so
 * the result errs toward an overlap.
 */
public record RowKeys(List<Key> keys) {

  /**
   * The possible values of a column.
   *
   * @param table empty if the statement does not qualify the column
   */
  public record Key(String table, String column, Set<String> values) {}

  private static final Pattern DECIMAL = Pattern.compile("-?\\d+\\.\\d*");
  private static final List<String> OPERATORS = List.of("+", "-", "*", "/", "|", "%");

  /**
   * Reads the comparisons {@code =} and {@code IN} that all selected rows satisfy.
   *
   * @param tables the indexes of the statement's tables
   */
  static RowKeys selected(Tokens tokens, List<Integer> tables) {
    int where = tokens.indexOf("where", 0);
    if (Stream.of("select", "union", "case")
        .anyMatch(word -> tokens.indexOf(word, where) < tokens.size())) {
      return new RowKeys(List.of());
    }
    List<Key> keys = new ArrayList<>();
    for (int at : Clauses.constrainedColumns(tokens)) {
      String table = tokens.is(at - 1, ".") ? tableOf(tokens.name(at - 2), tokens, tables) : "";
      int end = at + (tokens.is(at + 2, "-") ? 4 : 3);
      if (tokens.is(at + 1, "=") && !OPERATORS.contains(tokens.at(end))) {
        add(keys, table, tokens.name(at), List.of(tokens.expression(at + 2, end)));
      } else if (tokens.is(at + 1, "in") && tokens.is(at + 2, "(")) {
        add(keys, table, tokens.name(at), expressions(tokens, Clauses.items(tokens, at + 2)));
      }
    }
    return new RowKeys(keys);
  }

  /** Reads {@code (a, b) VALUES (1, 2), (3, 4)}. */
  static RowKeys inserted(Tokens tokens) {
    return of(
        Clauses.insertedColumns(tokens),
        Clauses.insertedRows(tokens).stream().map(row -> expressions(tokens, row)).toList());
  }

  /** Returns the keys of rows whose values are given as SQL expressions. */
  public static RowKeys of(List<String> columns, List<List<String>> rows) {
    List<Key> keys = new ArrayList<>();
    if (rows.stream().allMatch(row -> row.size() == columns.size())) {
      for (int at = 0; at < columns.size(); at++) {
        int index = at;
        add(keys, "", columns.get(at), rows.stream().map(row -> row.get(index)).toList());
      }
    }
    return new RowKeys(keys);
  }

  private static void add(List<Key> keys, String table, String column, List<String> values) {
    if (!values.isEmpty() && values.stream().allMatch(SqlShape::isLiteral)) {
      Set<String> plain = new HashSet<>();
      values.forEach(value -> plain.add(plain(value)));
      keys.add(new Key(table, SqlShape.name(column), plain));
    }
  }

  /** Drivers write one value in several ways, and many collations ignore case and padding. */
  public static String plain(String literal) {
    int open = literal.indexOf('\'');
    int close = literal.lastIndexOf('\'');
    String text =
        (open < close ? literal.substring(open + 1, close) : literal)
            .stripTrailing()
            .toLowerCase(Locale.ROOT);
    return switch (text) {
      case "true" -> "1";
      case "false" -> "0";
      default -> DECIMAL.matcher(text).matches() ? text.replaceFirst("\\.?0*$", "") : text;
    };
  }

  private static List<String> expressions(Tokens tokens, List<Clauses.Item> items) {
    return items.stream().map(item -> tokens.expression(item.from(), item.to())).toList();
  }

  /** Resolves the qualifier of a column, which is a table or its alias. */
  public static String tableOf(String qualifier, Tokens tokens, List<Integer> tables) {
    return tables.stream()
        .filter(at -> tokens.name(at + (tokens.is(at + 1, "as") ? 2 : 1)).equals(qualifier))
        .map(tokens::name)
        .findFirst()
        .orElse(qualifier);
  }

  /** Returns the values of the columns that may belong to a table. */
  public Map<String, Set<String>> in(String table) {
    Map<String, Set<String>> values = new HashMap<>();
    for (Key key : keys) {
      if (key.table.isEmpty() || key.table.equals(table)) {
        // A table that is joined with itself has a key for each of its aliases.
        values.computeIfAbsent(key.column, unused -> new HashSet<>()).addAll(key.values);
      }
    }
    return values;
  }

  /** Whether a row of a table may have both these values and the others. */
  public boolean mayOverlap(RowKeys other, String table) {
    Map<String, Set<String>> theirs = other.in(table);
    return in(table).entrySet().stream()
        .noneMatch(each ->
            Collections.disjoint(
                each.getValue(), theirs.getOrDefault(each.getKey(), each.getValue())));
  }

  /** Returns the keys without those of some columns. */
  public RowKeys without(Set<String> columns) {
    return new RowKeys(keys.stream().filter(key -> !columns.contains(key.column)).toList());
  }
}
