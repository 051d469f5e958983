package dev.synod.junit.jdbc;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.postgres.PostgresPolicies;
import dev.synod.junit.jdbc.server.Catalog;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Hikari;
import dev.synod.junit.jdbc.server.Product;
import dev.synod.junit.jdbc.server.Source;
import dev.synod.junit.jdbc.server.Worker;
import dev.synod.junit.jdbc.statement.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Observes, dumps and loads one database for a hunt's {@link Journal}. This class tracks which
 * tables may have changed since the last dump, and reads only those tables for the next dump. One
 * thread at a time may dump or load the database.
 */
final class WatchedDatabase {

  /** Among the names of written tables, these stand for all rows and for the schema. */
  static final String ALL = "*";

  private static final String SCHEMA = "**";

  private static final int CACHED_STATEMENTS = 2_000;

  private static final List<String> WITHOUT_DATA =
      List.of("", "set", "show", "begin", "start", "commit", "rollback", "savepoint", "release");

  /**
   * What a statement does.
   *
   * @param touched the tables whose rows may differ afterwards
   */
  private record Meaning(
      Optional<ObservedStatement> observed, Set<String> touched, boolean mayBeOfLibrary) {
    Meaning(Optional<ObservedStatement> observed, Set<String> touched) {
      this(observed, touched, false);
    }
  }

  /** A connection of the journal's own, which stays open between dumps. */
  private record Side(Source source, Source.Opened opened, Control control) {}

  private final Sandbox.Route route;
  private final Consumer<ObservedStatement> listener;
  private final Consumer<SQLException> errors;
  private final List<WatchedConnection> open = new CopyOnWriteArrayList<>();
  private final Set<String> changed = ConcurrentHashMap.newKeySet();
  private final Map<String, Meaning> meanings = new ConcurrentHashMap<>();
  private final AtomicInteger definitions = new AtomicInteger();

  /** The definitions of the schema; null until they are read, and after they may have changed. */
  private volatile @Nullable Catalog catalog;

  /** The latest dump; null before the first, and after a failed one. */
  private @Nullable Dump last;

  private @Nullable Side side;

  WatchedDatabase(
      Sandbox.Route route, Consumer<ObservedStatement> listener, Consumer<SQLException> errors) {
    this.errors = errors;
    this.route = route;
    this.listener = listener;
  }

  /** Returns the database product. */
  Product product() {
    return route.login().product;
  }

  /** Returns whether the database is a clone. */
  boolean isCloned() {
    return route.cloned();
  }

  /** Returns how many statements may have changed the schema. */
  int definitions() {
    return definitions.get();
  }

  /** Returns a connection that reports its statements, errors and transactions to this object. */
  Connection watch(Connection connection) {
    WatchedConnection watched = new WatchedConnection(connection, this);
    open.add(watched);
    return watched.proxy();
  }

  /** Returns the connections on which the calling thread has a transaction, the latest first. */
  List<WatchedConnection> transactions() throws SQLException {
    List<WatchedConnection> own = new ArrayList<>();
    for (WatchedConnection connection : open) {
      if (connection.isCallersTransaction()) {
        own.addFirst(connection);
      }
    }
    return own;
  }

  /** Returns whether the calling thread has several open connections to the database. */
  boolean lendsSeveralToCaller() {
    return open.stream().filter(WatchedConnection::isCallers).count() > 1;
  }

  /** Rolls back and closes the connections that a thread has borrowed. */
  void disconnect(Thread thread) throws SQLException {
    for (WatchedConnection connection : open) {
      connection.takeFrom(thread);
    }
  }

  /** Records the tables that a statement may change, and reports the statement to the listener. */
  void executes(WatchedConnection connection, String text, List<List<String>> parameters) {
    Meaning meaning = meanings.get(text);
    if (meaning == null) {
      meaning = interpret(connection, text);
      if (meanings.size() >= CACHED_STATEMENTS) {
        meanings.clear();
      }
      meanings.put(text, meaning);
    }
    connection.written.addAll(meaning.touched());
    if (meaning.touched().contains(SCHEMA)) {
      forgetSchema();
    }
    if (meaning.mayBeOfLibrary() && LibrarySql.isCalling()) {
      return;
    }
    meaning
        .observed()
        .map(known -> new ObservedStatement(known.sql(), known.reads(), known.writes(), parameters))
        .ifPresent(listener);
  }

