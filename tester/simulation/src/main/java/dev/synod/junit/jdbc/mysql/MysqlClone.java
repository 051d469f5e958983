package dev.synod.junit.jdbc.mysql;

import dev.synod.junit.jdbc.clone.Clone;
import dev.synod.junit.jdbc.clone.CloneNames;
import dev.synod.junit.jdbc.clone.Disposable;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Login;
import dev.synod.junit.jdbc.server.Product;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a MySQL or MariaDB database on the same server, made with {@code SHOW CREATE}.
 *
 * <p>From before its creation until it is dropped, a session holds a lock with the clone's name, so
 * a clone whose lock is free is abandoned.
 */
public final class MysqlClone implements Clone {

  private static final int DATABASE_ACCESS_DENIED = 1044;

  private static final String HIDDEN_ROUTINES =
      """
      select 1 from information_schema.routines
      where routine_schema = database() and routine_definition is null
      """;

  private static final String UNUSED =
      """
      select schema_name from information_schema.schemata where schema_name like 'synod%'
        and is_free_lock(schema_name)
      """;

  private final Login login;
  private final Map<String, String> renames;
  private final String name = CloneNames.next();
  private final List<String> caveats = new ArrayList<>();

  /** The connection that holds the clone's lock; null until {@link #create} is called. */
  private @Nullable Control owner;

  private @Nullable MysqlNames names;
  private boolean created;
  private Map<String, MysqlHistory> histories = Map.of();

