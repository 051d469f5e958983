package dev.synod.stores.postgres;

import dev.synod.patterns.store.StoreException;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Checks the sequences of the task table when the store opens, and before the first addition on any
 * other server or database. The triggers of {@code task-sequences.sql} repair the sequences, but
 * they can be missing, and the new server's clock can be behind. Instances are thread-safe.
 */
final class TaskSequences {

  /** An expression whose value changes with a restart, a failover or a switchover. */
  static final String SERVER =
      "hashtextextended(current_database(),"
          + " (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint)";

  private static final String STATE =
      "select "
          + SERVER
          + ", format('%s.%I', relnamespace::regnamespace, relname), (select count(*) = 2 from"
          + " pg_trigger where tgrelid = c.oid and starts_with(tgname, 'synod_task_advance_') and"
          + " tgenabled in ('O', 'A')) from pg_class c where relname = 'synod_task' and reltype ="
          + " pg_typeof(null::synod_task)";

  private volatile long checkedServer;

  private record State(long server, String table, boolean hasTriggers) {}

  /** A statement that returns no rows, and has no effect, unless {@link #SERVER} has a value. */
  interface Addition {
    List<Long> runOn(long server) throws SQLException;
  }

  /** Runs an addition, which takes no extra round trip while the server stays the same. */
  List<Long> checked(Connection connection, Addition addition) throws SQLException {
    List<Long> rows = addition.runOn(checkedServer);
    if (rows.isEmpty()) {
      rows = addition.runOn(check(connection));
    }
    if (rows.isEmpty()) {
      throw new SQLException("the connection has moved to another server", "08000");
    }
    return rows;
  }

  /** Checks the connection's database, and returns its value of {@link #SERVER}. */
  long check(Connection connection) throws SQLException {
    Sql.Reader<State> reader =
        row -> new State(row.getLong(1), row.getString(2), row.getBoolean(3));
    State state = Sql.query(connection, STATE, reader).getFirst();
    try {
      TaskProbe.checkSequence(connection);
    } catch (SQLException failure) {
      if (TaskProbe.BEHIND.equals(failure.getSQLState())) {
        throw new StoreException(
            ("The sequence of %1$s is behind its rows, as it is after logical replication, so new"
                 + " tasks would run before earlier tasks of their keys. As the table's owner, run:"
                 + " select setval(s, greatest(nextval(s), n)) from (select unnest(array['seq',"
                 + " 'token']), unnest(array[max(seq), max(token)]) from %1$s) t(c, n),"
                 + " pg_get_serial_sequence('%2$s', c) s;")
                .formatted(state.table(), state.table().replace("'", "''")),
            false,
            null);
      }
      throw failure;
    }
    if (!state.hasTriggers()) {
      System.getLogger(TaskSequences.class.getPackageName())
          .log(
              System.Logger.Level.WARNING,
              ("The triggers synod_task_advance_seq and synod_task_advance_token on %s are missing"
                      + " or disabled, so fencing tokens can fall after a failover, a restore or"
                      + " logical replication. As the table's owner, run"
                      + " db/synod/tasks/postgresql/afterMigrate__synod_tasks_sequences.sql.")
                  .formatted(state.table()));
    }
    checkedServer = state.server();
    return state.server();
  }
}
