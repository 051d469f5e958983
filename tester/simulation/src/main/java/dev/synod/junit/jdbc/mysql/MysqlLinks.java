package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.server.Control;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the ways in which a write to a MySQL or MariaDB database can change another database. A
 * test that runs without a clone could not undo such a change.
 */
public final class MysqlLinks {

  /**
   * A view, trigger or routine.
   *
   * @param text empty if the user may not read the definition
   * @param updatable whether this is a view through which a statement can write
   */
  private record Definition(String title, String text, boolean updatable) {}

  private static final String DEFINITIONS =
      """
      select concat('the trigger ', trigger_name), action_statement, 'NO'
      from information_schema.triggers where trigger_schema = database()
      union all
      select concat('the ', lower(routine_type), ' ', routine_name), routine_definition, 'NO'
      from information_schema.routines where routine_schema = database()
      union all
      select concat('the view ', table_name), view_definition, is_updatable
      from information_schema.views where table_schema = database()
      """;

  private static final String CASCADES_TO_OTHERS =
      """
      select 1 from information_schema.referential_constraints
      where unique_constraint_schema = database() and constraint_schema <> database()
        and concat(update_rule, delete_rule) regexp 'CASCADE|SET NULL'
      """;

  /** Matches a grant on whole databases, whose names are a pattern, or null for all databases. */
  private static final Pattern GRANT =
      Pattern.compile(
          "GRANT (?<privileges>[A-Z ,]+) ON (?:\\*|[`\"](?<names>.*)[`\"])\\.\\* TO .*");

  private MysqlLinks() {}

  /**
   * Returns whether a database has a table whose rows may be stored elsewhere, or a foreign key,
   * view, trigger or routine that can write to another database. {@link #findUnchecked} names the
   * definitions that this method cannot see.
   */
  public static boolean exist(Control database) throws SQLException {
    if (!database.rows(CASCADES_TO_OTHERS).isEmpty()
        || database.rows(MysqlClone.TABLES).stream()
            .anyMatch(table ->
                !table.get(1).equals("VIEW") && !table.get(2).matches(MysqlClone.LOCAL_ENGINES))) {
      return true;
    }
    String own = database.value("select database()");
    MysqlNames names = new MysqlNames(database, Map.of(own.toLowerCase(Locale.ROOT), own));
    List<String> written = new ArrayList<>();
    for (Definition each : definitions(database)) {
      names
          .withQualifiersOf(each.text())
          .rename(each.text(), written::add, each.updatable() ? written::add : read -> {});
    }
    return !written.isEmpty();
  }

  /** Returns a caveat for each definition that may hide a link to another database. */
  public static List<String> findUnchecked(Control database) throws SQLException {
    List<String> unchecked = new ArrayList<>();
    for (Definition each : definitions(database)) {
      if (each.text().isEmpty()) {
        unchecked.add(each.title() + ", which the user may not read,");
      } else if (MysqlNames.isDynamic(new Tokens(each.text(), Tokens.Syntax.MYSQL_NAMES))) {
        unchecked.add("the dynamic SQL of " + each.title());
      }
    }
    if (!isGranted(database, "TRIGGER")) {
      unchecked.add("a trigger, which the user cannot see without the TRIGGER privilege,");
    }
    if (!isGranted(database, "EXECUTE")) {
      unchecked.add("a routine, which the user cannot see without the EXECUTE privilege,");
    }
    return unchecked.stream().map("whether %s wrote to another database"::formatted).toList();
  }

  private static List<Definition> definitions(Control database) throws SQLException {
    return database.rows(DEFINITIONS).stream()
        .map(row -> new Definition(row.get(0), row.get(1), row.get(2).equals("YES")))
        .toList();
  }

  /** Returns whether the user, or an active role, has a privilege on the whole database. */
  private static boolean isGranted(Control database, String privilege) throws SQLException {
    for (String line : database.column("show grants")) {
      Matcher grant = GRANT.matcher(line);
      if (grant.matches()
          && grant.group("privileges").matches("ALL PRIVILEGES|.*" + privilege + ".*")) {
        String names = Objects.requireNonNullElse(grant.group("names"), "%");
        if (!database.rows("select 1 from dual where database() like ?", names).isEmpty()) {
          return true;
        }
      }
    }
    return false;
  }
}
