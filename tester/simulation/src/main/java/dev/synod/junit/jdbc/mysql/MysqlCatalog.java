package dev.synod.junit.jdbc.mysql;

import dev.synod.junit.jdbc.server.Control;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Lists the objects of a MySQL or MariaDB database, and reads their definitions. */
final class MysqlCatalog {

  /** A table, view or sequence. */
  record Table(String name, String type, String engine) {

    boolean isView() {
      return type.equals("VIEW");
    }

    boolean isSequence() {
      return type.equals("SEQUENCE");
    }

    /** Returns whether the engine may store the rows outside the database. */
    boolean isLinked() {
      return !isView() && !engine.matches(LOCAL_ENGINES);
    }

    String title() {
      return "the " + engine + " table " + name;
    }
  }

  /** A routine or trigger, with its kind as {@code SHOW CREATE} spells the kind. */
  record Program(String kind, String name) {

    String title() {
      return "the " + kind + " " + name;
    }
  }

  private static final String LOCAL_ENGINES =
      "(?i)InnoDB|MyISAM|Aria|MEMORY|CSV|ARCHIVE|BLACKHOLE|RocksDB";

  private static final Pattern DEFINER =
      Pattern.compile(" DEFINER=([`\"])(?:(?!\\1).|\\1\\1)*+\\1(@\\1.*?\\1)?");

  private static final String TABLES =
      """
      select table_name, table_type, engine from information_schema.tables
      where table_schema = database() and table_type <> 'TEMPORARY'
      order by table_type <> 'SEQUENCE', 1
      """;

  private static final String ROUTINES =
      """
      select lower(routine_type), routine_name from information_schema.routines
      where routine_schema = database() order by 1, 2
      """;

  private static final String TRIGGERS =
      """
      select trigger_name from information_schema.triggers where trigger_schema = database()
      order by action_order
      """;

  private MysqlCatalog() {}

  /** Returns the sequences, and then the tables and views, whose definitions may use a sequence. */
  static List<Table> tables(Control database) throws SQLException {
    return database.rows(TABLES).stream()
        .map(row -> new Table(row.get(0), row.get(1), row.get(2)))
        .toList();
  }

  /** Returns the routines, and then the triggers in the order in which they fire. */
  static List<Program> programs(Control database) throws SQLException {
    List<Program> programs = new ArrayList<>();
    database.rows(ROUTINES).forEach(row -> programs.add(new Program(row.get(0), row.get(1))));
    database.column(TRIGGERS).forEach(name -> programs.add(new Program("trigger", name)));
    return programs;
  }

  static List<String> showCreate(Control database, String kind, String object) throws SQLException {
    return database.rows("show create " + kind + " " + MysqlData.quote(object)).getFirst();
  }

  /** Returns the {@code DEFINER} clause with its leading space, or nothing if there is none. */
  static String definerClause(String definition) {
    return DEFINER.matcher(definition).results().findFirst().map(MatchResult::group).orElse("");
  }

  /**
   * Removes the {@code DEFINER} clause. A definer may have no privileges on a clone, and only an
   * administrator can name one.
   */
  static String withoutDefiner(String definition) {
    return DEFINER.matcher(definition).replaceFirst("");
  }
}
