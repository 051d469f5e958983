package dev.synod.stores.postgres;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** Creates the task table and its functions, for applications that do not use a migration tool. */
public final class PostgresTaskSchema {

  /**
   * The SQL states of a missing privilege, a lock timeout, a read-only server and a large table.
   */
  private static final List<String> OBSTACLES = List.of("42501", "55P03", "25006", "55000");

  private PostgresTaskSchema() {}

  /** Returns the schema script, which is idempotent. */
  public static String script() {
    return PostgresSchema.withPlainLiterals(source() + "\n" + triggers() + "\n" + upgrade());
  }

  static String source() {
    return SchemaScript.beside(PostgresTaskSchema.class, "tasks.sql");
  }

  static String upgrade() {
    return SchemaScript.beside(PostgresTaskSchema.class, "task-dispatch.sql");
  }

  static String triggers() {
    return SchemaScript.beside(PostgresTaskSchema.class, "task-sequences.sql");
  }

  /**
   * Creates or updates the task table and its functions in the default schema.
   *
   * @see #create(DataSource, Schema)
   */
  public static void create(DataSource connections) {
    create(connections, Schema.DEFAULT);
  }

  /**
   * Creates or updates the task table and its functions in the given schema, with the guarantees of
   * {@link PostgresSchema#create(DataSource, Schema)}. The coordination store's tables are neither
   * needed nor created.
   *
   * <p>If an existing table lacks the triggers on its sequences or the objects for priorities,
   * pauses and schedules, and the role may not create them, the table stays locked, or it is too
   * large to be indexed while writers wait, this method logs the reason and returns. The store
   * works without them, and warns of what it cannot guarantee.
   */
  public static void create(DataSource connections, Schema schema) {
    PostgresSchema.create(connections, schema, source());
    createIfPossible(
        connections, schema, triggers(), "The triggers on synod_task were not created");
    createIfPossible(connections, schema, upgrade(), "synod_task was not upgraded");
  }

  private static void createIfPossible(
      DataSource connections, Schema schema, String script, String otherwise) {
    try {
      PostgresSchema.create(connections, schema, script);
    } catch (StoreException failure) {
      if (!(failure.getCause() instanceof SQLException cause
          && OBSTACLES.contains(String.valueOf(cause.getSQLState())))) {
        throw failure;
      }
      System.getLogger(PostgresTaskSchema.class.getPackageName())
          .log(System.Logger.Level.INFO, otherwise + ": " + cause.getMessage());
    }
  }

  /** Checks that the table exists, and returns whether the connection goes through a pooler. */
  static boolean check(Connection connection, Schema schema) throws SQLException {
    String installed = "select to_regprocedure('synod_task_queues()') is not null";
    if (!Session.unprepared(connection, c -> TaskRows.isTrue(c, installed))) {
      throw new SQLException(
          "synod_task is missing or incomplete; call PostgresTaskSchema.create, or run the"
              + " migrations in db/synod/tasks/postgresql",
          "42P01");
    }
    if (schema.name().isPresent()) {
      Catalog.check(connection, schema, "synod_task_add", "R__synod_tasks.sql");
    }
    return TaskSession.isPooled(connection);
  }
}