  /** Reports the error of a statement, and returns it. */
  SQLException failed(SQLException error) {
    errors.accept(error);
    return error;
  }

  private void forgetSchema() {
    definitions.incrementAndGet();
    catalog = null;
    meanings.clear();
  }

  private Meaning interpret(WatchedConnection connection, String text) {
    Tokens.Syntax syntax =
        product() == Product.MYSQL ? Tokens.Syntax.MYSQL : Tokens.Syntax.STANDARD;
    Tokens tokens = new Tokens(text, syntax);
    try {
      boolean block = product() == Product.POSTGRESQL && tokens.is(0, "do");
      Sql sql = Sql.of(text, block ? new Tokens(text, Tokens.Syntax.ROUTINE) : tokens, null, null);
      if (!sql.accessesData() && !sql.isScript()) {
        // A SET may contain a query that writes, and MariaDB's may precede any statement.
        boolean idle =
            WITHOUT_DATA.contains(sql.verb()) && !sql.mentions("select") && !sql.mentions("for");
        return new Meaning(
            Optional.empty(), idle ? Set.of() : Set.of(sql.defines() ? SCHEMA : ALL));
      }
      Catalog known = catalog;
      if (known == null) {
        // Another connection would wait for the locks of this one's uncommitted definitions.
        known = connection.quietly(control -> new Catalog(control, product()));
        catalog = known;
      }
      return meaningOf(sql, Footprints.observe(sql, known));
    } catch (UncontrolledException | SQLException definesOrFails) {
      return new Meaning(Optional.empty(), Set.of(SCHEMA));
    }
  }

  private static Meaning meaningOf(Sql sql, ObservedStatement statement) {
    // A dump must not miss a change, so the tables that a write only seems to read count too.
    Set<String> touched =
        new HashSet<>(statement.writes().isEmpty() ? Set.of() : statement.reads());
    if (sql.writes() && touched.isEmpty()) {
      touched.add(ALL);
    }
    if (sql.isScript() && sql.mentions("create")) {
      touched.add(SCHEMA);
    }
    return new Meaning(
        Optional.of(statement), touched, LibrarySql.isPossible(sql, statement.reads()));
  }

  /**
   * Marks the tables that a transaction wrote as changed. If {@code closed} is true, the connection
   * is also forgotten.
   */
  void endTransaction(WatchedConnection connection, boolean closed) {
    if (connection.written.contains(SCHEMA)) {
      forgetSchema();
    }
    changed.addAll(connection.written);
    connection.written.clear();
    if (closed) {
      open.remove(connection);
    }
  }

  /** Returns the rows as the calling thread sees them. */
  Dump dump() throws SQLException {
    Set<String> names = new HashSet<>();
    open.forEach(connection -> names.addAll(connection.written));
    for (String name : List.copyOf(changed)) {
      changed.remove(name);
      names.add(name);
    }
    Dump before = last;
    if (before != null && names.isEmpty()) {
      return before;
    }
    // A dump that fails must not pass for the present one.
    last = null;
    Control own = side();
    List<Counter> counters = Counter.read(own, product());
    Source.Query<Dump> read = control -> read(control, before, names, counters);
    // A read would fix the snapshot of a transaction, so one that has not written is left alone.
    Optional<WatchedConnection> writer =
        transactions().stream().filter(each -> !each.written.isEmpty()).findFirst();
    Dump dump = writer.isPresent() ? writer.get().quietly(read) : inTransaction(own, read);
    if (writer.isPresent() && product() == Product.MYSQL) {
      // Its snapshot may lack what others have committed, so these are read again when it ends.
      names.forEach(name -> writer.get().written.add(name.equals(SCHEMA) ? ALL : name));
    }
    last = dump;
    return dump;
  }

  private static Dump inTransaction(Control control, Source.Query<Dump> read) throws SQLException {
    control.connection().setAutoCommit(false);
    try {
      return read.on(control);
    } finally {
      control.connection().rollback();
      control.connection().setAutoCommit(true);
    }
  }

