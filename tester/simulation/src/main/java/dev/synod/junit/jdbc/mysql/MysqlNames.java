package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.clone.CloneNames;
import dev.synod.junit.jdbc.driver.ConnectionFilter;
import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.server.Control;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rewrites or rejects MySQL statements that name a database, so that a test on a clone cannot
 * change the original or any other database. Any connection can reach any database of its server by
 * name, so the name of a cloned database is replaced with that of its clone, and another database
 * may only be queried.
 */
final class MysqlNames {

  private static final Set<String> SYSTEM_SCHEMAS =
      Set.of("information_schema", "performance_schema", "sys");

  private final Set<String> databases;
  private final Map<String, String> renames;

  /**
   * Reads which databases the server has.
   *
   * @param renames the databases that may be written to, in lower case, and their replacements
   */
  MysqlNames(Control control, Map<String, String> renames) throws SQLException {
    this.databases =
        control.column("select lower(schema_name) from information_schema.schemata").stream()
            .filter(name -> !SYSTEM_SCHEMAS.contains(name))
            .filter(name -> !CloneNames.isOurs(name) || renames.containsKey(name))
            .collect(Collectors.toSet());
    this.renames = renames;
  }

  private MysqlNames(Set<String> databases, Map<String, String> renames) {
    this.databases = databases;
    this.renames = renames;
  }

  /**
   * Returns names that also know the databases that a definition names, which the server may hide
   * from the user.
   */
  MysqlNames withDatabasesOf(MysqlText definition) {
    Tokens tokens = definition.tokens();
    Set<String> all = new HashSet<>(databases);
    IntStream.range(0, tokens.size())
        .filter(at -> tokens.is(at + 1, ".") && !tokens.at(at).matches("\\d+"))
        .filter(
            at -> hasDatabaseForm(tokens, at) || !MysqlClauses.isExpressionOfDefinition(tokens, at))
        .mapToObj(at -> name(tokens, at))
        .filter(name -> !name.isEmpty() && !SYSTEM_SCHEMAS.contains(name))
        .forEach(all::add);
    return new MysqlNames(all, renames);
  }

  /** Returns the statement to send, or rejects one that could change another database. */
  String confine(String sql) {
    List<Reading> readings =
        MysqlText.inUnknownMode(sql).stream().map(this::read).distinct().toList();
    Reading reading = readings.getFirst();
    for (String database : reading.written()) {
      if (readings.stream().allMatch(each -> each.written().contains(database))) {
        throw new UncontrolledException(
            ("The statement `%s` may write to the database %s, which is neither cloned nor reset."
                    + " Use a separate DataSource for another database, and no database names in"
                    + " dynamic SQL.")
                .formatted(sql.strip(), database));
      }
    }
    if (readings.size() > 1) {
      throw new UncontrolledException(
          ("The SQL mode decides where the strings of the statement `%s` end, and the simulation"
                  + " cannot tell whether the statement names a database. Write a quote in a string"
                  + " as two quotes, or pass the string that has a backslash as a parameter.")
              .formatted(sql.strip()));
    }
    return reading.renamed();
  }

  /** A statement in one SQL mode, with the other databases that the statement may write to. */
  private record Reading(String renamed, List<String> written) {}

  private Reading read(MysqlText text) {
    List<String> written = new ArrayList<>();
    var query = new MysqlText(renameInCatalogQuery(text), text.modes());
    return new Reading(rename(query, written::add, other -> {}), written);
  }

  private boolean mayNameDatabase(String sql) {
    String lower = sql.toLowerCase(Locale.ROOT).replace("``", "`");
    return databases.stream().anyMatch(lower::contains);
  }

  /**
   * Replaces the names of cloned databases in a query of the information schema. Migration tools
   * look up tables with {@code table_schema = ?}. The server replaces the name, because it may be a
   * parameter.
   */
  private String renameInCatalogQuery(MysqlText query) {
    if (!query.sql().toLowerCase(Locale.ROOT).contains("information_schema")) {
      return query.sql();
    }
    Tokens tokens = query.tokens();
    for (int index = 2; index < tokens.size(); index++) {
      if (name(tokens, index - 2).matches("\\w+_schema|schema_name") && tokens.is(index - 1, "=")) {
        String text = tokens.at(index);
        if (text.equals("?")) {
          tokens.replace(index, renamedParameter());
        } else if (tokens.isString(index) && text.length() > 1) {
          String clone = renames.get(text.substring(1, text.length() - 1));
          if (clone != null) {
            tokens.replace(index, "'" + clone + "'");
          }
        }
      }
    }
    return tokens.rewritten();
  }

