package dev.synod.stores.postgres;

import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Knows whether the objects of {@code task-dispatch.sql} can be used. The store works without them,
 * but another process may install them and pause a queue at any time, so their absence is checked
 * again. Instances are thread-safe.
 */
final class TaskUpgrade {
  private static final String SCRIPT =
      "db/synod/tasks/postgresql/afterMigrate__synod_tasks_dispatch.sql";
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /** The script runs in one transaction, so its last function stands for all its objects. */
  private static final String USABLE =
      """
      select count(*) > 0 and bool_and(has_table_privilege(c.oid, 'select') and (not ?
          or has_table_privilege(c.oid, 'update') and has_function_privilege(p.oid, 'execute')))
        from pg_proc p join pg_class c on c.relnamespace = p.pronamespace
        where p.oid = to_regprocedure('synod_task_outlook(text[])')
          and c.relname in ('synod_task_control', 'synod_task_schedule')
      """;

  private final boolean writes;
  private volatile boolean usable;
  private volatile long checkAt = System.nanoTime();

  /** Creates the check for a client that polls and changes tasks, or for one that only lists. */
  TaskUpgrade(boolean writes) {
    this.writes = writes;
  }

  /** Returns whether the objects can be used. A negative answer can be a second old. */
  boolean wasUsable(Connection connection) throws SQLException {
    return usable || (System.nanoTime() - checkAt >= 0 && isUsable(connection));
  }

  boolean isUsable(Connection connection) throws SQLException {
    if (!usable) {
      checkAt = System.nanoTime() + RECHECK_NANOS;
      if (TaskRows.isTrue(connection, USABLE, writes)) {
        usable = true;
      }
    }
    return usable;
  }

  /** Throws an exception that names the script, unless the objects can be used. */
  void require(Connection connection, String feature) throws SQLException {
    if (!isUsable(connection)) {
      throw new StoreException(missing(feature), false, null);
    }
  }

  static String missing(String feature) {
    return ("Cannot use %s: the task table has not been upgraded, or this role lacks privileges on"
            + " the new objects. As the table's owner, call PostgresTaskSchema.create or run %s,"
            + " and then the grants in db/synod/tasks/grants/postgresql.")
        .formatted(feature, SCRIPT);
  }
}