  private Dump read(
      Control control, @Nullable Dump before, Set<String> names, List<Counter> counters)
      throws SQLException {
    boolean all = before == null || names.contains(ALL) || names.contains(SCHEMA);
    Layout layout =
        before == null || names.contains(SCHEMA)
            ? Layout.read(control, new Catalog(control, product()))
            : before.layout();
    Map<String, Dump.Table> earlier = new HashMap<>();
    for (int at = 0; before != null && at < before.tables().size(); at++) {
      earlier.put(before.layout().tables().get(at).sql(), before.tables().get(at));
    }
    // A foreign key may have passed a change on.
    Set<String> stale =
        layout.withChildren(
            layout.tables().stream()
                .filter(table -> all || names.contains(table.name()))
                .map(Layout.Table::sql)
                .collect(Collectors.toSet()));
    PostgresPolicies policies =
        product() == Product.POSTGRESQL
            ? PostgresPolicies.of(control)
            : new PostgresPolicies(control, List.of());
    List<Dump.Table> tables = new ArrayList<>();
    int room = Math.min(Control.rowLimit(), Integer.MAX_VALUE - 1);
    for (Layout.Table table : layout.tables()) {
      Dump.Table rows = earlier.get(table.sql());
      if (rows == null || stale.contains(table.sql())) {
        int limit = room + 1;
        rows =
            share(
                table,
                policies.read(table.sql(), on -> RowText.read(on, product(), table, limit)),
                rows);
      }
      room -= rows.rows().size();
      if (room < 0) {
        throw new TooManyRows(table.name());
      }
      tables.add(rows);
    }
    return new Dump(layout, tables, counters);
  }

  /**
   * Returns a table that reuses the equal rows of the earlier dump. This saves memory, because a
   * hunt keeps hundreds of dumps.
   */
  private static Dump.Table share(
      Layout.Table table, List<List<@Nullable String>> rows, Dump.@Nullable Table earlier) {
    List<Dump.Column> columns = table.columns().stream().map(Layout.Column::described).toList();
    if (earlier == null || !earlier.columns().equals(columns)) {
      return new Dump.Table(table.name(), columns, List.copyOf(rows));
    }
    if (earlier.rows().equals(rows)) {
      return earlier;
    }
    Map<List<@Nullable String>, List<@Nullable String>> known = new HashMap<>();
    earlier.rows().forEach(row -> known.put(row, row));
    return new Dump.Table(
        table.name(), columns, rows.stream().map(row -> known.getOrDefault(row, row)).toList());
  }

  /** Replaces the rows and counters of the database with those of a dump. */
  void load(Dump wanted) throws SQLException {
    // Simulations and loads use connections that are not watched.
    changed.add(ALL);
    try {
      Dump present = dump();
      Loading.load(side(), present, wanted);
    } finally {
      changed.add(ALL);
      // On the other engines, a load changes the settings of its session.
      if (product() != Product.POSTGRESQL) {
        rest();
      }
    }
  }

  /** Returns the name that the driver has for the engine. MySQL's also connects to MariaDB. */
  String engine() throws SQLException {
    return switch (product()) {
      case POSTGRESQL -> "PostgreSQL";
      case H2 -> "H2";
      case MYSQL -> Product.isMariadb(side()) ? "MariaDB" : "MySQL";
    };
  }

  private Control side() throws SQLException {
    if (side == null) {
      Source source = new Source(route.control());
      Worker opener = new Worker();
      try {
        Source.Opened opened = source.open(opener);
        side = new Side(source, opened, new Control(opened.connection()));
      } catch (SQLException | RuntimeException failure) {
        source.close();
        throw failure;
      } finally {
        opener.stop();
      }
      prepare(side.control());
    }
    return side.control();
  }

  private void prepare(Control control) throws SQLException {
    Connection connection = control.connection();
    connection.setAutoCommit(true);
    connection.setReadOnly(false);
    connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    if (product() == Product.POSTGRESQL) {
      control.execute("set lock_timeout = '30s'; set synchronous_commit = off; set jit = off");
    } else if (engine().equals("MySQL")) {
      control.execute("set information_schema_stats_expiry = 0");
    }
  }

  /** Closes the idle connections, which would prevent the fast way of cloning the database. */
  void rest() throws SQLException {
    Side closed = side;
    side = null;
    if (closed != null) {
      try {
        closed.source().close(closed.opened(), false);
      } finally {
        closed.source().close();
      }
    }
    closePool();
  }

  /** Closes the idle connections of the clone's pool. The pool of an original is left alone. */
  void closePool() {
    if (route.cloned()) {
      Hikari.closeIdleConnections(route.source());
    }
  }
}
