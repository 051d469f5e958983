package dev.synod.stores.postgres;

import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import javax.sql.DataSource;

/** Creates the task table and its functions, for applications that do not use a migration tool. */
public final class PostgresTaskSchema {

  private PostgresTaskSchema() {}

  /** Returns the schema script, which is idempotent. */
  public static String script() {
    return PostgresSchema.withPlainLiterals(source());
  }

  static String source() {
    return SchemaScript.beside(PostgresTaskSchema.class, "tasks.sql");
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
   */
  public static void create(DataSource connections, Schema schema) {
    PostgresSchema.create(connections, schema, source());
  }
}
