package dev.synod.core.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The tokens of SQL text without its comments, and replacements for some of them. */
public final class Tokens {

  /** How strings and comments are written. */
  public enum Syntax {
    STANDARD(
        "--[^\\n]*+",
        "[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|'(?:[^']++|'')*+'|" + DOLLAR_QUOTED,
        "[\\p{L}_](?:[\\p{L}\\p{N}_]|\\$(?=\\w))*+"),
    /** PostgreSQL, where a dollar-quoted string is the body of a routine. */
    ROUTINE("--[^\\n]*+|\\$\\w*+\\$", "[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|'(?:[^']++|'')*+'"),
    MYSQL(MYSQL_COMMENT, MYSQL_STRING),
    /** MySQL with the contents of executable comments, and each unusual name as one word. */
    MYSQL_NAMES(MYSQL_COMMENT_OR_MARKER, MYSQL_STRING, MYSQL_WORD),
    /** Like {@link #MYSQL_NAMES}, in the SQL mode {@code NO_BACKSLASH_ESCAPES}. */
    MYSQL_NAMES_WITHOUT_ESCAPES(
        MYSQL_COMMENT_OR_MARKER, "'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"", MYSQL_WORD),
    /**
     * Source code for an unknown engine. A placeholder or a name in brackets is one word, and a
     * backslash escapes a quote only before a letter.
     */
    TEMPLATE(
        "(?:--|#\\s)[^\\n]*+|</?script>",
        "'(?:[^'\\\\]++|\\\\'(?=\\w)|\\\\|'')*+'|" + DOLLAR_QUOTED,
        PLACEHOLDER + "|(?<![\\w)\\]])\\[\\w++]|[\\p{L}_][\\p{L}\\p{N}_]*+");

    @SuppressWarnings("ImmutableEnumChecker") // a pattern is immutable
    private final Pattern token;

    Syntax(String comment, String string) {
      this(comment, string, "[\\p{L}_][\\p{L}\\p{N}_]*+");
    }

    Syntax(String comment, String string, String word) {
      this.token =
          Pattern.compile(
              "(?<skip>\\s++|%s|/\\*.*?\\*/)|(?<string>%s)".formatted(comment, string)
                  + "|(?<quoted>\"(?:[^\"]++|\"\")*+\"|`(?:[^`]++|``)*+`)"
                  + "|(?<word>"
                  + word
                  + ")|\\d++(?:\\.\\d++)?|\\?\\?|::|.",
              Pattern.DOTALL);
    }
  }

  private enum Kind {
    WORD,
    QUOTED,
    STRING,
    OTHER
  }

  private record Token(Kind kind, String text, String original, int start, int end) {}

  private static final String MYSQL_COMMENT = "(?:--(?!\\S)|#)[^\\n]*+";
  private static final String MYSQL_COMMENT_OR_MARKER = "/\\*M?!\\d*+|\\*/(?!\\*)|" + MYSQL_COMMENT;
  private static final String MYSQL_WORD = "[\\w$\\x{80}-\\x{ffff}]++";
  private static final String MYSQL_STRING =
      "'(?:[^'\\\\]++|\\\\.|'')*+'|\"(?:[^\"\\\\]++|\\\\.|\"\")*+\"";
  private static final String DOLLAR_QUOTED = "\\$(?<tag>\\w*+)\\$.*?\\$\\k<tag>\\$";

  /** A placeholder of MyBatis or Spring's expression language, a named one, or a question mark. */
  static final String PLACEHOLDER =
      "[:?]?[#$]\\{#?\\s*(?<path>[\\w.]*)[^}]*}|:(?<name>\\w+)|\\?(?<number>\\d{0,4})";

  private final String sql;
  private final List<Token> tokens = new ArrayList<>();
  private final Map<Integer, String> replacements = new TreeMap<>();

  public Tokens(String sql, Syntax syntax) {
    this.sql = sql;
    Matcher found = syntax.token.matcher(sql);
    while (found.find()) {
      if (found.start("skip") < 0) {
        Kind kind = kind(found);
        String text = found.group().toLowerCase(Locale.ROOT);
        tokens.add(new Token(kind, text, found.group(), found.start(), found.end()));
      }
    }
  }

  private Tokens(String sql, List<Token> tokens) {
    this.sql = sql;
    this.tokens.addAll(tokens);
  }

  /**
   * Reads a script for an unknown engine. Only MySQL quotes a name with backticks. Without them, an
   * apostrophe in one of MySQL's comments or escapes shows as a misplaced quote.
   */
  public static Tokens ofScript(String text) {
    Tokens sql = new Tokens(text, Syntax.ROUTINE);
    if (IntStream.range(0, sql.size()).anyMatch(at -> sql.at(at).startsWith("`"))) {
      return new Tokens(text, Syntax.MYSQL);
    }
    long misplaced = sql.misplacedQuotes();
    Tokens mysql = misplaced == 0 ? sql : new Tokens(text, Syntax.MYSQL);
    return mysql.misplacedQuotes() < misplaced ? mysql : sql;
  }

  /** Counts the quotes that nothing closes, and the strings that end within a word. */
  private long misplacedQuotes() {
    return IntStream.range(0, size())
        .filter(at -> is(at, "'") || (isString(at) && isBeforeLetter(tokens.get(at))))
        .count();
  }

  private boolean isBeforeLetter(Token token) {
    return token.end() < sql.length() && Character.isLetterOrDigit(sql.charAt(token.end()));
  }

