package dev.synod.stores.postgres;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Creates the tables and functions, if no migration tool runs the script. */
public final class PostgresSchema {

  /** An arbitrary lock number, from the letters of the name. */
  private static final long LOCK = 0x53594e4f44L;

  private PostgresSchema() {}

  /** Returns the SQL script. It can be run repeatedly. */
  public static String script() {
    return SchemaScript.beside(PostgresSchema.class);
  }

  /**
   * Runs the script in one transaction. Several processes may call it at the same time.
   *
   * @param connections whose user may create tables and functions
   * @throws StoreException if the server did not answer, or reported an error
   */
  public static void create(DataSource connections) {
    try (Connection connection = connections.getConnection()) {
      connection.setAutoCommit(false);
      try (Statement statement = connection.createStatement()) {
        statement.execute("select pg_advisory_xact_lock(" + LOCK + ")");
        statement.execute(script());
        connection.commit();
      } finally {
        connection.rollback();
        connection.setAutoCommit(true);
      }
    } catch (SQLException failure) {
      throw PostgresDialect.ERRORS.failed("create the schema", failure);
    }
  }
}
