package dev.synod.stores.mariadb;

import static java.util.regex.Pattern.MULTILINE;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tables and procedures. */
final class MariadbSchema {

  /** The comment of each procedure in the script, which identifies its version. */
  private static final String VERSION = "synod 1";

  /** The delimiter between statements, which the command-line client needs. */
  private static final Pattern DELIMITER = Pattern.compile("^(DELIMITER )?//$", MULTILINE);

  private static final Pattern OBJECT =
      Pattern.compile("^create (procedure|table if not exists) (\\w+)", MULTILINE);

  /** The server's default for metadata locks is a day or a year, and writers queue behind DDL. */
  private static final String SHORT_WAITS =
      "set @synod_metadata_wait = @@lock_wait_timeout,"
          + " @synod_row_wait = @@innodb_lock_wait_timeout,"
          + " lock_wait_timeout = 2, innodb_lock_wait_timeout = 2";

  private static final String FORMER_WAITS =
      "set lock_wait_timeout = @synod_metadata_wait, innodb_lock_wait_timeout = @synod_row_wait";

  private static final int PROCEDURE_EXISTS = 1304;

  private static final String PARTS =
      "select table_name as part, engine as kind from information_schema.tables"
          + " where table_schema = :schema and table_name in (:names)"
          + " union all select routine_name, routine_comment from information_schema.routines"
          + " where routine_schema = :schema and routine_name in (:names)";

  private static final String TASK_REMEDY =
      "Create them with MariadbTasks.createSchema or the migration in db/synod/tasks/mysql, and"
          + " grant access to them.";

  private static final String TASK_SCRIPT = "/db/synod/tasks/mysql/R__synod_tasks.sql";

  private MariadbSchema() {}

  /** Creates the missing objects of the coordination store. */
  static void create(Connection connection, Schema schema) throws SQLException {
    create(connection, schema, script());
  }

  /** Creates the missing objects of the task store. */
  static void createTasks(Connection connection, Schema schema) throws SQLException {
    create(connection, schema, taskScript());
  }

  private static void create(Connection connection, Schema schema, String script)
      throws SQLException {
    Map<String, String> found = find(connection, schema, script);
    boolean floor =
        found.containsKey("synod_floor") && hasRow(connection, "select 1 from synod_floor");
    List<String> pending = new ArrayList<>();
    String database = "select 1 from information_schema.schemata where schema_name = ";
    if (schema.name().isPresent() && !hasRow(connection, database + name(schema))) {
      pending.add("create database if not exists `" + schema.name().get() + "`");
    }
    for (String sql : DELIMITER.splitAsStream(script).toList()) {
      Matcher object = OBJECT.matcher(sql);
      if (!sql.isBlank() && !(object.find() ? found.containsKey(object.group(2)) : floor)) {
        pending.add(sql);
      }
    }
    create(connection, pending);
  }

  /** Creates the missing tables and procedures of a script, and leaves out its other statements. */
  static void createObjects(Connection connection, Schema schema, String script)
      throws SQLException {
    Map<String, String> found = find(connection, schema, script);
    List<String> pending = new ArrayList<>();
    for (String sql : DELIMITER.splitAsStream(script).toList()) {
      Matcher object = OBJECT.matcher(sql);
      if (object.find() && !found.containsKey(object.group(2))) {
        pending.add(sql);
      }
    }
    create(connection, pending);
  }

  private static void create(Connection connection, List<String> pending) throws SQLException {
    if (pending.isEmpty()) {
      return;
    }
    create(connection, SHORT_WAITS);
    try {
      for (String sql : pending) {
        create(connection, sql);
      }
    } finally {
      create(connection, FORMER_WAITS);
    }
  }

  private static boolean hasRow(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next();
    }
  }

  static String name(Schema schema) {
    return schema.name().map(name -> "'" + name + "'").orElse("database()");
  }

  private static void create(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failure) {
      // Another process may have created the procedure concurrently.
      if (failure.getErrorCode() != PROCEDURE_EXISTS) {
        throw failure;
      }
    }
  }

  private static String script() {
    return SchemaScript.beside(MariadbSchema.class);
  }

  private static String taskScript() {
    return taskScript(TASK_SCRIPT);
  }

  /** MySQL before 8.0.29 has no {@code if not exists} for procedures. */
  static String taskScript(String resource) {
    return SchemaScript.beside(MariadbSchema.class, resource)
        .replace("create procedure if not exists ", "create procedure ");
  }

  /** Checks that the objects of the coordination store exist in the version that it needs. */
  static void check(Connection connection, Schema schema) throws SQLException {
    check(connection, schema, script(), "Run the schema script.");
  }

  /** Checks the same for the task store. The server hides objects from users without privileges. */
  static void checkTasks(Connection connection, Schema schema) throws SQLException {
    check(connection, schema, taskScript(), TASK_REMEDY);
  }

  /** Checks only the table that lists read. Procedures are hidden from a user without EXECUTE. */
  static boolean checkForListing(Connection connection, Schema schema) throws SQLException {
    return checkTables(
        find(connection, schema, script()),
        List.of("synod_entry"),
        "Create them with MariadbStore.createSchema or the migration in db/synod/mysql, and grant"
            + " access to them.");
  }

  /** Checks the same for the task store. */
  static boolean checkTasksForListing(Connection connection, Schema schema) throws SQLException {
    return checkTables(
        find(connection, schema, taskScript()),
        List.of("synod_task", "synod_task_payload"),
        TASK_REMEDY);
  }

  private static boolean checkTables(
      Map<String, String> found, List<String> tables, String remedy) {
    List<String> missing = tables.stream().filter(table -> !found.containsKey(table)).toList();
    if (!missing.isEmpty()) {
      throw new StoreException(
          "The store's tables are missing, or hidden from this user: %s. %s"
              .formatted(String.join(", ", missing), remedy),
          false,
          null);
    }
    return true;
  }

  private static void check(Connection connection, Schema schema, String script, String remedy)
      throws SQLException {
    Map<String, String> found = find(connection, schema, script);
    if (!found.equals(objects(script))) {
      throw new StoreException(
          ("The store's tables and procedures are missing or outdated: found %s,"
                  + " expected %s. %s")
              .formatted(found, objects(script), remedy),
          false,
          null);
    }
  }

  /** Returns the engine of each table in a script, and the version of each procedure. */
  static Map<String, String> objects(String script) {
    Map<String, String> objects = new TreeMap<>();
    for (Matcher object = OBJECT.matcher(script); object.find(); ) {
      objects.put(object.group(2), object.group(1).equals("procedure") ? VERSION : "InnoDB");
    }
    return objects;
  }

  /** Returns those of the objects of a script that exist, like {@link #objects}. */
  static Map<String, String> find(Connection connection, Schema schema, String script)
      throws SQLException {
    String names = "'" + String.join("', '", objects(script).keySet()) + "'";
    String query = PARTS.replace(":schema", name(schema)).replace(":names", names);
    Map<String, String> found = new TreeMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet parts = statement.executeQuery(query)) {
      while (parts.next()) {
        found.put(parts.getString("part"), parts.getString("kind"));
      }
    }
    return found;
  }
}
