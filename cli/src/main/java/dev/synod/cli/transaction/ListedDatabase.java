package dev.synod.cli.transaction;

import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.h2.H2Tasks;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.mariadb.MariadbStore;
import dev.synod.stores.mariadb.MariadbTasks;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.postgres.PostgresTasks;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.h2.jdbcx.JdbcDataSource;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * A database that is only read. An application's store requires a writable primary, and even its
 * reads can write, in order to wait for a replica. These stores do neither.
 *
 * @param timeout the timeout of a call to MariaDB or MySQL, or zero for that of the connection
 */
record ListedDatabase(ReusedConnections database, Schema schema, Duration timeout) {

  private static final int CHECK_TIMEOUT_MILLIS = 30_000;
  private static final String LAG = ", so the result may lag behind the primary.";

  CoordinationStore entries() {
    return switch (database.driver()) {
      case JdbcDataSource h2 -> H2Store.over(database, Durability.POWER_LOSS, schema);
      case MariaDbDataSource mariadb -> MariadbStore.forListing(database, schema, timeout);
      default -> PostgresStore.forListing(database, PostgresOptions.DEFAULT, schema);
    };
  }

  TaskStore tasks() {
    return switch (database.driver()) {
      case JdbcDataSource h2 -> H2Tasks.forListing(database, schema);
      case MariaDbDataSource mariadb -> MariadbTasks.forListing(database, schema, timeout);
      default -> PostgresTasks.forListing(database, schema);
    };
  }

  /** Returns a note for the user if the server is, or looks like, a replica. */
  Optional<String> lag() {
    if (database.driver() instanceof JdbcDataSource) {
      return Optional.empty();
    }
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      int former = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, CHECK_TIMEOUT_MILLIS);
      Optional<String> note =
          database.driver() instanceof MariaDbDataSource
              ? ofMariadb(statement)
              : ofPostgres(statement);
      connection.setNetworkTimeout(Runnable::run, former);
      return note;
    } catch (SQLException failure) {
      throw new StoreException(String.valueOf(failure.getMessage()), true, failure);
    }
  }

  private static Optional<String> ofPostgres(Statement statement) throws SQLException {
    return hasRow(statement, "select 1 where pg_is_in_recovery()")
        ? Optional.of("The server is a standby" + LAG)
        : Optional.empty();
  }

  /** SHOW REPLICA STATUS needs a privilege, and only MariaDB has the status variable. */
  private static Optional<String> ofMariadb(Statement statement) throws SQLException {
    String isOn = "show global %s where variable_name = '%s' and value not in ('OFF', '0')";
    if (hasRow(statement, isOn.formatted("status", "slaves_running"))) {
      return Optional.of("The server is a replica" + LAG);
    }
    return hasRow(statement, isOn.formatted("variables", "read_only"))
        ? Optional.of("The server is read-only and may be a replica" + LAG)
        : Optional.empty();
  }

  private static boolean hasRow(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      return rows.next();
    }
  }
}
