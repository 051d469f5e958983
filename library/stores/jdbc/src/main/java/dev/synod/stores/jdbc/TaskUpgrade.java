package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.StrictMode;
import dev.synod.stores.jdbc.Dialect.Action;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Knows whether the task tables have the objects for lanes, pauses, rate limits and schedules. A
 * store works without them, and keeps looking for them, because another process can add them and
 * then pause a queue. Instances are thread-safe.
 */
@Internal
public final class TaskUpgrade {
  private static final System.Logger LOG = System.getLogger(TaskUpgrade.class.getPackageName());
  private static final Duration RECHECK = Duration.ofSeconds(2);

  private final String engine;
  private final Action<State> probe;
  private final AtomicBoolean warned = new AtomicBoolean();
  private volatile boolean present;
  private volatile long nextCheck = System.nanoTime();

  /** What a user sees of the objects. */
  public enum State {
    /** The script has not run to its end. */
    MISSING,
    /** The script has run, but the user lacks privileges on its objects. */
    HIDDEN,
    /** The user can use all objects. */
    PRESENT
  }

  /**
   * Creates an instance.
   *
   * @param engine the name of the script's directory
   * @param probe must leave an open transaction as it was
   */
  public TaskUpgrade(String engine, Action<State> probe) {
    this.engine = engine;
    this.probe = probe;
  }

  /** Returns the class path resource of an engine's script. */
  public static String script(String engine) {
    return "db/synod/tasks/" + engine + "/afterMigrate__synod_tasks_dispatch.sql";
  }

  /** Runs an engine's script as an {@link OptionalScript}. */
  public static void attempt(String engine, Runnable upgrade) {
    optional(engine).attempt(upgrade);
  }

  /**
   * Logs why the script has not run to its end.
   *
   * @deprecated use {@link #attempt}
   */
  @Deprecated
  public static void logFailure(String engine, String reason) {
    optional(engine).logSkipped(reason);
  }

  private static OptionalScript optional(String engine) {
    return new OptionalScript(
        script(engine),
        "Tasks still run, but priorities, tenants, pauses, rate limits and recurring tasks are"
            + " unavailable");
  }

  /** Returns whether the objects existed at most 2 seconds ago. For frequent calls. */
  public boolean isPresent(Connection connection) throws SQLException {
    return present || (System.nanoTime() - nextCheck >= 0 && isPresentNow(connection));
  }

  /** Returns whether the objects exist. Once they do, this method runs no query. */
  public boolean isPresentNow(Connection connection) throws SQLException {
    if (!present) {
      State state = probe.run(connection);
      if (state == State.HIDDEN && StrictMode.isEnabled()) {
        throw new StoreException(missingPrivileges(), false, null);
      }
      nextCheck = System.nanoTime() + RECHECK.toNanos();
      if (state == State.PRESENT) {
        present = true;
      } else if (state == State.HIDDEN && !warned.getAndSet(true)) {
        LOG.log(Level.WARNING, missingPrivileges());
      }
    }
    return present;
  }

  /**
   * Throws a permanent {@link StoreException} unless the objects exist.
   *
   * @param features the subject of the message, in the plural
   */
  public void require(Connection connection, String features) throws SQLException {
    if (!isPresentNow(connection)) {
      throw new StoreException(
          ("%s require an upgrade of the task tables. As their owner, run %s, and for a restricted"
                  + " user also %s.")
              .formatted(features, script(engine), grants()),
          false,
          null);
    }
  }

  /** Requires the objects for any lane but the default. */
  public void requireFor(Connection connection, Lane lane) throws SQLException {
    if (!lane.equals(Lane.DEFAULT)) {
      require(connection, "Priorities and tenants");
    }
  }

  private String missingPrivileges() {
    return "The task tables have been upgraded, but this user lacks privileges on the new objects,"
        + " so it ignores pauses and priorities. Run "
        + grants();
  }

  private String grants() {
    return "db/synod/tasks/grants/" + engine + "/afterMigrate__synod_tasks_grants.sql";
  }
}