  /**
   * Splits the text into statements, with the tokens of a literal in place of each placeholder. The
   * results serve only for analysis, and cannot be rewritten.
   *
   * @param literals in standard syntax, whatever the syntax of the text
   */
  List<Tokens> statements(List<String> literals) {
    List<Tokens> statements = new ArrayList<>();
    List<Token> current = new ArrayList<>();
    for (int index = 0, bound = 0; index <= size(); index++) {
      if (is(index, "?") && bound < literals.size()) {
        current.addAll(new Tokens(literals.get(bound++), Syntax.STANDARD).tokens);
      } else if (index < size() && !is(index, ";")) {
        current.add(tokens.get(index));
      } else if (!current.isEmpty() || statements.isEmpty()) {
        statements.add(new Tokens(sql, current));
        current.clear();
      }
    }
    return statements;
  }

  private static Kind kind(Matcher found) {
    if (found.start("word") >= 0) {
      return Kind.WORD;
    }
    if (found.start("string") >= 0) {
      return Kind.STRING;
    }
    return found.start("quoted") >= 0 ? Kind.QUOTED : Kind.OTHER;
  }

  public int size() {
    return tokens.size();
  }

  /** The token in lower case, with its quotes. Empty before the first and after the last. */
  public String at(int index) {
    return index < 0 || index >= tokens.size() ? "" : tokens.get(index).text();
  }

  /** The token as the text spells it. */
  public String original(int index) {
    return tokens.get(index).original();
  }

  public boolean is(int index, String text) {
    return at(index).equals(text);
  }

  public boolean isString(int index) {
    return tokens.get(index).kind() == Kind.STRING;
  }

  /** The content of a string without escapes. */
  public String string(int index) {
    return sql.substring(tokens.get(index).start() + 1, tokens.get(index).end() - 1);
  }

  /** The keyword or identifier in lower case and without quotes, or empty for other tokens. */
  public String name(int index) {
    String text = at(index);
    if (text.isEmpty()) {
      return "";
    }
    return switch (tokens.get(index).kind()) {
      case WORD -> text;
      case QUOTED -> text.substring(1, text.length() - 1);
      case STRING, OTHER -> "";
    };
  }

  /** Returns whether any token is a name or a keyword, which is given in lower case. */
  public boolean hasName(String name) {
    return IntStream.range(0, size()).anyMatch(at -> name(at).equals(name));
  }

  /** Whether this is a call of the function, and not a table of that name or a function's own. */
  public boolean calls(int index, String function) {
    boolean builtIn = !is(index - 1, ".") || is(index - 2, "pg_catalog");
    return is(index, function) && is(index + 1, "(") && builtIn && !is(index - 1, "into");
  }

  /** The index of the comma or parenthesis that ends the argument that starts at the index. */
  public int endOfArgument(int index) {
    int depth = 0;
    for (int end = index; end < tokens.size(); end++) {
      if (depth == 0 && (is(end, ",") || is(end, ")"))) {
        return end;
      }
      depth += is(end, "(") ? 1 : is(end, ")") ? -1 : 0;
    }
    return tokens.size() - 1;
  }

  /** Returns the index of the next such token, or the number of tokens if there is none. */
  public int indexOf(String text, int from) {
    return IntStream.range(from, size()).filter(at -> is(at, text)).findFirst().orElse(size());
  }

  /** Returns the index of the token that precedes a name and its qualifiers. */
  public int beforeName(int index) {
    return is(index - 1, ".") ? beforeName(index - 2) : index - 1;
  }

  /**
   * Returns the position of a token in the text, or the length of the text after the last token.
   */
  public int offset(int index) {
    return index < size() ? tokens.get(index).start() : sql.length();
  }

  /** Returns a range of tokens with uniform spacing, and in lower case except for strings. */
  String expression(int from, int to) {
    StringBuilder text = new StringBuilder();
    for (int index = from; index < Math.min(to, size()); index++) {
      boolean attached =
          index == from
              || is(index, ".")
              || is(index - 1, ".")
              || (index == from + 1 && is(from, "-"))
              || List.of("<=", ">=", "<>", "!=", "||").contains(at(index - 1) + at(index));
      text.append(attached ? "" : " ");
      text.append(isString(index) ? tokens.get(index).original() : at(index));
    }
    return text.toString();
  }

  /** The JDBC index of the placeholder at the index. */
  public int parameterAt(int index) {
    return (int) tokens.subList(0, index + 1).stream().filter(t -> t.text().equals("?")).count();
  }

  public void replace(int index, String text) {
    replacements.put(index, text);
  }

  /** Replaces the name of a function, along with {@code pg_catalog.} or another schema. */
  public void rename(int index, String text) {
    if (is(index - 1, ".")) {
      replace(index - 2, "");
      replace(index - 1, "");
    }
    replace(index, text);
  }

  public boolean isChanged() {
    return !replacements.isEmpty();
  }

  /** The text with its replacements. */
  public String rewritten() {
    return with(replacements);
  }

  /** The original text with values in place of its placeholders. */
  public String inlined(List<String> values) {
    Map<Integer, String> placeholders = new TreeMap<>();
    for (int index = 0; index < tokens.size() && placeholders.size() < values.size(); index++) {
      if (is(index, "?")) {
        placeholders.put(index, values.get(placeholders.size()));
      }
    }
    return with(placeholders);
  }

  private String with(Map<Integer, String> changes) {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Map.Entry<Integer, String> change : changes.entrySet()) {
      Token token = tokens.get(change.getKey());
      text.append(sql, copied, token.start()).append(change.getValue());
      copied = token.end();
    }
    return text.append(sql, copied, sql.length()).toString();
  }
}
