package dev.synod.junit.jdbc.mysql;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.driver.DriverCalls;
import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Engine;
import dev.synod.junit.jdbc.server.Markers;
import dev.synod.junit.jdbc.server.Product;
import dev.synod.junit.jdbc.server.Session;
import dev.synod.junit.jdbc.statement.Sql;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Engine} that lets a simulation control the locks, clock and data of MySQL 8 and later,
 * or MariaDB 10.6 and later, with InnoDB tables. It rewrites the calls that would use real time or
 * randomness, such as {@code SLEEP} and {@code UUID}.
 */
public final class MysqlEngine implements Engine {

  /** The real lock timeout of a simulated session, which no test reaches. */
  private static final long LONG_WAIT_SECONDS = 31_535_999;

  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final List<Integer> ACCESS_DENIED = List.of(1044, 1142, 1227);
  private static final List<String> UNCONTROLLED =
      List.of("uuid_short", "random_bytes", "sys_guid", "uuid_v4", "uuid_v7");

  private static final String SEEDED_UUID =
      "lower(concat_ws('-', substr(sha2(rand(), 256), 1, 8), substr(sha2(rand(), 256), 1, 4),"
          + " concat('1', substr(sha2(rand(), 256), 1, 3)), concat('8', substr(sha2(rand(), 256),"
          + " 1, 3)), substr(sha2(rand(), 256), 1, 12))";

  private static final String DEFINITIONS =
      """
      select concat('the routine ', routine_name), routine_definition, lower(routine_name)
      from information_schema.routines where routine_schema = database()
      union all
      select concat('the trigger ', trigger_name), action_statement, ''
      from information_schema.triggers where trigger_schema = database()
      union all
      select concat('the view ', table_name), view_definition, ''
      from information_schema.views where table_schema = database()
      union all
      select concat('the default of ', table_name, '.', column_name), column_default, ''
      from information_schema.columns where table_schema = database() and column_default like '%(%'
      """;

  private final Control control;
  private final boolean mariadb;
  private final boolean connectorJ;
  private final MysqlLocks locks;
  private final MysqlData data;
  private final List<String> caveats = new ArrayList<>();
  private final Set<String> routines = new HashSet<>();
  private final MysqlNames names;
  private final Instant start;

  /** Whether this engine holds the lock that keeps a second simulation out. */
  private boolean locked;

  /**
   * Creates the engine. {@code original} is the application's name for the database, and {@code
   * start} is the start of virtual time.
   */
  public MysqlEngine(Control control, Markers markers, String original, Instant start)
      throws SQLException {
    this.names =
        new MysqlNames(
            control, Map.of(original.toLowerCase(Locale.ROOT), control.value("select database()")));
    this.control = control;
    this.mariadb = Product.isMariadb(control);
    this.connectorJ = control.connection().getMetaData().getDriverName().startsWith("MySQL");
    this.locks = new MysqlLocks(control, mariadb);
    this.data = new MysqlData(control, markers, mariadb, start);
    this.start = start;
  }

  @Override
  public void open() throws SQLException {
    locked =
        control.value("select get_lock(concat('synod ', sha2(database(), 224)), 0)").equals("1");
    if (!locked) {
      throw Control.otherClient("a simulation that runs at the same time");
    }
    try {
      requireRange(control, start);
      locks.checkPrivileges();
      locks.checkOtherWriters();
      data.copy();
    } catch (SQLException failure) {
      if (!ACCESS_DENIED.contains(failure.getErrorCode())) {
        throw failure;
      }
      throw new UncontrolledException(
          "To see lock waits and reset the data, the database user needs the PROCESS privilege,"
              + " all privileges on the database and, on MySQL, SELECT on performance_schema."
              + " With Testcontainers, connect as root",
          failure);
    }
    caveats.addAll(data.caveats());
    for (List<String> row : control.rows(DEFINITIONS)) {
      routines.add(row.get(2));
      Tokens tokens = new Tokens(row.get(1), Tokens.Syntax.MYSQL);
      for (int index = 0; index < tokens.size(); index++) {
        String word = tokens.at(index);
        if (tokens.calls(index, word)
            && (UNCONTROLLED.contains(word) || word.matches("uuid|sysdate|sleep|get_lock"))) {
          caveats.add(row.get(0) + " uses " + word + "(), which is not simulated");
        }
      }
    }
    routines.remove("");
  }

  @Override
  public void close() throws SQLException {
    if (locked) {
      data.dropCopies();
      control.execute("do release_all_locks()");
    }
  }

  @Override
  public List<String> caveats() {
    return caveats;
  }

  @Override
  public boolean keepsHistory() {
    return data.keepsHistory();
  }

  @Override
  public Set<String> routines() {
    return routines;
  }

  @Override
  public void reset(Set<String> written, List<Session> sessions) throws SQLException {
    locks.checkOtherWriters();
    data.reset(written);
  }

