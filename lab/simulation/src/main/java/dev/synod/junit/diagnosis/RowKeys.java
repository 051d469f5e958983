package dev.synod.junit.diagnosis;

import dev.synod.junit.trace.Event.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The values that some columns have in all rows of a statement. Two statements have no row in
 * common if they allow different values for one column. Whatever is not understood is left out, so
 * the result errs toward an overlap.
 */
record RowKeys(List<Key> keys) {

  /**
   * The possible values of a column.
   *
   * @param table empty if the statement does not qualify the column
   */
  record Key(String table, String column, Set<String> values) {}

  private static final List<String> OPERATORS = List.of("+", "-", "*", "/", "|", "%");

  /** Reads the comparisons {@code =} and {@code IN} of a condition without alternatives. */
  static RowKeys selected(List<String> tokens) {
    int where = tokens.indexOf("where");
    List<String> condition = tokens.subList(where < 0 ? tokens.size() : where, tokens.size());
    if (List.of("or", "select", "union", "case").stream().anyMatch(condition::contains)
        || Collections.indexOfSubList(condition, List.of("not", "(")) >= 0) {
      return new RowKeys(List.of());
    }
    List<Key> keys = new ArrayList<>();
    for (int at = 2; at + 1 < condition.size(); at++) {
      List<String> values =
          switch (condition.get(at)) {
            case "=" -> isOperand(condition, at + 1) ? List.of() : List.of(condition.get(at + 1));
            case "in" -> list(condition, at + 1);
            default -> List.of();
          };
      String column = condition.get(at - 1);
      if (!column.equals("not") && !condition.get(at - 2).equals("not")) {
        add(keys, tableOf(column, tokens), column, values);
      }
    }
    return new RowKeys(keys);
  }

  private static boolean isOperand(List<String> tokens, int at) {
    return at + 1 < tokens.size() && OPERATORS.contains(tokens.get(at + 1));
  }

  /** Reads {@code (a, b) VALUES (1, 2), (3, 4)}. */
  static RowKeys inserted(List<String> tokens) {
    List<String> columns = list(tokens, tokens.indexOf("into") + 2);
    List<List<String>> rows = new ArrayList<>();
    int depth = 0;
    for (int at = tokens.indexOf("values") + 1; at > 0 && at < tokens.size(); at++) {
      String token = tokens.get(at);
      if (depth == 0 && token.equals("(")) {
        rows.add(list(tokens, at));
      } else if (depth == 0 && !token.equals(",")) {
        break;
      }
      depth += nesting(token);
    }
    return of(columns, rows);
  }

  /** Returns the values in the result of a query, if all its rows are known. */
  static RowKeys returned(Result.Rows rows) {
    return of(rows.count() == rows.first().size() ? rows.columns() : List.of(), rows.first());
  }

  private static RowKeys of(List<String> columns, List<List<String>> rows) {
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
  static String plain(String literal) {
    String text =
        literal
            .replaceFirst("(?s)^[^']*'(.*)'[^']*$", "$1")
            .stripTrailing()
            .toLowerCase(Locale.ROOT);
    return switch (text) {
      case "true" -> "1";
      case "false" -> "0";
      default -> text.matches("-?\\d+\\.\\d*") ? text.replaceFirst("\\.?0*$", "") : text;
    };
  }

  /** Returns the expressions in the parentheses that open at an index. */
  private static List<String> list(List<String> tokens, int open) {
    List<String> items = new ArrayList<>();
    if (open >= tokens.size() || !tokens.get(open).equals("(")) {
      return items;
    }
    for (int at = open + 1, start = at, depth = 1; at < tokens.size() && depth > 0; at++) {
      depth += nesting(tokens.get(at));
      if (depth == 0 || (depth == 1 && tokens.get(at).equals(","))) {
        items.add(String.join(" ", tokens.subList(start, at)));
        start = at + 1;
      }
    }
    return items;
  }

  static int nesting(String token) {
    return token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
  }

  /** Resolves the alias that qualifies a column. */
  private static String tableOf(String column, List<String> tokens) {
    int dot = column.lastIndexOf('.');
    String qualifier = dot < 0 ? "" : column.substring(0, dot);
    int alias = tokens.indexOf(qualifier);
    if (alias < 2 || List.of("from", "join", "update", ",").contains(tokens.get(alias - 1))) {
      return SqlShape.name(qualifier);
    }
    return SqlShape.name(tokens.get(alias - (tokens.get(alias - 1).equals("as") ? 2 : 1)));
  }

  /** Returns the values of the columns that may belong to a table. */
  Map<String, Set<String>> in(String table) {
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
  boolean mayOverlap(RowKeys other, String table) {
    Map<String, Set<String>> theirs = other.in(table);
    return in(table).entrySet().stream()
        .noneMatch(each ->
            Collections.disjoint(
                each.getValue(), theirs.getOrDefault(each.getKey(), each.getValue())));
  }

  /** Returns the keys without those of some columns. */
  RowKeys without(Set<String> columns) {
    return new RowKeys(keys.stream().filter(key -> !columns.contains(key.column)).toList());
  }
}
