package dev.synod.stores.h2;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskUpgrade;
import dev.synod.stores.jdbc.TaskUpgrade.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The objects for lanes, pauses, rate limits and schedules. */
final class H2Upgrade {
  static final String ENGINE = "h2";

  private static final String TABLES =
      "select 1 from synod_task_control c, synod_task_schedule s where false";

  /** The script creates the index last. */
  private static final String INDEX =
      "select 1 from INFORMATION_SCHEMA.INDEXES"
          + " where INDEX_SCHEMA = current_schema and lower(INDEX_NAME) = 'synod_task_by_slot'";

  private H2Upgrade() {}

  /** Runs the script, which skips what exists. An obstacle is not retried. */
  static boolean run(Connection connection, Schema schema) {
    String script = SchemaScript.beside(H2Upgrade.class, "/" + TaskUpgrade.script(ENGINE));
    try (Statement statement = connection.createStatement()) {
      for (String sql : SchemaScript.statements(script)) {
        statement.execute(in(schema, sql));
      }
      return true;
    } catch (SQLException failure) {
      throw new StoreException(String.valueOf(failure.getMessage()), false, failure);
    }
  }

  static State probe(Connection connection, Schema schema) throws SQLException {
    if (Sql.numbers(connection, in(schema, INDEX)).isEmpty()) {
      return State.MISSING;
    }
    try {
      Sql.numbers(connection, TABLES);
      return State.PRESENT;
    } catch (SQLException failure) {
      if (failure.getErrorCode() == H2Rows.NOT_ENOUGH_RIGHTS) {
        return State.HIDDEN;
      }
      throw failure;
    }
  }

  private static String in(Schema schema, String sql) {
    return schema.name().map(name -> sql.replace("current_schema", "'" + name + "'")).orElse(sql);
  }
}