  private String renamedParameter() {
    String expression = "?";
    for (Map.Entry<String, String> each : renames.entrySet()) {
      if (each.getKey().matches("(?U)[\\w -]+") && !each.getKey().equals(each.getValue())) {
        expression =
            "regexp_replace(%s, '(?i)^%s$', '%s')"
                .formatted(expression, each.getKey(), each.getValue());
      }
    }
    return expression;
  }

  /** Replaces the names of databases, and reports the others that the text writes to or reads. */
  String rename(MysqlText source, Consumer<String> writes, Consumer<String> reads) {
    if (!mayNameDatabase(source.sql())) {
      return source.sql();
    }
    Tokens tokens = source.tokens();
    boolean dynamic =
        isDynamic(tokens) || IntStream.range(0, tokens.size()).anyMatch(at -> tokens.is(at, "@"));
    for (int index = 0; index < tokens.size(); index++) {
      String name = name(tokens, index);
      if (databases.contains(name) && isDatabase(tokens, index)) {
        String replacement = renames.get(name);
        if (replacement != null) {
          tokens.replace(index, MysqlData.quote(replacement));
        } else {
          boolean changes =
              tokens.is(index + 3, "(") || MysqlClauses.isAdvancedSequence(tokens, index);
          (MysqlClauses.isInQuery(tokens, index) && !changes ? reads : writes).accept(name);
        }
      } else if (dynamic && tokens.isString(index)) {
        String text = tokens.at(index);
        databases.stream()
            .filter(each -> !each.equals(renames.get(each)))
            .filter(each -> text.matches("(?s).*[\\s`'\",(]" + Pattern.quote(each) + "`?\\..*"))
            .forEach(writes);
      }
    }
    return tokens.rewritten();
  }

  /**
   * Returns the columns that a trigger names through NEW or OLD, in lower case. A table of a
   * database with one of these names counts too, because a missed column loses the trigger.
   */
  static List<String> rowColumns(MysqlText trigger) {
    Tokens tokens = trigger.tokens();
    return IntStream.range(0, tokens.size())
        .filter(at -> name(tokens, at).matches("new|old") && tokens.is(at + 1, "."))
        .filter(at -> !tokens.at(at - 1).matches("[.@]") && !hasDatabaseForm(tokens, at))
        .mapToObj(at -> name(tokens, at + 2))
        .filter(column -> !column.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns whether the text runs SQL that it has in a string. */
  static boolean isDynamic(Tokens tokens) {
    return IntStream.range(0, tokens.size())
        .anyMatch(at -> tokens.is(at, "prepare") || tokens.is(at, "immediate"));
  }

  /**
   * Returns the identifier at an index, without its quotes. With ANSI_QUOTES, double quotes enclose
   * a name.
   */
  private static String name(Tokens tokens, int index) {
    String text = tokens.at(index);
    return text.length() > 1 && text.startsWith("\"")
        ? text.substring(1, text.length() - 1)
        : tokens.name(index).replace("``", "`");
  }

  private static boolean isDatabase(Tokens tokens, int index) {
    if (tokens.is(index - 1, ".") || tokens.is(index - 1, "@")) {
      return false;
    }
    if (!tokens.is(index + 1, ".")) {
      int before = index - 1;
      while (tokens.at(before).matches("if|not|exists")) {
        before--;
      }
      return tokens.at(before).matches("use|database|schema");
    }
    if (hasDatabaseForm(tokens, index)) {
      return true;
    }
    // In shop.id, shop can also be a table, an alias or a variable, if the text introduces one.
    String name = name(tokens, index);
    boolean introduced =
        IntStream.range(0, tokens.size())
            .anyMatch(at -> name(tokens, at).equals(name) && !tokens.is(at + 1, "."));
    if (MysqlClauses.createsProgram(tokens)) {
      return !((introduced || name.matches("new|old"))
          && MysqlClauses.isExpressionOfDefinition(tokens, index));
    }
    return !(introduced && MysqlClauses.isColumn(tokens, index));
  }

  /** Returns whether a qualifier starts a name of three parts, or the name of a called routine. */
  private static boolean hasDatabaseForm(Tokens tokens, int index) {
    return tokens.is(index + 3, ".") || tokens.is(index + 3, "(");
  }

  /** Returns a connection whose statements and changes of database are confined. */
  Connection guard(Connection real) {
    return new ConnectionFilter(this::confine, this::argument).apply(real);
  }

  private String renamed(String database) {
    return renames.getOrDefault(database.toLowerCase(Locale.ROOT), database);
  }

  private String argument(Method method, String text) {
    if (method.getName().equals("setCatalog") || method.getName().equals("setSchema")) {
      confine("use " + MysqlData.quote(text));
      return renamed(text);
    }
    return method.getDeclaringClass() == DatabaseMetaData.class ? renamed(text) : text;
  }
}
