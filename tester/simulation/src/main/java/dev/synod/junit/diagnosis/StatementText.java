package dev.synod.junit.diagnosis;

import dev.synod.core.sql.RowKeys;
import dev.synod.core.sql.SqlShape;
import dev.synod.junit.outcome.Difference;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Event.Result;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Shortens statements for a table. An ORM reads and writes every column of an entity, which hides
 * the one that matters, so wide statements show only the columns whose values change in the run.
 */
final class StatementText {

  /** Statements with more columns than this are shortened. */
  private static final int FEW_COLUMNS = 4;

  private static final Pattern ALIAS = Pattern.compile("\\b[a-z]+\\d+_\\d+\\b");
  private static final Pattern QUOTED_OR_SPACE = Pattern.compile("('[^']*+')|\\s++");
  private static final Pattern SELECT_LIST = Pattern.compile("(?i)^select [\\w., \"`]+? from ");

  private static final Pattern CONDITION =
      Pattern.compile("(?is)(?:'[^']*+'|[^'\\s]++|\\s(?!where\\s))*+\\swhere\\s+(.*)");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

  private final Set<String> changed = new HashSet<>();

  StatementText(List<Access> accesses) {
    for (Access write : accesses) {
      write
          .shape()
          .assignments()
          .forEach((column, value) -> {
            List<String> seen = valuesRead(accesses, write.shape().table(), column);
            if (seen.isEmpty()
                || seen.stream()
                    .anyMatch(each -> !RowKeys.plain(each).equals(RowKeys.plain(value)))) {
              changed.add(column);
            }
          });
    }
  }

  private static List<String> valuesRead(List<Access> accesses, String table, String column) {
    List<String> values = new ArrayList<>();
    for (Access read : accesses) {
      if (read.result() instanceof Result.Rows rows && read.shape().tables().contains(table)) {
        int at = rows.columns().stream().map(SqlShape::name).toList().indexOf(column);
        rows.first().stream()
            .filter(row -> at >= 0 && at < row.size())
            .forEach(row -> values.add(row.get(at)));
      }
    }
    return values;
  }

  String of(Event.Statement statement) {
    String sql =
        QUOTED_OR_SPACE
            .matcher(statement.sql().strip())
            .replaceAll(
                each -> each.group(1) == null ? " " : Matcher.quoteReplacement(each.group()));
    if (statement.result() instanceof Result.Rows rows) {
      sql = withoutAlias(sql);
      boolean wide = rows.columns().size() > FEW_COLUMNS;
      return (wide ? SELECT_LIST.matcher(sql).replaceFirst("select … from ") : sql)
          + " → "
          + text(rows);
    }
    List<SqlShape> shapes = statement.shapes();
    boolean wide = shapes.size() == 1 && shapes.getFirst().assignments().size() > FEW_COLUMNS;
    return withoutAlias(wide ? shortUpdate(sql, shapes.getFirst()) : sql)
        + " → "
        + statement.result().text();
  }

  static String updatedTable(Event.Statement statement) {
    return statement.shapes().stream()
        .filter(shape -> shape.verb() == SqlShape.Verb.UPDATE)
        .map(SqlShape::table)
        .findFirst()
        .orElse("");
  }

  /**
   * Returns only the table, the condition and the contested columns of an update, or of the first
   * row of a query. A column is contested if it differs from the serial order, or else if it
   * changes and holds no time.
   */
  String brief(Event.Statement statement, List<Difference> differences) {
    Matcher condition = CONDITION.matcher(statement.sql());
    if (statement.shapes().size() != 1 || !condition.matches()) {
      return of(statement);
    }
    SqlShape shape = statement.shapes().getFirst();
    List<Map.Entry<String, String>> values = new ArrayList<>(shape.assignments().entrySet());
    if (!shape.writes()
        && statement.result() instanceof Result.Rows rows
        && !rows.first().isEmpty()
        && rows.first().getFirst().size() == rows.columns().size()) {
      for (int at = 0; at < rows.columns().size(); at++) {
        values.add(
            Map.entry(SqlShape.name(rows.columns().get(at)), rows.first().getFirst().get(at)));
      }
    }
    List<String> differing =
        differences.stream()
            .filter(each -> each.kind() == Difference.Kind.CHANGED)
            .flatMap(each -> each.columns().stream())
            .map(each -> SqlShape.name(each.name()))
            .toList();
    values.removeIf(each -> !changed.contains(each.getKey()));
    boolean differs = values.stream().map(Map.Entry::getKey).anyMatch(differing::contains);
    values.removeIf(each ->
        differs ? !differing.contains(each.getKey()) : TIME.matcher(each.getValue()).find());
    if (values.isEmpty()) {
      return of(statement);
    }
    String columns = values.stream().map(Object::toString).collect(Collectors.joining(", "));
    String where = condition.group(1).replaceAll("^" + ALIAS.pattern() + "\\.", "");
    return shape.writes()
        ? "update %s set %s where %s → %s"
            .formatted(
                shape.table(),
                columns + (values.size() < shape.assignments().size() ? ", …" : ""),
                where,
                statement.result().text())
        : "select … from %s where %s → %s".formatted(shape.table(), where, columns)
            + (statement.result() instanceof Result.Rows rows && rows.count() > 1
                ? " (first of " + rows.count() + " rows)"
                : "");
  }

  /** Hibernate gives the table an alias such as a1_0 even if there is only one. */
  private static String withoutAlias(String sql) {
    List<String> aliases =
        ALIAS.matcher(sql).results().map(each -> each.group()).distinct().toList();
    if (aliases.size() != 1 || sql.matches("(?s).*'[^']*" + aliases.getFirst() + "[^']*'.*")) {
      return sql;
    }
    String alias = aliases.getFirst();
    return sql.contains(alias + ".") ? sql.replace(alias + ".", "").replace(" " + alias, "") : sql;
  }

  private String shortUpdate(String sql, SqlShape shape) {
    Matcher parts = Pattern.compile("(?is)(.*? set ).*( where .*)").matcher(sql);
    if (!parts.matches()) {
      return sql;
    }
    List<String> shown = new ArrayList<>();
    for (Map.Entry<String, String> set : shape.assignments().entrySet()) {
      if (changed.contains(set.getKey())) {
        shown.add(set.getKey() + "=" + set.getValue());
      }
    }
    if (shown.size() < shape.assignments().size()) {
      shown.add("…");
    }
    return parts.group(1) + String.join(", ", shown) + parts.group(2);
  }

  private String text(Result.Rows rows) {
    int columns = rows.columns().size();
    if (rows.first().isEmpty() || rows.first().getFirst().size() != columns || columns < 2) {
      return rows.text();
    }
    if (rows.count() == 1) {
      return text(rows.columns(), rows.first().getFirst());
    }
    if (columns <= FEW_COLUMNS) {
      return rows.text();
    }
    List<List<String>> shortened =
        rows.first().stream().map(row -> List.of("(" + text(rows.columns(), row) + ")")).toList();
    return new Result.Rows(List.of(), shortened, rows.count()).text();
  }

  private String text(List<String> columns, List<String> row) {
    List<String> shown = new ArrayList<>();
    for (int at = 0; at < columns.size(); at++) {
      String column = SqlShape.name(columns.get(at));
      if (at == 0 || columns.size() <= FEW_COLUMNS || changed.contains(column)) {
        shown.add(column + "=" + row.get(at));
      }
    }
    return String.join(", ", shown) + (shown.size() < columns.size() ? ", …" : "");
  }
}
