package dev.synod.advisor.invariants;

import dev.synod.advisor.invariants.Formula.Comparison;
import dev.synod.advisor.invariants.Term.Column;
import dev.synod.advisor.invariants.Term.Function;
import dev.synod.advisor.invariants.Variable.Cell;
import dev.synod.advisor.invariants.Variable.CellKind;
import dev.synod.advisor.invariants.Variable.Collection;
import dev.synod.advisor.invariants.Variable.CollectionKind;
import dev.synod.advisor.invariants.Variable.Domain;
import dev.synod.advisor.invariants.Variable.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses expressions. The use of a name decides whether it is a value, a table or a field. */
final class InvariantParser {

  /** The text is not of the language. */
  static final class SyntaxException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SyntaxException(String message) {
      super(message, null, false, false);
    }
  }

  static final long NUMBER_LIMIT = 1_000_000;

  private static final int TEXT_LIMIT = 2_000;
  private static final int NAME_LIMIT = 32;
  private static final int DEPTH_LIMIT = 32;

  private static final Pattern TOKEN =
      Pattern.compile("(?:\\s+|#.*)*+([A-Za-z_]\\w{0,99}|\\d{1,7}|->|!=|<=|>=|\\S|\\z)");
  private static final List<String> RESERVED =
      List.of("and", "or", "not", "each", "in", "where", "unique", "sequence", "contains");
  private static final Domain UNKNOWN = new Domain.Range(0, 0);

  private final List<String> tokens = new ArrayList<>();
  private final Map<String, Variable> variables = new LinkedHashMap<>();

  /** The collections whose current row is in scope. */
  private final Deque<String> rows = new ArrayDeque<>();

  private final String text;
  private int next;
  private int depth;

  InvariantParser(String text) {
    if (text.length() > TEXT_LIMIT) {
      throw new SyntaxException("expected at most %d characters".formatted(TEXT_LIMIT));
    }
    this.text = text.strip().replaceAll("\\s+", " ");
    Matcher matcher = TOKEN.matcher(text);
    while (matcher.lookingAt() && !matcher.group(1).isEmpty()) {
      tokens.add(matcher.group(1));
      matcher.region(matcher.end(), text.length());
    }
  }

  InvariantExpression expression() {
    InvariantExpression expression;
    if (tokens.contains("->")) {
      expression = new InvariantExpression.Chains(chains());
    } else {
      Formula formula = formula();
      expression = new InvariantExpression.Always(text, formula, List.copyOf(variables.values()));
    }
    int names = Math.max(variables.size(), Collections.frequency(tokens, "->"));
    if (next < tokens.size() || names > NAME_LIMIT) {
      throw new SyntaxException("expected the end, and at most %d names".formatted(NAME_LIMIT));
    }
    return expression;
  }

  private List<List<String>> chains() {
    if (take("transition")) {
      name();
      expect(":");
    }
    List<List<String>> chains = new ArrayList<>();
    do {
      List<String> chain = new ArrayList<>(List.of(name()));
      expect("->");
      do {
        chain.add(name());
      } while (take("->"));
      chains.add(chain);
    } while (take(","));
    return chains;
  }

  // ---- formulas

  Formula formula() {
    depth++;
    if (depth > DEPTH_LIMIT) {
      throw new SyntaxException("expected at most %d levels of nesting".formatted(DEPTH_LIMIT));
    }
    Formula formula = conjunction();
    while (take("or")) {
      formula = new Formula.Or(formula, conjunction());
    }
    depth--;
    return formula;
  }

  private Formula conjunction() {
    Formula formula = factor();
    while (take("and")) {
      formula = new Formula.And(formula, factor());
    }
    return formula;
  }

  private Formula factor() {
    if (take("not")) {
      return negation();
    }
    if (take("(")) {
      return closed(formula());
    }
    if (take("each")) {
      String collection = collection();
      expect("(");
      return closed(new Formula.Each(collection, inside(collection)));
    }
    if (take("unique")) {
      return unique();
    }
    if (take("sequence")) {
      expect("(");
      return closed(new Formula.Sequence(column()));
    }
    if (take("contains")) {
      expect("(");
      String collection = collection();
      expect(",");
      return closed(new Formula.Contains(collection, term()));
    }
    if (sees(1, ".") && sees(3, "in")) {
      Column from = column();
      expect("in");
      return new Formula.References(from, column());
    }
    return comparison();
  }

  private Formula negation() {
    boolean negative = true;
    while (take("not")) {
      negative = !negative;
    }
    Formula body = factor();
    return negative ? new Formula.Not(body) : body;
  }

  private <T> T closed(T inner) {
    expect(")");
    return inner;
  }

  /** A formula about the rows of a collection. */
  Formula inside(String collection) {
    rows.push(collection);
    Formula body = formula();
    rows.pop();
    return body;
  }

  private Formula unique() {
    expect("(");
    String collection = collection();
    expect(".");
    List<String> fields = new ArrayList<>();
    do {
      fields.add(field(collection));
    } while (take(","));
    return closed(new Formula.Unique(collection, fields));
  }

  private Formula comparison() {
    Term left = term();
    for (Comparison comparison : Comparison.values()) {
      if (take(comparison.sign())) {
        return new Formula.Compare(left, comparison, term());
      }
    }
    throw new SyntaxException("expected a comparison");
  }

  // ---- terms

  Term term() {
    Term term = primary();
    while (sees(0, "+") || sees(0, "-")) {
      term = take("+") ? new Term.Plus(term, primary()) : minus(term);
    }
    return term;
  }

  private Term minus(Term left) {
    expect("-");
    return new Term.Minus(left, primary());
  }

  private Term primary() {
    boolean negative = take("-");
    if (negative || sees("\\d+")) {
      return new Term.Literal(negative ? -number() : number());
    }
    if (sees(1, "(")) {
      return aggregate();
    }
    if (sees(1, ".")) {
      Column column = column();
      if (!rows.contains(column.collection())) {
        throw new SyntaxException("expected a value: no row of %s is at hand".formatted(column));
      }
      return column;
    }
    String name = name();
    if (variables.computeIfAbsent(name, key -> new Cell(CellKind.REGISTER, key, UNKNOWN))
        instanceof Collection) {
      throw new SyntaxException("expected a value, and found the table " + name);
    }
    return new Term.Name(name);
  }

  private long number() {
    if (!sees("\\d+") || Long.parseLong(tokens.get(next)) > NUMBER_LIMIT) {
      throw new SyntaxException("expected a number of at most " + NUMBER_LIMIT);
    }
    return Long.parseLong(tokens.get(next++));
  }

  private Term aggregate() {
    Function function =
        switch (name()) {
          case "sum" -> Function.SUM;
          case "count", "size" -> Function.COUNT;
          case "max" -> Function.MAX;
          case "min" -> Function.MIN;
          default -> throw new SyntaxException("expected sum, count, size, max or min");
        };
    expect("(");
    String collection = collection();
    String field = null;
    if (function != Function.COUNT) {
      expect(".");
      field = field(collection);
    }
    return closed(new Term.Aggregate(function, collection, field, where(collection)));
  }

  /** A condition on the rows of a collection, after {@code where}; null if there is none. */
  @Nullable Formula where(String collection) {
    return take("where") ? inside(collection) : null;
  }

  // ---- names

  Column column() {
    String collection = collection();
    expect(".");
    return new Column(collection, field(collection));
  }

  private String collection() {
    String name = name();
    if (!(variables.computeIfAbsent(
            name, key -> new Collection(CollectionKind.TABLE, key, List.of()))
        instanceof Collection)) {
      throw new SyntaxException("expected a table, and found the value " + name);
    }
    return name;
  }

  private String field(String collection) {
    String name = name();
    if (variables.get(collection) instanceof Collection known && known.indexOf(name) < 0) {
      List<Field> fields = new ArrayList<>(known.fields());
      fields.add(new Field(name, CellKind.REGISTER, UNKNOWN));
      variables.put(collection, new Collection(known.kind(), collection, fields));
    }
    return name;
  }

  String name() {
    if (!sees("[A-Za-z_]\\w*") || RESERVED.contains(tokens.get(next))) {
      throw new SyntaxException("expected a name");
    }
    return tokens.get(next++);
  }

  // ---- tokens

  private boolean sees(String pattern) {
    return next < tokens.size() && tokens.get(next).matches(pattern);
  }

  private boolean sees(int ahead, String token) {
    return next + ahead < tokens.size() && tokens.get(next + ahead).equals(token);
  }

  boolean take(String token) {
    if (sees(0, token)) {
      next++;
      return true;
    }
    return false;
  }

  void expect(String token) {
    if (!take(token)) {
      throw new SyntaxException("expected " + token);
    }
  }
}
