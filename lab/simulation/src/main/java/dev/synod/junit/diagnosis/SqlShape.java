package dev.synod.junit.diagnosis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the tokens of a statement show. A full SQL parser would be a dependency whose version
 * conflicts with the one that many applications already have, for the sake of a hint.
 *
 * @param tables in lower case, without schemas; for a write, the first is the one that it changes
 * @param queried the tables that a write reads in a query of its own
 * @param assignments the expressions of an update, by column
 * @param rows the rows that the condition selects, or that an insert adds
 * @param condition the names in the condition
 * @param lowerBound whether the condition has {@code >} or {@code >=}
 */
record SqlShape(
    Verb verb,
    Set<String> tables,
    Set<String> queried,
    Map<String, String> assignments,
    RowKeys rows,
    Set<String> condition,
    boolean lowerBound,
    boolean locking) {

  enum Verb {
    SELECT,
    INSERT,
    UPDATE,
    DELETE,
    OTHER
  }

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)/\\*.*?\\*/|--[^\n]*|(?:'[^']*+')++|-?\\d++(?:\\.\\d++)?"
              + "|(?:[\\p{L}_][\\p{L}\\w$]*+|\"[^\"]*+\"|`[^`]*+`|\\.)++|[<>!]=|<>|::|\\S");
  private static final Pattern LITERAL =
      Pattern.compile("(?is)(\\w+ )?'.*'( :: \\w+)?|-?[\\d.]+|true|false|null");
  private static final List<String> BEFORE_TABLE = List.of("from", "join", "into", "update");

  /** Returns the shape of each statement in a batch, or in a string with several statements. */
  static List<SqlShape> of(String sql) {
    List<String> tokens =
        TOKEN
            .matcher(sql)
            .results()
            .map(MatchResult::group)
            .filter(token -> !token.startsWith("/*") && !token.startsWith("--"))
            .map(token -> token.startsWith("'") ? token : token.toLowerCase(Locale.ROOT))
            .toList();
    List<SqlShape> shapes = new ArrayList<>();
    for (int start = 0, at = 0; at <= tokens.size(); at++) {
      if (at == tokens.size() || tokens.get(at).equals(";")) {
        if (at > start || shapes.isEmpty()) {
          shapes.add(of(tokens.subList(start, at)));
        }
        start = at + 1;
      }
    }
    return shapes;
  }

  private static SqlShape of(List<String> tokens) {
    int where = tokens.contains("where") ? tokens.indexOf("where") : tokens.size();
    List<String> condition = tokens.subList(where, tokens.size());
    Verb verb = verb(tokens);
    int set = tokens.indexOf("set");
    return new SqlShape(
        verb,
        tables(tokens),
        verb == Verb.SELECT ? Set.of() : queried(tokens),
        verb == Verb.UPDATE && set >= 0 && set < where
            ? assignments(tokens.subList(set + 1, where))
            : Map.of(),
        verb == Verb.INSERT ? RowKeys.inserted(tokens) : RowKeys.selected(tokens),
        condition.stream().map(SqlShape::name).collect(Collectors.toSet()),
        condition.contains(">") || condition.contains(">="),
        verb == Verb.SELECT && (tokens.contains("update") || tokens.contains("share")));
  }

  private static Verb verb(List<String> tokens) {
    for (int at = 0; at < tokens.size(); at++) {
      boolean begins = at == 0 || List.of("(", ")").contains(tokens.get(at - 1));
      switch (begins ? tokens.get(at) : "") {
        case "insert", "merge", "replace" -> {
          if (tokens.contains("into")) {
            return Verb.INSERT;
          }
        }
        case "update" -> {
          return Verb.UPDATE;
        }
        case "delete" -> {
          return Verb.DELETE;
        }
        default -> {}
      }
    }
    return tokens.contains("select") ? Verb.SELECT : Verb.OTHER;
  }

  private static Set<String> tables(List<String> tokens) {
    Set<String> tables = new LinkedHashSet<>();
    for (int at = 0; at + 1 < tokens.size(); at++) {
      boolean clause = at > 0 && List.of("for", "do", "key").contains(tokens.get(at - 1));
      if (BEFORE_TABLE.contains(tokens.get(at)) && !clause && !tokens.get(at + 1).equals("(")) {
        tables.add(name(tokens.get(at + 1)));
      }
    }
    return tables;
  }

  private static Set<String> queried(List<String> tokens) {
    Set<String> tables = new LinkedHashSet<>();
    int select = tokens.indexOf("select");
    for (int at = select + 1; select >= 0 && at + 1 < tokens.size(); at++) {
      if (List.of("from", "join").contains(tokens.get(at))
          && !tokens.get(at - 1).equals("delete")) {
        tables.add(name(tokens.get(at + 1)));
      }
    }
    return tables;
  }

  private static Map<String, String> assignments(List<String> tokens) {
    Map<String, String> assignments = new LinkedHashMap<>();
    List<String> current = new ArrayList<>();
    int depth = 0;
    for (int at = 0; at <= tokens.size(); at++) {
      String token = at == tokens.size() ? "," : tokens.get(at);
      depth += RowKeys.nesting(token);
      if (depth > 0 || !token.equals(",")) {
        current.add(token);
      } else {
        if (current.size() > 2) {
          assignments.put(
              name(current.getFirst()), String.join(" ", current.subList(2, current.size())));
        }
        current.clear();
      }
    }
    return assignments;
  }

  /** An identifier without its qualifiers and quotes. */
  static String name(String identifier) {
    String last = identifier.substring(identifier.lastIndexOf('.') + 1);
    return last.replaceAll("[\"`]", "").toLowerCase(Locale.ROOT);
  }

  static boolean isLiteral(String expression) {
    return LITERAL.matcher(expression).matches();
  }

  boolean writes() {
    return verb != Verb.SELECT && verb != Verb.OTHER;
  }

  /** The table that a write changes; empty if the statement names none. */
  String table() {
    return tables.stream().findFirst().orElse("");
  }

  /**
   * Whether this statement may concern a row that another one writes. A column that either of them
   * changes does not tell rows apart.
   */
  boolean mayShareRows(SqlShape write) {
    return rows.without(assignments.keySet())
        .mayOverlap(write.rows.without(write.assignments.keySet()), write.table());
  }
}
