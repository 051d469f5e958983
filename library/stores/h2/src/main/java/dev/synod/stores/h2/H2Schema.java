package dev.synod.stores.h2;

import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** The tables, and the settings of the database that the guarantees need. */
final class H2Schema {

  /** H2 lists the configured and the effective write delay; both have to be 0. */
  private static final String SETTINGS =
      "select database_path() is null as in_memory,"
          + " (select max(cast(SETTING_VALUE as int)) from INFORMATION_SCHEMA.SETTINGS"
          + " where SETTING_NAME = 'WRITE_DELAY') as write_delay";

  private static final String TABLES =
      ", (select count(*) from synod_floor) as floors,"
          + " (select count(*) from synod_entry where false) as entries";

  /** The defect came with 2.5.250, and 2.6.260 is the first version without it. */
  private static final String LOSING_COMMITS = "2.5.";

  private static final Pattern OBJECT =
      Pattern.compile("create (?:table|index) if not exists (\\w+)");

  private static final String OBJECTS =
      "select lower(TABLE_NAME) from INFORMATION_SCHEMA.TABLES where TABLE_SCHEMA = :schema"
          + " union select lower(INDEX_NAME) from INFORMATION_SCHEMA.INDEXES"
          + " where INDEX_SCHEMA = :schema";

  private H2Schema() {}

  /** Creates what is missing in the default schema. */
  static boolean create(Connection connection) throws SQLException {
    return create(connection, Schema.DEFAULT);
  }

  /** Creates what is missing of the coordination store. */
  static boolean create(Connection connection, Schema schema) throws SQLException {
    return create(connection, schema, script());
  }

  /** Creates what is missing. DDL locks a table exclusively, even if it changes nothing. */
  static boolean create(Connection connection, Schema schema, String script) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      String name = schema.name().map(given -> "'" + given + "'").orElse("current_schema");
      List<String> found = column(statement, OBJECTS.replace(":schema", name));
      String schemas = "select 1 from INFORMATION_SCHEMA.SCHEMATA where SCHEMA_NAME = " + name;
      if (schema.name().isPresent() && column(statement, schemas).isEmpty()) {
        statement.execute("create schema if not exists \"" + schema.name().get() + "\"");
      }
      for (String sql : SchemaScript.statements(script)) {
        Matcher object = OBJECT.matcher(sql);
        if (object.lookingAt()
            ? !found.contains(object.group(1))
            : column(statement, "select 1 from synod_floor").isEmpty()) {
          statement.execute(sql);
        }
      }
    }
    connection.commit();
    return true;
  }

  private static List<String> column(Statement statement, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private static String script() {
    return SchemaScript.beside(H2Schema.class);
  }

  static void check(DataSource connections, Durability durability) throws SQLException {
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement();
        ResultSet settings = statement.executeQuery(SETTINGS + TABLES)) {
      settings.next();
      boolean inMemory = settings.getBoolean("in_memory");
      if (inMemory != (durability == Durability.MEMORY)) {
        throw new IllegalArgumentException(
            "Durability %s does not match a database %s"
                .formatted(durability, inMemory ? "in memory" : "in a file"));
      }
      checkWriteDelay(settings);
      if (durability == Durability.POWER_LOSS) {
        checkForcing(connection);
      }
      if (!inMemory) {
        checkVersion(connection);
      }
    }
  }

  /** Checks that acknowledged commits survive a crash of the process, unless they are in memory. */
  static void checkCommits(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet settings = statement.executeQuery(SETTINGS)) {
      settings.next();
      checkWriteDelay(settings);
      if (!settings.getBoolean("in_memory")) {
        checkVersion(connection);
      }
    }
  }

  private static void checkWriteDelay(ResultSet settings) throws SQLException {
    String writeDelay = settings.getString("write_delay");
    if (!settings.getBoolean("in_memory") && !"0".equals(writeDelay)) {
      throw new IllegalArgumentException(
          ("The database has WRITE_DELAY=%s, so it acknowledges commits before"
                  + " writing them. Set WRITE_DELAY=0.")
              .formatted(writeDelay));
    }
  }

  /** Asks the engine, whose version may differ from the driver's in server mode. */
  static boolean checkVersion(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      checkVersion(column(statement, "select h2version()").getFirst());
      return true;
    }
  }

  /** Rejects a version that loses commits. */
  static void checkVersion(String version) {
    if (version.startsWith(LOSING_COMMITS)) {
      throw new IllegalArgumentException(
          ("H2 %s loses acknowledged commits when its process is killed, so it cannot store locks,"
                  + " sagas or idempotency records in a file. Use H2 2.6.260 or newer; with Spring"
                  + " Boot, set the build property h2.version to 2.6.260.")
              .formatted(version));
    }
  }

  private static void checkForcing(Connection connection) throws SQLException {
    try {
      H2Dialect.force(connection);
    } catch (SQLException failure) {
      if (!H2Dialect.ERRORS.permanent().test(failure)) {
        throw failure;
      }
      throw new IllegalArgumentException(
          "Durability POWER_LOSS requires CHECKPOINT SYNC, which this user is not allowed to run."
              + " Connect as an administrator, or use PROCESS_CRASH.",
          failure);
    }
  }
}
