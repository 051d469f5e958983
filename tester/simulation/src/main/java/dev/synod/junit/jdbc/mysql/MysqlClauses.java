package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the clause in which a name stands. In {@code shop.item}, the qualifier is a database where
 * the clause takes tables, and a table or a row variable where the clause takes expressions.
 */
final class MysqlClauses {

  private static final List<String> BEFORE_TABLES =
      List.of(
          "from",
          "join",
          "straight_join",
          "into",
          "update",
          "delete",
          "insert",
          "replace",
          "using",
          "table",
          "call",
          "references",
          "create",
          "alter",
          "drop",
          "rename");

  /** The words after which TABLES is a keyword. Elsewhere the word can name a column. */
  private static final String BEFORE_KEYWORD_TABLES =
      "lock|flush|check|checksum|analyze|optimize|repair|local|no_write_to_binlog";

  private static final List<String> BEFORE_COLUMNS =
      List.of("select", "where", "set", "having", "values", "returning");

  private MysqlClauses() {}

  /**
   * Returns whether the nearest clause takes expressions. In doubt the answer is no, so that the
   * qualifier counts as a database.
   */
  static boolean isColumn(Tokens tokens, int index) {
    if (isSequence(tokens, index)) {
      return false;
    }
    if (qualifiesAllColumns(tokens, index)) {
      return true;
    }
    boolean condition = false;
    boolean afterComma = false;
    for (int at : enclosing(tokens, index)) {
      String word = keyword(tokens, at);
      if (BEFORE_COLUMNS.contains(word)
          || (word.equals("update") && tokens.is(at - 1, "key"))
          || (word.equals("by") && !tokens.is(at - 2, "for"))
          || (word.equals("from") && tokens.is(at - 3, "portion") && tokens.is(at - 2, "of"))
          || (word.equals("when") && !afterComma)) {
        return true;
      }
      if (introducesTables(tokens, at)) {
        return condition && word.endsWith("join");
      }
      // A comma ends a join condition, unless the comma is within parentheses.
      afterComma = word.equals(",") || (afterComma && !word.equals("("));
      condition |= word.equals("on") && !afterComma;
    }
    return false;
  }

  /**
   * Returns whether a name in a trigger, routine or view is in an expression. Such a definition
   * also has expressions outside clauses, such as the condition of IF and the arguments of CALL.
   */
  static boolean isExpressionOfDefinition(Tokens tokens, int index) {
    if (isSequence(tokens, index)) {
      return false;
    }
    for (int at : enclosing(tokens, index)) {
      if (precedesBody(tokens, at) || opensArguments(tokens, at)) {
        return true;
      }
      if (introducesTables(tokens, at)) {
        return isColumn(tokens, index);
      }
    }
    return true;
  }

  /** Returns whether the text creates a trigger or a routine. */
  static boolean createsProgram(Tokens tokens) {
    return tokens.is(0, "create")
        && tokens.at(indexOfKind(tokens)).matches("trigger|procedure|function");
  }

  /** Returns the index of the word after {@code CREATE [OR REPLACE] [DEFINER = user[@host]]}. */
  private static int indexOfKind(Tokens tokens) {
    int at = tokens.is(1, "or") ? 3 : 1;
    if (!tokens.is(at, "definer")) {
      return at;
    }
    return tokens.at(at + 3).matches("[@(]") ? at + 5 : at + 3;
  }

  /** Returns whether a name is in a query, or in a subquery of another statement. */
  static boolean isInQuery(Tokens tokens, int index) {
    return enclosing(tokens, index).stream()
        .anyMatch(at -> keyword(tokens, at).matches("select|show"));
  }

  /** Returns whether a name is that of a sequence whose state the statement changes. */
  static boolean isAdvancedSequence(Tokens tokens, int index) {
    boolean reads = tokens.is(index - 2, "lastval") || tokens.is(index - 3, "previous");
    boolean oracleSyntax = tokens.is(index + 3, ".") && tokens.name(index + 4).equals("nextval");
    return oracleSyntax || (isSequence(tokens, index) && !reads);
  }

  private static boolean isSequence(Tokens tokens, int index) {
    return (tokens.at(index - 2).matches("nextval|lastval|setval") && tokens.is(index - 1, "("))
        || (tokens.at(index - 3).matches("next|previous") && tokens.is(index - 1, "for"));
  }

  private static boolean introducesTables(Tokens tokens, int at) {
    String word = keyword(tokens, at);
    return switch (word) {
      // These statements take one table, and a column of the same name cannot precede a name.
      case "truncate", "handler" ->
          tokens.is(at + 2, ".") && !tokens.at(at + 1).matches("\\p{Punct}");
      case "tables" -> tokens.at(at - 1).matches(BEFORE_KEYWORD_TABLES);
      case "replace", "insert" -> !tokens.is(at + 1, "(");
      case "from" -> !isInFunctionWithFrom(tokens, at);
      case "straight_join" -> !tokens.at(at - 1).matches("select|all|distinct(row)?|high_priority");
      default -> BEFORE_TABLES.contains(word);
    };
  }

  /** Returns whether a qualifier is that of {@code item.*}, outside a statement on privileges. */
  private static boolean qualifiesAllColumns(Tokens tokens, int index) {
    return tokens.is(index + 2, "*") && !tokens.is(index - 1, "on");
  }

  /** Returns whether a token is the last keyword of a header that could take a table. */
  private static boolean precedesBody(Tokens tokens, int at) {
    return (at == indexOfKind(tokens) && tokens.at(at).matches("procedure|function"))
        || (tokens.is(at - 1, "for") && tokens.is(at, "each"));
  }

  /** Returns whether a token opens a list of arguments or columns, and not one of tables. */
  private static boolean opensArguments(Tokens tokens, int at) {
    return tokens.is(at, "(")
        && !tokens.name(at - 1).matches("|ignore|low_priority")
        && !introducesTables(tokens, at - 1);
  }

  /** Returns whether a token is directly within a function whose arguments FROM separates. */
  private static boolean isInFunctionWithFrom(Tokens tokens, int index) {
    return enclosing(tokens, index).stream()
        .filter(at -> tokens.is(at, "("))
        .limit(1)
        .anyMatch(at -> tokens.at(at - 1).matches("extract|trim|substring|substr|mid"));
  }

  /** Returns the text of a token, or nothing where a reserved word names a column or variable. */
  private static String keyword(Tokens tokens, int at) {
    return tokens.at(at - 1).matches("[.@]") ? "" : tokens.at(at);
  }

  /**
   * Returns the earlier tokens of a statement, nearest first, without those in closed parentheses.
   */
  private static List<Integer> enclosing(Tokens tokens, int index) {
    List<Integer> found = new ArrayList<>();
    int depth = 0;
    for (int at = index - 1; at >= 0 && !tokens.is(at, ";"); at--) {
      if (tokens.is(at, ")")) {
        depth++;
      } else if (depth == 0) {
        found.add(at);
      } else if (tokens.is(at, "(")) {
        depth--;
      }
    }
    return found;
  }
}