  @Override
  public void adopt(Session session) throws SQLException {
    session.id = Long.parseLong(session.control().value("select connection_id()"));
    takeTimeouts(session);
  }

  private String queryTimeoutVariable() {
    return mariadb ? "max_statement_time" : "max_execution_time";
  }

  private void takeTimeouts(Session session) throws SQLException {
    String query = queryTimeoutVariable();
    List<String> row =
        session.control().rows("select @@innodb_lock_wait_timeout, @@" + query).getFirst();
    long seconds = Long.parseLong(row.get(0));
    if (seconds != LONG_WAIT_SECONDS) {
      session.lockTimeoutNanos = TimeUnit.SECONDS.toNanos(seconds);
    }
    double limit = Double.parseDouble(row.get(1));
    if (limit > 0) {
      session.queryTimeoutNanos = (long) (limit * (mariadb ? 1e9 : 1e6));
    }
    session
        .control()
        .execute(
            "set innodb_lock_wait_timeout = %s, %s = 0, @synod_wait = %1$s"
                .formatted(LONG_WAIT_SECONDS, query));
  }

  @Override
  public void disown(Session session) throws SQLException {
    session
        .control()
        .execute(
            "set timestamp = default, innodb_lock_wait_timeout = %s, %s = default"
                .formatted(
                    TimeUnit.NANOSECONDS.toSeconds(session.lockTimeoutNanos),
                    queryTimeoutVariable()));
  }

  @Override
  public void seed(Session session, long seed) throws SQLException {
    session
        .control()
        .execute(
            "set rand_seed1 = %s, rand_seed2 = %s, last_insert_id = 0"
                .formatted(seed >>> 35, seed & 0x1fff_ffff));
  }

  @Override
  public void unlock(Session session) throws SQLException {
    session.control().execute("do release_all_locks()");
    session.control().execute("unlock tables");
  }

  @Override
  public Sql translate(String text) {
    Tokens tokens = new Tokens(text, Tokens.Syntax.MYSQL);
    Sql.Seconds sleep = null;
    Sql.Seconds wait = null;
    for (int index = 0; index < tokens.size(); index++) {
      String word = tokens.at(index);
      if (tokens.calls(index, "sysdate")) {
        tokens.replace(index, "now");
      } else if (tokens.calls(index, "uuid") && tokens.is(index + 2, ")")) {
        tokens.replace(index, SEEDED_UUID);
        tokens.replace(index + 1, "");
      } else if (tokens.calls(index, "row_count") && tokens.is(index + 2, ")")) {
        tokens.replace(index, "cast(ifnull(@synod_rows, row_count");
        tokens.replace(index + 2, ")) as signed)");
      } else if (tokens.calls(index, "sleep") && sleep == null) {
        sleep = Sql.Seconds.argument(tokens, index + 2, "SLEEP");
        tokens.replace(index + 1, "(0 * ");
      } else if (tokens.calls(index, "get_lock")) {
        int comma = tokens.endOfArgument(index + 2);
        wait = Sql.Seconds.argument(tokens, comma + 1, "GET_LOCK");
        tokens.replace(comma, ", @synod_wait * (0 <> ");
        tokens.replace(tokens.endOfArgument(comma + 1), "))");
      } else if (word.equals("wait") && Sql.isNumber(tokens.at(index + 1))) {
        wait = new Sql.Seconds(Double.parseDouble(tokens.at(index + 1)), 0);
        tokens.replace(index + 1, Long.toString(LONG_WAIT_SECONDS));
      } else if (tokens.calls(index, word)
          && (UNCONTROLLED.contains(word) || word.equals("sleep"))) {
        throw new UncontrolledException(
            "The statement `%s` uses %s(), which the simulation does not control."
                .formatted(text.strip(), word));
      }
    }
    // The connections to a clone replace the names. This rejects writes that no reset would undo.
    names.confine(text);
    return Sql.of(text, tokens, sleep, wait);
  }

  @Override
  public void beforeStatement(Session session, @Nullable Sql sql, Instant now) throws SQLException {
    session.awaitedName = sql != null && sql.mentions("get_lock") ? lockName(session, sql) : null;
    // These describe the previous statement, which must not be ours.
    if (sql != null && !sql.mentions("row_count") && !sql.mentions("found_rows")) {
      session.control().execute("set @synod_rows = null, timestamp = " + timestamp(now));
    }
  }

  /** Returns a time as the seconds since 1970, as {@code SET timestamp} expects them. */
  public static String timestamp(Instant time) {
    return String.format(Locale.ROOT, "%d.%06d", time.getEpochSecond(), time.getNano() / 1000);
  }

