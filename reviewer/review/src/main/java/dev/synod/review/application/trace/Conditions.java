package dev.synod.review.application.trace;

import dev.synod.core.sql.Clauses;
import dev.synod.core.sql.Tokens;
import dev.synod.review.application.operation.Symbol;
import dev.synod.review.application.operation.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the condition of a query from the name of its method, its criteria or its SQL. */
final class Conditions {
  private static final Pattern EQUALITY =
      Pattern.compile("eq|in|is|equal|equalsIgnoreCase|(eq|in)IfPresent");
  private static final Pattern RANGE =
      Pattern.compile("ne|[gl]o?[te]|between|like|before|after|isNull|isNotNull|isTrue|isFalse");

  /** A property of a derived query, and its keyword. */
  private static final Pattern PART =
      Pattern.compile(
          "(.+?)(?:Is)?(Equals|In|True|False|Null|NotNull|Between|Not(?:In|Like)?|Like"
              + "|(?:Less|Greater)Than(?:Equal)?|Before|After|Contain(?:s|ing)"
              + "|(?:Start|End)(?:s|ing)With|)(?:(?:All)?Ignor(?:e|ing)Case)?");

  private static final Pattern GETTER = Pattern.compile("(?:get|is)(\\p{Lu}.*)");
  private static final Pattern COMPARISON = Pattern.compile("[=<>!]|in|is|not|i?like|between");

  private final Map<String, Symbol> key = new TreeMap<>();
  private final Set<String> tested = new TreeSet<>();

  private Conditions() {}

  Target.Rows in(String table) {
    return Target.Rows.of(table, key, tested);
  }

  private void add(String column, @Nullable Symbol value) {
    tested.add(Tables.column(column));
    if (value != null) {
      key.put(Tables.column(column), value);
    }
  }

  /** Adds to the result of a call such as {@code eq(Order::getCode, code)} its criterion. */
  static Value withCriterion(Call call, Value result) {
    boolean equality = EQUALITY.matcher(call.method()).matches() && !call.arguments().isEmpty();
    if (!equality && !RANGE.matcher(call.method()).matches()) {
      return result;
    }
    Optional<String> getter =
        call.arguments().stream()
            .filter(each -> each.callback() != null)
            .flatMap(each -> each.terms().names())
            .map(GETTER::matcher)
            .filter(Matcher::matches)
            .map(each -> each.group(1))
            .findFirst();
    Terms subject =
        (equality && call.arguments().size() > 1 ? call.argument(0) : call.receiver()).terms();
    return getter
        .or(() -> subject.literals().reduce((first, last) -> last))
        .or(() -> subject.names().reduce((first, last) -> last.equals("id") ? first + last : last))
        .map(column ->
            result.with(
                new Terms.Criterion(column, equality ? call.arguments().getLast().symbol() : null)))
        .orElse(result);
  }

  /** Reads the criteria among the arguments of a call, or else the name of a derived query. */
  static Conditions of(Call call) {
    Conditions all = new Conditions();
    call.inputs()
        .terms()
        .all(Terms.Criterion.class)
        .forEach(each -> all.add(each.column(), each.value()));
    String name = call.method().replaceFirst("OrderBy.*", "");
    int by = name.indexOf("By");
    if (by < 0 || !all.tested.isEmpty()) {
      return all;
    }
    boolean alternatives = name.matches(".*By.+Or\\p{Lu}.*");
    boolean mixed = name.contains("And");
    int argument = 0;
    for (String text : name.substring(by + 2).split("(And|Or)(?=\\p{Lu})", -1)) {
      Matcher part = PART.matcher(text);
      if (part.matches()) {
        Symbol value = null;
        switch (part.group(2)) {
          case "", "Equals", "In" ->
              value =
                  alternatives
                      ? (mixed ? Symbol.UNKNOWN : Symbol.ALTERNATIVE)
                      : call.argument(argument++).symbol();
          case "True", "False", "Null" ->
              value = Value.UNKNOWN.withText(Tables.column(part.group(2))).symbol();
          case "NotNull" -> {}
          case "Between" -> argument += 2;
          default -> argument++;
        }
        all.add(part.group(1), value);
      }
    }
    return all;
  }

  /**
   * Reads the comparisons after WHERE. One of several alternatives requires no particular value.
   */
  static Conditions of(BoundSql sql) {
    Conditions all = new Conditions();
    Tokens tokens = sql.tokens();
    List<Integer> required = Clauses.constrainedColumns(tokens);
    for (int at = tokens.indexOf("where", 0) + 1; at < tokens.size(); at++) {
      int operator = tokens.is(at + 1, ")") ? at + 2 : at + 1;
      if (!tokens.name(at).matches("|is|not|and|or|where")
          && !sql.isParameter(at)
          && COMPARISON.matcher(tokens.at(operator)).matches()) {
        String column = ownerOf(tokens, at) + tokens.name(at);
        int operand = tokens.is(operator + 1, "(") ? operator + 2 : operator + 1;
        all.add(
            column,
            !tokens.at(operator).matches("=|in|is")
                ? null
                : required.contains(at)
                    ? sql.valueOf(tokens.at(operand)).symbol()
                    : Symbol.UNKNOWN);
      }
    }
    return all;
  }

  /** Returns the association or the joined table that has a column; empty for the first table. */
  private static String ownerOf(Tokens tokens, int column) {
    if (!tokens.is(column - 1, ".")) {
      return "";
    }
    if (tokens.is(column - 3, ".")) {
      return tokens.name(column - 2);
    }
    for (int at = tokens.indexOf("join", 0); at < column; at++) {
      if (tokens.is(at, tokens.at(column - 2))
          && !tokens.is(at + 1, ".")
          && !tokens.is(at - 1, ".")) {
        return tokens.name(tokens.is(at - 1, "as") ? at - 2 : at - 1);
      }
    }
    return "";
  }
}
