package dev.synod.inspection.workload;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.sql.Names;
import dev.synod.inspection.sql.NotableColumns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The user's answers about what the data means. An unanswered question becomes a comment.
 *
 * @param personal the tables with personal data; null if the user was not asked
 * @param jurisdiction where personal data must stay; null for anywhere
 * @param rules whether the application relies on each rule that the user decided
 */
public record Meaning(
    @Nullable Set<String> personal, @Nullable String jurisdiction, Map<LikelyRule, Boolean> rules) {

  public static final Meaning UNASKED = new Meaning(null, null, Map.of());

  private static final Pattern DISPOSABLE =
      Pattern.compile("(?i)(.*[_.])?(sessions?|caches?|te?mp|staging|scratch)(_.*)?");

  public Meaning {
    personal = personal == null ? null : Set.copyOf(personal);
    rules = Map.copyOf(rules);
  }

  /** The columns whose names suggest personal data. */
  public static List<Schema.Column> likelyPersonal(Schema schema) {
    return schema.columns().stream()
        .filter(each -> NotableColumns.PERSONAL.matches(each.name()))
        .toList();
  }

  /** The tables whose names suggest that they can be rebuilt. */
  public static List<String> likelyDisposable(List<Table> tables) {
    return tables.stream()
        .filter(Table::kept)
        .map(Table::name)
        .filter(DISPOSABLE.asMatchPredicate())
        .toList();
  }

  List<LikelyRule> confirmed(Schema schema) {
    return LikelyRule.of(schema).stream().filter(rule -> rules.getOrDefault(rule, false)).toList();
  }

  /** The settings and open questions of the data class that has these tables. */
  List<String> lines(Schema schema, List<Table> tables) {
    Set<String> names = tables.stream().map(Table::name).collect(Collectors.toSet());
    List<String> lines = new ArrayList<>();
    if (personal == null) {
      lines.addAll(
          comment(
              "Question: is this personal data (%s)? If it must stay in a jurisdiction, add"
                  + " residency: {mustStayIn: [EU]}.",
              likelyPersonal(schema).stream()
                  .filter(each -> names.contains(each.table()))
                  .map(each -> each.table() + "." + each.name())
                  .toList()));
      lines.addAll(
          comment(
              "Question: may %s be lost? If so, it belongs in a data class without \"lost\" under"
                  + " never.",
              likelyDisposable(tables)));
    } else if (!Collections.disjoint(names, personal)) {
      lines.addAll(
          comment(
              "Personal data: %s", personal.stream().filter(names::contains).sorted().toList()));
      if (jurisdiction != null) {
        lines.add("residency: {mustStayIn: [%s]}".formatted(YamlText.name(jurisdiction)));
      }
    }
    if (tables.stream().anyMatch(Table::kept)) {
      lines.addAll(
          comment(
              "May be lost, but related to tables that may not: %s",
              tables.stream().filter(each -> !each.kept()).map(Table::name).toList()));
    }
    List<LikelyRule> likely =
        LikelyRule.of(schema).stream().filter(rule -> names.contains(rule.table())).toList();
    lines.addAll(
        comment(
            "Question: is a constraint missing (%s)? If so, add it, and list the rule under"
                + " invariants.",
            likely.stream()
                .filter(rule -> !rules.containsKey(rule))
                .map(LikelyRule::statement)
                .toList()));
    likely.stream()
        .filter(rule -> rules.getOrDefault(rule, false))
        .forEach(rule -> lines.add("# Missing constraint: " + YamlText.comment(rule.statement())));
    return lines;
  }

  private static List<String> comment(String text, List<String> subjects) {
    return subjects.isEmpty()
        ? List.of()
        : List.of("# " + text.replace("%s", YamlText.comment(Names.some(subjects))));
  }
}