  private static @Nullable String lockName(Session session, Sql sql) {
    Tokens tokens = sql.tokens();
    for (int index = 2; index < tokens.size(); index++) {
      if (tokens.calls(index - 2, "get_lock") && tokens.is(index + 1, ",")) {
        if (tokens.is(index, "?")) {
          return String.valueOf(session.parameters.apply(tokens.parameterAt(index)));
        }
        return tokens.isString(index) ? tokens.string(index) : null;
      }
    }
    return null;
  }

  @Override
  public void afterStatement(Session session, @Nullable Sql sql) throws SQLException {
    if (sql == null) {
      return;
    }
    boolean sets = sql.mentions("innodb_lock_wait_timeout") || sql.mentions(queryTimeoutVariable());
    if (sets && sql.verb().equals("set")) {
      takeTimeouts(session);
    } else if (sql.mentions("get_lock")) {
      session.control().execute("set @synod_wait = " + LONG_WAIT_SECONDS);
    }
  }

  /**
   * Saves the statement's row count, and commits. {@code ROW_COUNT()} would otherwise describe the
   * commit.
   */
  @Override
  public void commitStatement(Session session) throws SQLException {
    session.control().execute("set @synod_rows = row_count()");
    session.real().commit();
  }

  @Override
  public boolean waitsOnServer() {
    return true;
  }

  @Override
  public boolean abortsOnError() {
    return false;
  }

  @Override
  public boolean resolvesDeadlocks() {
    return true;
  }

  @Override
  public boolean isBlocked(Session session, List<Session> others) throws SQLException {
    return locks.isBlocked(session, others);
  }

  @Override
  public Conflict conflict(Session session, List<Session> others) throws SQLException {
    return new Conflict(locks.holders(session, others));
  }

  @Override
  public @Nullable Conflict conflict(SQLException failure, List<Session> others) {
    return null;
  }

  @Override
  public void cancel(Session session) throws SQLException {
    control.execute("kill query " + session.id);
  }

  @Override
  public boolean isRealTimeout(SQLException failure) {
    return List.of(LOCK_WAIT_TIMEOUT, 1969, 3024).contains(failure.getErrorCode());
  }

  @Override
  public boolean expiresWithResult(Session session, Sql sql) throws SQLException {
    if (sql.mentions("get_lock")) {
      session.control().execute("set @synod_wait = 0");
    }
    return sql.mentions("get_lock");
  }

  @Override
  public SQLException exception(Failure failure) {
    String deadlock = "Deadlock found when trying to get lock; try restarting transaction";
    String timeout = "Lock wait timeout exceeded; try restarting transaction";
    if (connectorJ) {
      String rollback = "MySQLTransactionRollbackException";
      return switch (failure) {
        case CONNECTION_LOST ->
            connectorJ("CommunicationsException", "Communications link failure", null);
        case DEADLOCK, SERIALIZATION -> connectorJ(rollback, deadlock, "40001", 1213);
        case DUPLICATE_KEY -> duplicateKey();
        case LOCK_TIMEOUT -> connectorJ(rollback, timeout, "40001", LOCK_WAIT_TIMEOUT);
        case QUERY_TIMEOUT -> connectorJ("MySQLTimeoutException");
      };
    }
    return switch (failure) {
      case CONNECTION_LOST -> new SQLNonTransientConnectionException("Socket error", "08000", -1);
      case DEADLOCK, SERIALIZATION -> new SQLTransactionRollbackException(deadlock, "40001", 1213);
      case DUPLICATE_KEY -> duplicateKey();
      case LOCK_TIMEOUT -> new SQLException(timeout, "HY000", LOCK_WAIT_TIMEOUT);
      case QUERY_TIMEOUT ->
          new SQLTimeoutException(
              "Query execution was interrupted (max_statement_time exceeded)", "70100", 1969);
    };
  }

  private static SQLException duplicateKey() {
    return new SQLIntegrityConstraintViolationException("Duplicate entry", "23000", 1062);
  }

  private SQLException connectorJ(String name, @Nullable Object... values) {
    Class<?> type = DriverCalls.load(control.connection(), "com.mysql.cj.jdbc.exceptions." + name);
    return (SQLException) DriverCalls.create(type, values);
  }

  /**
   * Rejects a start of virtual time that is beyond the range of the server's clock, which may end
   * in 2038.
   */
  public static void requireRange(Control control, @Nullable Instant start) throws SQLException {
    if (start != null && start.plus(1, ChronoUnit.DAYS).getEpochSecond() > Integer.MAX_VALUE) {
      String seconds = Long.toString(start.getEpochSecond());
      String reached = "";
      try {
        control.execute("set timestamp = " + seconds);
        reached = control.value("select unix_timestamp()");
      } catch (SQLException refused) {
        // The error below says why.
      }
      control.execute("set timestamp = default");
      if (!reached.equals(seconds)) {
        throw new UncontrolledException(
            "The clock of this database server ends in January 2038, so a test cannot start at "
                + start
                + ".");
      }
    }
  }
}
