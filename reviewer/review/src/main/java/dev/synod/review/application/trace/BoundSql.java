package dev.synod.review.application.trace;

import dev.synod.core.sql.Clauses;
import dev.synod.core.sql.SqlShape;
import dev.synod.core.sql.Tokens;
import dev.synod.review.application.operation.Symbol;
import dev.synod.review.application.syntax.SourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A statement whose placeholders are replaced by numbered names, with the values that a call binds.
 */
record BoundSql(String text, Tokens tokens, List<Value> values) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(":?[#$]\\{#?\\s*([\\w.]*)[^}]*}|(?<!:):(\\w+)|\\?(\\d*)");
  private static final String PREFIX = "synod_";

  /**
   * Binds the arguments of a call.
   *
   * @param declaration the method of a repository or mapper; null if the first argument is the
   *     statement
   */
  static BoundSql of(
      String sql, Call call, SourceType.@Nullable Method declaration, Fields fields) {
    List<Value> values = new ArrayList<>();
    // An unknown part of the text is a question mark too, and then the positions mean nothing.
    long marks = sql.chars().filter(each -> each == '?').count();
    List<Value> positional =
        call.arguments().stream()
            .skip(declaration == null ? 1 : 0)
            .filter(each -> each.callback() == null)
            .toList();
    long surplus = positional.size() - marks;
    String text =
        PLACEHOLDER
            .matcher(sql.replaceAll("</?script>", ""))
            .replaceAll(each -> {
              String number = each.group(3);
              if (number == null) {
                values.add(
                    named(
                        Objects.requireNonNullElse(each.group(1), each.group(2)),
                        call,
                        declaration,
                        fields));
              } else if (number.matches("[1-9]\\d?") && declaration != null) {
                values.add(call.argument(Integer.parseInt(number) - 1));
              } else {
                values.add(
                    surplus == 0 || surplus == 1
                        ? positional.stream()
                            .skip(surplus + values.size())
                            .findFirst()
                            .orElse(Value.UNKNOWN)
                        : Value.UNKNOWN);
              }
              return " " + PREFIX + (values.size() - 1) + " ";
            });
    return new BoundSql(text, new Tokens(text, Tokens.Syntax.STANDARD), values);
  }

  private static Value named(
      String path, Call call, SourceType.@Nullable Method declaration, Fields fields) {
    String[] names = path.split("\\.", 2);
    for (int at = 0; declaration != null && at < declaration.arity(); at++) {
      Value argument = call.argument(at);
      boolean isNamed = declaration.parameterNames(at).contains(names[0]);
      if (isNamed && names.length == 1) {
        return argument;
      }
      String field = names[names.length - 1];
      if ((isNamed || declaration.arity() == 1) && argument.type().fields().containsKey(field)) {
        return fields.read(argument, field, call.location());
      }
    }
    return Value.UNKNOWN;
  }

  static boolean isPlaceholder(String name) {
    return name.matches(PREFIX + "\\d{1,5}");
  }

  boolean isParameter(int token) {
    return isPlaceholder(tokens.at(token));
  }

  /** Returns the value of a placeholder or a literal. */
  Value valueOf(String expression) {
    if (isPlaceholder(expression)) {
      return values.stream()
          .skip(Integer.parseInt(expression.substring(PREFIX.length())))
          .findFirst()
          .orElse(Value.UNKNOWN);
    }
    return SqlShape.isLiteral(expression) ? Value.UNKNOWN.withText(expression) : Value.UNKNOWN;
  }

  /** Returns the values of the first row of an insert, by column. */
  Map<String, Symbol> inserted() {
    List<String> columns = Clauses.insertedColumns(tokens);
    Map<String, Symbol> all = new TreeMap<>();
    Clauses.insertedRows(tokens).stream()
        .limit(1)
        .filter(row -> row.size() == columns.size())
        .forEach(row -> {
          for (int at = 0; at < row.size(); at++) {
            all.put(
                Tables.column(columns.get(at)), valueOf(tokens.at(row.get(at).from())).symbol());
          }
        });
    return all;
  }
}
