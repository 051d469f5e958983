package dev.synod.stores.mariadb;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskUpgrade;
import dev.synod.stores.jdbc.TaskUpgrade.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;

/** The objects for lanes, pauses, rate limits and schedules. */
final class MariadbUpgrade {
  static final String ENGINE = "mysql";

  private static final String SCRIPT = MariadbSchema.taskScript("/" + TaskUpgrade.script(ENGINE));

  /** The procedure that alters the table, which only the table's owner calls. */
  private static final String PROCEDURE = "synod_task_upgrade";

  private MariadbUpgrade() {}

  /** Returns the upgrade as a store sees it. */
  static TaskUpgrade of(Schema schema) {
    return new TaskUpgrade(ENGINE, connection -> probe(connection, schema));
  }

  /** Looks only for the tables, because procedures are hidden from a user without EXECUTE. */
  static TaskUpgrade forListing(Schema schema) {
    Set<String> tables = Set.of("synod_task_control", "synod_task_schedule");
    return new TaskUpgrade(ENGINE, connection -> probe(connection, schema, tables));
  }

  /** Creates the missing objects. An obstacle is not retried. */
  static boolean run(Connection connection, Schema schema) throws SQLException {
    if (probe(connection, schema) == State.PRESENT) {
      return true;
    }
    try (Statement statement = connection.createStatement()) {
      MariadbSchema.createObjects(connection, schema, SCRIPT);
      statement.execute("call " + PROCEDURE + "()");
      SQLWarning warning = statement.getWarnings();
      if (!hasIndex(connection, schema)) {
        throw warning == null ? new SQLException("the index is missing") : warning;
      }
      return true;
    } catch (SQLException failure) {
      throw new StoreException(String.valueOf(failure.getMessage()), false, failure);
    }
  }

  /** Looks for everything that a store uses. The server hides objects without privileges. */
  private static State probe(Connection connection, Schema schema) throws SQLException {
    Set<String> needed = new TreeSet<>(MariadbSchema.objects(SCRIPT).keySet());
    needed.remove(PROCEDURE);
    return probe(connection, schema, needed);
  }

  private static State probe(Connection connection, Schema schema, Set<String> needed)
      throws SQLException {
    if (!hasIndex(connection, schema)) {
      return State.MISSING;
    }
    return MariadbSchema.find(connection, schema, SCRIPT).keySet().containsAll(needed)
        ? State.PRESENT
        : State.HIDDEN;
  }

  /** The script creates the index last. */
  private static boolean hasIndex(Connection connection, Schema schema) throws SQLException {
    String sql =
        "select 1 from information_schema.statistics where table_name = 'synod_task'"
            + " and index_name = 'by_slot' and table_schema = "
            + MariadbSchema.name(schema);
    return !Sql.numbers(connection, sql).isEmpty();
  }
}
