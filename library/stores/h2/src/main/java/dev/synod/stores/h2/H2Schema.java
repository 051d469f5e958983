package dev.synod.stores.h2;

import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** The tables, and the settings of the database that the guarantees need. */
final class H2Schema {

  /** H2 lists the configured and the effective write delay; both have to be 0. */
  private static final String SETTINGS =
      "select database_path() is null as in_memory,"
          + " (select max(cast(setting_value as int)) from information_schema.settings"
          + " where setting_name = 'WRITE_DELAY') as write_delay,"
          + " (select count(*) from synod_floor) as floors,"
          + " (select count(*) from synod_entry where false) as entries";

  private H2Schema() {}

  /** Creates the tables, unless they exist. */
  static boolean create(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(script());
    }
    connection.commit();
    return true;
  }

  private static String script() {
    return SchemaScript.beside(H2Schema.class);
  }

  static void check(DataSource connections, Durability durability) throws SQLException {
    try (Connection connection = connections.getConnection();
        Statement statement = connection.createStatement();
        ResultSet settings = statement.executeQuery(SETTINGS)) {
      settings.next();
      boolean inMemory = settings.getBoolean("in_memory");
      if (inMemory != (durability == Durability.MEMORY)) {
        throw new IllegalArgumentException(
            "durability %s asked of a database %s"
                .formatted(durability, inMemory ? "in memory" : "in a file"));
      }
      String writeDelay = settings.getString("write_delay");
      if (!inMemory && !"0".equals(writeDelay)) {
        throw new IllegalArgumentException(
            "the database has WRITE_DELAY=%s, expected 0: it would answer before it writes"
                .formatted(writeDelay));
      }
      if (durability == Durability.POWER_LOSS) {
        checkForcing(connection);
      }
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
          "durability POWER_LOSS for a user who may not run CHECKPOINT SYNC, expected an"
              + " administrator, or PROCESS_CRASH",
          failure);
    }
  }
}
