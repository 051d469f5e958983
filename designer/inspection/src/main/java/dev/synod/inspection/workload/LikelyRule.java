package dev.synod.inspection.workload;

import static dev.synod.inspection.workload.TableNames.identifier;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Column;
import dev.synod.inspection.sql.NotableColumns;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule that the names of columns suggest, but that no constraint enforces.
 *
 * @param statement the rule as a clause, for people
 * @param expression the rule as an invariant
 * @param type the type of that invariant
 */
public record LikelyRule(
    String table, String column, String statement, String expression, String type) {

  public static List<LikelyRule> of(Schema schema) {
    Map<String, List<Schema.Reference>> references =
        schema.references().stream().collect(Collectors.groupingBy(Schema.Reference::table));
    return schema.columns().stream()
        .filter(column -> !column.constrained())
        .flatMap(column -> of(column, references.getOrDefault(column.table(), List.of())))
        .distinct()
        .toList();
  }

  private static Stream<LikelyRule> of(Column column, List<Schema.Reference> references) {
    String table = column.table();
    String name = column.name();
    if (NotableColumns.UNIQUE.matches(name)) {
      return Stream.of(
          new LikelyRule(
              table,
              name,
              "%s.%s is unique".formatted(table, name),
              "unique(%s.%s)".formatted(identifier(table), identifier(name)),
              "unique"));
    }
    if (NotableColumns.NON_NEGATIVE.matches(name)) {
      return Stream.of(
          new LikelyRule(
              table,
              name,
              "%s.%s is never negative".formatted(table, name),
              identifier(name) + " >= 0",
              "lower-bound"));
    }
    return NotableColumns.CURRENT.matches(name)
        ? references.stream().map(each -> oneCurrentRow(table, String.join(", ", each.columns())))
        : Stream.empty();
  }

  /** The grammar of invariants has no partial uniqueness, so this one is free text. */
  private static LikelyRule oneCurrentRow(String table, String owner) {
    String text = "%s has at most one current row for each %s";
    return new LikelyRule(
        table,
        owner,
        text.formatted(table, owner),
        text.formatted(identifier(table), identifier(owner)),
        "unique");
  }
}
