package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.server.Control;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the ways in which a write to a MySQL or MariaDB database can change another database. A
 * test that runs without a clone could not undo such a change.
 */
public final class MysqlLinks {

  /** Lists each trigger and routine. The body is empty if the user may not read it. */
  private static final String PROGRAMS =
      """
      select concat('the trigger ', trigger_name), action_statement
      from information_schema.triggers where trigger_schema = database()
      union all
      select concat('the ', lower(routine_type), ' ', routine_name), routine_definition
      from information_schema.routines where routine_schema = database()
      """;

  /** Lists each updatable view. The definition is empty if the user may not read it. */
  private static final String UPDATABLE_VIEWS =
      """
      select concat('the view ', table_name), view_definition from information_schema.views
      where table_schema = database() and is_updatable = 'YES'
      """;

  /** Matches a grant that reveals triggers. Group 1 is a pattern of databases, or null for all. */
  private static final Pattern TRIGGER_GRANT =
      Pattern.compile(
          "GRANT [A-Z ,]*(?:ALL PRIVILEGES|TRIGGER)[A-Z ,]* ON (?:\\*|[`\"](.*)[`\"])\\.\\* TO .*");

  private MysqlLinks() {}

  /**
   * Returns whether a database has a table whose rows may be stored elsewhere, or a view, trigger
   * or routine that can write to another database. {@link #findUnchecked} names what this method
   * cannot see.
   */
  public static boolean exist(Control database) throws SQLException {
    if (database.rows(MysqlClone.TABLES).stream()
        .anyMatch(table ->
            !table.get(1).equals("VIEW") && !table.get(2).matches(MysqlClone.LOCAL_ENGINES))) {
      return true;
    }
    String own = database.value("select database()");
    MysqlNames names = new MysqlNames(database, Map.of(own.toLowerCase(Locale.ROOT), own));
    List<String> written = new ArrayList<>();
    for (List<String> program : database.rows(PROGRAMS)) {
      names.rename(program.get(1), written::add, read -> {});
    }
    for (List<String> view : database.rows(UPDATABLE_VIEWS)) {
      names.rename(view.get(1), written::add, written::add);
    }
    return !written.isEmpty();
  }

  /** Returns a caveat for each definition that may hide a link to another database. */
  public static List<String> findUnchecked(Control database) throws SQLException {
    List<List<String>> definitions = new ArrayList<>(database.rows(PROGRAMS));
    definitions.addAll(database.rows(UPDATABLE_VIEWS));
    List<String> unchecked = new ArrayList<>();
    for (List<String> each : definitions) {
      if (each.get(1).isEmpty()) {
        unchecked.add(each.get(0) + ", which the user may not read,");
      } else if (MysqlNames.isDynamic(new Tokens(each.get(1), Tokens.Syntax.MYSQL_NAMES))) {
        unchecked.add("the dynamic SQL of " + each.get(0));
      }
    }
    if (!seesTriggers(database)) {
      unchecked.add("a trigger, which only the TRIGGER privilege reveals,");
    }
    return unchecked.stream().map("whether %s wrote to another database"::formatted).toList();
  }

  private static boolean seesTriggers(Control database) throws SQLException {
    for (String line : database.column("show grants")) {
      Matcher grant = TRIGGER_GRANT.matcher(line);
      if (grant.matches()
          && (grant.group(1) == null
              || !database
                  .rows("select 1 from dual where database() like ?", grant.group(1))
                  .isEmpty())) {
        return true;
      }
    }
    return false;
  }
}
