package dev.synod.stores.postgres;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Creates the store's tables and functions, for applications that do not use a migration tool. */
public final class PostgresSchema {

  /** An arbitrary lock number, from the letters of the name. */
  private static final long LOCK = 0x53594e4f44L;

  /** Writers queue behind DDL that waits for a lock, so it must give up early. */
  private static final String LOCK_TIMEOUT = "set local lock_timeout = '500ms'";

  private static final String LOCK_NOT_AVAILABLE = "55P03";
  private static final int ATTEMPTS = 8;
  private static final Duration PAUSE = Duration.ofMillis(500);

  private static final Pattern BODY = Pattern.compile("\\$\\$(.*?)\\$\\$", Pattern.DOTALL);

  private PostgresSchema() {}

  /**
   * Returns the schema script, which is idempotent. Function bodies are ordinary string literals,
   * because some migration tools split a dollar-quoted body at its semicolons.
   */
  public static String script() {
    return withPlainLiterals(source());
  }

  static String withPlainLiterals(String source) {
    return BODY.matcher(source)
        .replaceAll(body -> Matcher.quoteReplacement("'" + body.group(1).replace("'", "''") + "'"));
  }

  static String source() {
    return SchemaScript.beside(PostgresSchema.class);
  }

  /**
   * Creates or updates the store's tables and functions in the default schema.
   *
   * @see #create(DataSource, Schema)
   */
  public static void create(DataSource connections) {
    create(connections, Schema.DEFAULT);
  }

  /**
   * Creates or updates the store's tables and functions in the given schema, in one transaction. If
   * nothing is missing or outdated, this method runs no DDL and blocks no writers. Multiple
   * processes may call it concurrently.
   *
   * @param connections a data source whose user is allowed to create the missing objects, including
   *     the schema
   * @throws StoreException if the server does not respond or reports an error, or if a table is
   *     still locked by other transactions after eight attempts
   */
  public static void create(DataSource connections, Schema schema) {
    create(connections, schema, source());
  }

  static void create(DataSource connections, Schema schema, String source) {
    for (int attempt = 1; ; attempt++) {
      try (Connection connection = connections.getConnection()) {
        update(connection, schema, source);
        return;
      } catch (SQLException failure) {
        if (attempt == ATTEMPTS || !LOCK_NOT_AVAILABLE.equals(failure.getSQLState())) {
          throw PostgresDialect.ERRORS.failed("create the schema", failure);
        }
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private static void update(Connection connection, Schema schema, String source)
      throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
    try (Statement statement = schema.qualifying(connection).createStatement()) {
      // The second look must see what another process has committed meanwhile.
      statement.execute("set transaction isolation level read committed");
      if (!Catalog.read(statement, schema, source).pending().isEmpty()) {
        statement.execute(LOCK_TIMEOUT);
        statement.execute("select pg_advisory_xact_lock(" + LOCK + ")");
        for (String sql : Catalog.read(statement, schema, source).pending()) {
          statement.execute(sql);
        }
      }
      connection.commit();
    } finally {
      if (!connection.isClosed()) {
        connection.rollback();
        connection.setAutoCommit(autoCommit);
      }
    }
  }
}