  /**
   * Creates an object for a future clone. Connects to nothing yet.
   *
   * @param renames shared by the test's clones on this server, which add their names to it
   */
  public MysqlClone(Login login, Map<String, String> renames) {
    this.login = login;
    this.renames = renames;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<String> create(DataSource source, String original) throws SQLException {
    Control from = new Control(login.connect(original));
    owner = from;
    boolean mariadb = Product.isMariadb(from);
    prepare(from, mariadb);
    from.checkSize(Product.MYSQL.tables(from));
    dropAbandoned(from);
    createDatabase(from, mariadb);
    renames.put(login.database.name().toLowerCase(Locale.ROOT), name);
    renames.put(original.toLowerCase(Locale.ROOT), name);
    names = new MysqlNames(from, renames);
    try (Connection connection = login.connect(name)) {
      Control to = new Control(connection);
      prepare(to, mariadb);
      from.execute("start transaction with consistent snapshot, read only");
      try {
        copy(from, to);
      } finally {
        from.execute("rollback");
      }
    }
    for (List<String> event : from.rows("show events")) {
      caveats.add("the event " + event.get(1) + ", which does not run in the clone");
    }
    try {
      new MysqlLocks(from, mariadb).otherWriter().ifPresent(writer -> caveats.add(UNCOMMITTED));
    } catch (SQLException denied) {
      // The engine needs the same privilege, and names it.
    }
    return caveats;
  }

  private static void prepare(Control control, boolean mariadb) throws SQLException {
    MysqlData.acceptStoredRows(control, mariadb);
    control.execute(
        "set time_zone = '+00:00', wait_timeout = 2000000, sql_quote_show_create = 1,"
            + " sql_select_limit = 18446744073709551615");
  }

  private static void dropAbandoned(Control control) throws SQLException {
    List<String> used = control.column("select db from information_schema.processlist");
    for (String unused : control.column(UNUSED)) {
      try {
        if (CloneNames.isOurs(unused) && !used.contains(unused)) {
          control.execute("drop database if exists " + unused);
        }
      } catch (SQLException inUseOrDenied) {
        // A later test, or one of another user, tries again.
      }
    }
  }

  private void createDatabase(Control from, boolean mariadb) throws SQLException {
    from.rows("select get_lock(?, 0)", name);
    try {
      from.execute(
          "create database "
              + name
              + " collate "
              + MysqlData.quote(from.value("select @@collation_database")));
      created = true;
    } catch (SQLException failure) {
      throw failure.getErrorCode() == DATABASE_ACCESS_DENIED
          ? new SQLException(
              "the user %s may not create databases (an administrator can allow it with: %s;)"
                  .formatted(login.user, grants(from, mariadb)),
              failure)
          : failure;
    }
  }

  /** Includes what the engine needs to see lock waits, so that the next attempt succeeds. */
  private static String grants(Control control, boolean mariadb) throws SQLException {
    String to = " TO " + account(control);
    String grants = "GRANT ALL ON `synod\\_clone\\_%`.*" + to + "; GRANT PROCESS ON *.*" + to;
    if (!mariadb) {
      grants += "; GRANT SELECT ON performance_schema.*" + to;
    }
    return control.rows(HIDDEN_ROUTINES).isEmpty() ? grants : grants + "; " + routineGrant(control);
  }

  /**
   * Returns the statement that lets the user read all routines. All privileges on a database do not
   * reveal the routines that another user has defined.
   */
  private static String routineGrant(Control control) throws SQLException {
    String privilege = Product.isMariadb(control) ? "SELECT ON mysql.proc" : "SHOW_ROUTINE ON *.*";
    return "GRANT " + privilege + " TO " + account(control);
  }

  private static String account(Control control) throws SQLException {
    String account = control.value("select current_user()");
    int at = account.lastIndexOf('@');
    return MysqlData.quote(account.substring(0, at))
        + "@"
        + MysqlData.quote(account.substring(at + 1));
  }

  private void copy(Control from, Control to) throws SQLException {
    List<MysqlCatalog.Table> tables = MysqlCatalog.tables(from);
    for (MysqlCatalog.Table table : tables) {
      if (table.isLinked()) {
        throw Disposable.refusal(login, table.title() + " may be stored elsewhere");
      }
    }
    histories = MysqlHistory.of(from);
    List<List<String>> views = new ArrayList<>();
    for (MysqlCatalog.Table table : tables) {
      if (table.isView()) {
        views.add(MysqlCatalog.showCreate(from, "view", table.name()));
      } else {
        copyTable(from, to, table.name(), table.isSequence());
      }
    }
    for (MysqlCatalog.Program program : MysqlCatalog.programs(from)) {
      copyProgram(from, to, program);
    }
    copyViews(to, views);
  }

  private void copyTable(Control from, Control to, String table, boolean sequence)
      throws SQLException {
    String definition =
        MysqlCatalog.showCreate(from, sequence ? "sequence" : "table", table).get(1);
    // The files of the clone must not take the place of the original's.
    definition = definition.replaceAll(" (DATA|INDEX) DIRECTORY ?= ?'[^']+'", "");
    to.execute(confine("the table " + table, MysqlText.generated(definition)));
    if (sequence) {
      String state = from.value("select next_not_cached_value from " + MysqlData.quote(table));
      to.execute("alter sequence " + MysqlData.quote(table) + " restart with " + state);
    } else {
      MysqlRows.copy(from, to, table, histories.get(MysqlData.quote(table)));
    }
  }

  private void copyProgram(Control from, Control to, MysqlCatalog.Program program)
      throws SQLException {
    ProgramSource source = ProgramSource.read(from, program.kind(), program.name());
    String what = program.title();
    if (source.statement().isEmpty()) {
      throw new SQLException(
          "the user %s may not read %s (an administrator can allow it with: %s;)"
              .formatted(login.user, what, routineGrant(from)));
    }
    if (MysqlNames.isDynamic(source.withoutDefiner().tokens())) {
      caveats.add("whether the dynamic SQL of " + what + " stays within the clone");
    }
    if (source.dependsOnClientCharacterSet()) {
      caveats.add(
          "the %s strings of %s, which the clone has in UTF-8"
              .formatted(source.clientCharacterSet(), what));
    }
    to.update(
        "set sql_mode = ?, collation_connection = ?", source.modes(), source.connectionCollation());
    String statement = confine(what, source.withoutDefiner());
    source.withDatabaseCollation(to, () -> to.execute(statement));
  }

  /** Repeats failed views for as long as others succeed, which sorts them by dependency. */
  private void copyViews(Control to, List<List<String>> views) throws SQLException {
    Deque<List<String>> pending = new ArrayDeque<>(views);
    for (int failures = 0; !pending.isEmpty(); ) {
      List<String> view = pending.remove();
      int known = caveats.size();
      String definition =
          confine(
              "the view " + view.get(0),
              MysqlText.generated(MysqlCatalog.withoutDefiner(view.get(1))));
      if (caveats.size() > known) {
        // It reads another database. With this algorithm, nothing can be written through it.
        definition = definition.replaceFirst("ALGORITHM=\\w+", "ALGORITHM=TEMPTABLE");
      }
      try {
        to.update("set sql_mode = '', collation_connection = ?", view.get(3));
        to.execute(definition);
        failures = 0;
      } catch (SQLException failure) {
        pending.add(view);
        if (++failures == pending.size()) {
          throw new SQLException(
              "the view " + view.get(0) + " cannot be created: " + failure.getMessage(), failure);
        }
      }
    }
  }

  private String confine(String what, MysqlText definition) {
    return Objects.requireNonNull(names)
        .rename(
            definition,
            other -> {
              throw Disposable.refusal(
                  login, "a copy of " + what + " could change or lock the database " + other);
            },
            other -> caveats.add(what + " reads the database " + other + ", which is not cloned"));
  }

  @Override
  public Connection connect(Login client) throws SQLException {
    return Objects.requireNonNull(names).guard(client.connect(name));
  }

  @Override
  public void drop() throws SQLException {
    renames.values().removeIf(name::equals);
    if (owner != null) {
      try (Connection connection = owner.connection()) {
        if (created) {
          new Control(connection).execute("drop database if exists " + name);
        }
      }
    }
  }
}
