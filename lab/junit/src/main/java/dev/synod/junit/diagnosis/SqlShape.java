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

/**
 * What the tokens of a statement show. A full SQL parser would be a dependency whose version
 * conflicts with the one that many applications already have, for the sake of a hint.
 *
 * @param tables in lower case, without schemas; for a write, the first is the one that it changes
 * @param assignments the expressions of an update, by column
 * @param equalities the literals that the condition compares columns with
 * @param lowerBound whether the condition has {@code >} or {@code >=}
 */
record SqlShape(
    Verb verb,
    Set<String> tables,
    Map<String, String> assignments,
    Map<String, String> equalities,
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

  static SqlShape of(String sql) {
    List<String> tokens =
        TOKEN
            .matcher(sql)
            .results()
            .map(MatchResult::group)
            .filter(token -> !token.startsWith("/*") && !token.startsWith("--"))
            .map(token -> token.startsWith("'") ? token : token.toLowerCase(Locale.ROOT))
            .toList();
    int where = tokens.contains("where") ? tokens.indexOf("where") : tokens.size();
    List<String> condition = tokens.subList(where, tokens.size());
    Verb verb = verb(tokens);
    int set = tokens.indexOf("set");
    return new SqlShape(
        verb,
        tables(tokens),
        verb == Verb.UPDATE && set >= 0 && set < where
            ? assignments(tokens.subList(set + 1, where))
            : Map.of(),
        equalities(condition),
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

  private static Map<String, String> assignments(List<String> tokens) {
    Map<String, String> assignments = new LinkedHashMap<>();
    List<String> current = new ArrayList<>();
    int depth = 0;
    for (int at = 0; at <= tokens.size(); at++) {
      String token = at == tokens.size() ? "," : tokens.get(at);
      depth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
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

  private static Map<String, String> equalities(List<String> tokens) {
    Map<String, String> equalities = new LinkedHashMap<>();
    for (int at = 1; at + 1 < tokens.size() && !tokens.contains("or"); at++) {
      if (tokens.get(at).equals("=") && isLiteral(tokens.get(at + 1))) {
        equalities.put(name(tokens.get(at - 1)), tokens.get(at + 1));
      }
    }
    return equalities;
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

  /** Whether no column has to equal different values in the two conditions. */
  boolean mayShareRows(SqlShape other) {
    return equalities.entrySet().stream()
        .allMatch(each ->
            other.equalities.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
  }
}
