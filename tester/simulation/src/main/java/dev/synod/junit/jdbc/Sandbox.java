package dev.synod.junit.jdbc;

import dev.synod.core.api.Internal;
import dev.synod.junit.isolation.Destinations;
import dev.synod.junit.jdbc.clone.Clone;
import dev.synod.junit.jdbc.clone.CloneDataSource;
import dev.synod.junit.jdbc.clone.Contents;
import dev.synod.junit.jdbc.clone.DatabaseLinks;
import dev.synod.junit.jdbc.clone.Disposable;
import dev.synod.junit.jdbc.clone.Hosts;
import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.h2.H2Clone;
import dev.synod.junit.jdbc.mysql.MysqlClone;
import dev.synod.junit.jdbc.postgres.PostgresClone;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.DatabaseContainer;
import dev.synod.junit.jdbc.server.Hikari;
import dev.synod.junit.jdbc.server.Login;
import dev.synod.junit.jdbc.server.Product;
import dev.synod.junit.jdbc.server.Session;
import dev.synod.junit.jdbc.server.Source;
import dev.synod.junit.time.SetUpClock;
import dev.synod.junit.time.StoredTimes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Redirects the DataSources of a test to clones of their databases, so that the test cannot change
 * the originals. Each database is cloned when it is first needed, and the clone is dropped when the
 * sandbox closes. A disposable or empty database may be used without a clone. This class is
 * thread-safe.
 */
@Internal
public final class Sandbox implements AutoCloseable {

  /**
   * The database that the test uses in place of one original.
   *
   * @param copy null if the test uses the original itself
   */
  private record StandIn(@Nullable Clone copy, List<String> caveats) {}

  /**
   * Where the connections of a DataSource lead.
   *
   * @param login describes the original
   * @param control connects to the same database as its administrator, who may be the same user
   */
  record Route(
      Login login, DataSource source, DataSource control, boolean cloned, List<String> caveats) {

    /** Passes each value of the database that could be a time to {@code times}. */
    void findTimes(StoredTimes times) throws SQLException {
      Source.inspect(control, connection -> DatabaseClock.findTimes(connection, times));
    }
  }

  /** A user of a database. */
  public record User(String name, @Nullable String password) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** The sandbox whose clones this one copies; null if it copies the originals. */
  private final @Nullable Sandbox parent;

  /** Whether a test's set-up uses the databases, in addition to its runs. */
  private volatile boolean coversSetUp;

  /** The owner of the tables; null unless {@link #migratesAs} has named one. */
  private volatile @Nullable User migrator;

  /** The name of an empty database that is used without a clone; null if there is none. */
  private volatile @Nullable String borrowed;

  private final ReentrantLock lock;
  private final Map<Product.Identity, StandIn> databases = new HashMap<>();
  private final IdentityHashMap<DataSource, Route> routes = new IdentityHashMap<>();
  private final Map<Product.Identity, DatabaseClock> clocks = new HashMap<>();
  private volatile @Nullable SetUpClock clock;

  /** Observes the connections of real threads; null if they are not observed. */
  private volatile @Nullable Journal journal;

  private volatile Set<String> ties = Set.of();
  private final Deque<Session.Action> cleanUp = new ArrayDeque<>();

  /** For each MySQL server, the clone of each database. */
  private final Map<String, Map<String, String>> renames = new HashMap<>();

  /** What the originals contained when they were cloned. */
  private final Map<Product.Identity, Contents> originals = new ConcurrentHashMap<>();

  private final Thread testThread = Thread.currentThread();

  /** The reason for which connections are rejected, or null while they are allowed. */
  private @Nullable String refusal;

  private Sandbox(@Nullable Sandbox parent, boolean coversSetUp) {
    this.parent = parent;
    this.coversSetUp = coversSetUp;
    this.lock = parent == null ? new ReentrantLock() : parent.lock;
  }

  /**
   * Opens a sandbox for a test class or method, including its set-up.
   *
   * @param parent the sandbox of the enclosing class, whose changes this one starts with
   */
  public static Sandbox within(@Nullable Sandbox parent) {
    return new Sandbox(parent, true);
  }

  /** Returns a sandbox that rejects each connection with this message. It need not be closed. */
  public static Sandbox refusing(String reason) {
    Sandbox sandbox = forRuns();
    sandbox.refusal = reason;
    return sandbox;
  }

  /** Returns a sandbox without a parent, which does not expect a set-up to use its databases. */
  static Sandbox forRuns() {
    return new Sandbox(null, false);
  }

  /**
   * Clones the database of a DataSource now.
   *
   * @throws IllegalStateException if it can be neither cloned nor overwritten
   */
  public void add(SimulatedDataSource source) {
    redirect(source.target());
  }

  /** Names a database that is neither cloned nor disposable, and is used because it was empty. */
  public Optional<String> borrowedDatabase() {
    return Optional.ofNullable(borrowed);
  }

  /** Returns unpooled connections to the clone of a database, or nothing if it has no clone. */
  public Optional<DataSource> cloneOf(SimulatedDataSource source) throws SQLException {
    lock.lock();
    try {
      Login login = route(source.target()).login();
      Clone clone = Objects.requireNonNull(databases.get(login.database)).copy();
      if (clone == null) {
        return Optional.empty();
      }
      CloneDataSource connections = new CloneDataSource(clone, login);
      cleanUp.push(connections::close);
      return Optional.of(connections);
    } finally {
      lock.unlock();
    }
  }

  /** Sets the time that real threads see in the clones. Without one, that is the real time. */
  public void show(@Nullable SetUpClock time) {
    lock.lock();
    try {
      clock = time;
      if (time == null) {
        for (DatabaseClock each : clocks.values()) {
          each.show(null);
        }
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    } finally {
      lock.unlock();
    }
  }

  /** Returns the clock that real threads see, unless it is the real one. */
  public @Nullable SetUpClock clock() {
    return clock;
  }

  /** Makes a new connection of a real thread use the set-up's {@link #clock}. */
  Connection clocked(DataSource target, Connection connection) throws SQLException {
    lock.lock();
    try {
      DatabaseClock own = clocks.get(route(target).login().database);
      SetUpClock time = clock;
      if (own == null) {
        return connection;
      }
      Control.prepared(connection, () -> own.show(time));
      return own.apply(connection);
    } finally {
      lock.unlock();
    }
  }

  /** Sets the journal that observes the connections of real threads. */
  void keep(Journal kept) {
    journal = kept;
  }

  /** Returns whether a route leads to a database that stays open between the trials of a hunt. */
  boolean keepsOpen(Route route) {
    return journal != null && route.cloned() && route.login().product == Product.POSTGRESQL;
  }

  /** Lets the journal, if there is one, observe a new connection of a real thread. */
  Connection watched(DataSource target, Connection connection) throws SQLException {
    Journal kept = journal;
    return kept == null ? connection : kept.watch(route(target), connection);
  }

  /**
   * Passes the values in all databases of this sandbox to {@code times}, which looks for times of
   * the real clock.
   */
  public void findTimes(StoredTimes times) {
    lock.lock();
    try {
      Set<Product.Identity> seen = new HashSet<>();
      for (Route route : routes.values()) {
        if (seen.add(route.login().database)) {
          route.findTimes(times);
        }
      }
      ties = times.ties();
    } catch (SQLException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    } finally {
      lock.unlock();
    }
  }

  /** Returns the {@linkplain StoredTimes#ties ties} that were last found. */
  Set<String> ties() {
    return ties;
  }

  /** Names the owner of the tables, in case the user of a DataSource does not own them. */
  public void migratesAs(User user) {
    migrator = user;
  }

  /** Announces that a set-up will use the databases that are added from now on. */
  void coverSetUp() {
    coversSetUp = true;
  }

  /** Returns whether the calling thread has created this sandbox. */
  boolean isTestThread() {
    return Thread.currentThread().equals(testThread);
  }

  /** Returns a caveat if a DataSource's own database has changed since it was cloned. */
  Optional<String> changesToOriginal(DataSource target, Login login) throws SQLException {
    Contents before = originals.get(login.database);
    if (before != null) {
      return before.changes(target);
    }
    return parent == null ? Optional.empty() : parent.changesToOriginal(target, login);
  }

  /**
   * Returns the DataSource to use in place of the given one, and clones the database if necessary.
   */
  DataSource redirect(DataSource target) {
    try {
      return route(target).source();
    } catch (SQLException | UncontrolledException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }

  /** Returns where a DataSource's connections lead, and clones its database on first use. */
  Route route(DataSource target) throws SQLException {
    lock.lock();
    try {
      if (refusal != null) {
        throw new SQLException(refusal);
      }
      Route known = routes.get(target);
      if (known != null) {
        return known;
      }
      holdContainer(target);
      return route(target, Source.inspect(target, sample -> new Login(target, sample)));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Keeps the server of a {@code jdbc:tc:} URL running until the clones are dropped. The driver
   * stops the server with its last connection, and does not count the connections to clones.
   */
  private void holdContainer(DataSource target) throws SQLException {
    Optional<String> url = DatabaseContainer.driverUrl(target);
    if (url.isPresent()) {
      cleanUp.push(DriverManager.getConnection(url.get())::close);
      DatabaseContainer.ofDriver(target).ifPresent(DatabaseContainer::grantPrivileges);
    }
  }

  private Route route(DataSource target, Login login) throws SQLException {
    StandIn standIn = databases.get(login.database);
    if (standIn == null) {
      Hosts.requireDisposable(login.url, System.getProperty(Hosts.PROPERTY, ""));
      standIn =
          Disposable.isDeclared(login) ? new StandIn(null, List.of()) : replace(target, login);
      databases.put(login.database, standIn);
      if (standIn.copy() != null) {
        clocks.put(login.database, new DatabaseClock(administrator(login), standIn.copy()));
      }
    }
    Clone clone = standIn.copy();
    Destinations.allowDatabase(login.url, clone == null);
    List<String> caveats = new ArrayList<>(standIn.caveats());
    caveats.addAll(login.ignoredTimeouts);
    if (Source.hidesPool(target)) {
      caveats.add("the size and timeout of the connection pool, which is not a HikariCP pool");
    }
    if (clone != null && !Hikari.is(target) && Login.layers(target).size() > 1) {
      caveats.add("the code of the DataSource's wrapper, which connections to the clone bypass");
    }
    DataSource source = clone == null ? target : connect(target, login, clone);
    Login administrator = administrator(login);
    String name = clone == null ? login.database.name() : clone.name();
    DataSource control = administrator.equals(login) ? source : administrator.source(name);
    Route route = new Route(login, source, control, clone != null, caveats);
    routes.put(target, route);
    return route;
  }

  private DataSource connect(DataSource target, Login login, Clone clone) {
    CloneDataSource connections = new CloneDataSource(clone, login);
    cleanUp.push(connections::close);
    if (!Hikari.is(target)) {
      return connections;
    }
    DataSource pool = Hikari.redirect(target, connections);
    cleanUp.push(() -> Hikari.close(pool));
    return pool;
  }

  private StandIn replace(DataSource target, Login login) throws SQLException {
    for (Sandbox outer = parent; outer != null; outer = outer.parent) {
      StandIn inherited = outer.databases.get(login.database);
      if (inherited != null) {
        Clone above = inherited.copy();
        if (above == null) {
          return inPlace(target, inherited.caveats());
        }
        try {
          return copy(login, outer.route(target).source(), above.name(), inherited.caveats());
        } catch (SQLException failure) {
          throw Disposable.refusal(login, reason(failure));
        }
      }
    }
    StandIn clone;
    try {
      clone = copy(login, target, login.database.name(), List.of());
    } catch (SQLException failure) {
      DatabaseLinks links = Source.inspect(target, ExistingData::findLinks);
      if (!links.found().isEmpty()) {
        throw Disposable.refusal(
            login,
            "%s. It may have links to other databases: %s"
                .formatted(reason(failure), String.join("; ", links.found())));
      }
      Optional<String> risk = Source.inspect(target, ExistingData::findRisk);
      if (risk.isPresent() && !Disposable.isImplied(login, target)) {
        throw Disposable.refusal(login, reason(failure) + ". " + risk.get());
      }
      if (!Disposable.isImplied(login, target)) {
        borrowed = login.database.name();
      }
      List<String> caveats = new ArrayList<>();
      caveats.add(
          "whether other clients wrote to the database "
              + login.database.name()
              + ", which was reset in place because it cannot be cloned: "
              + reason(failure));
      caveats.addAll(links.unchecked());
      return inPlace(target, caveats);
    }
    if (coversSetUp) {
      originals.put(login.database, Contents.of(target));
    }
    return clone;
  }

  private static String reason(SQLException failure) {
    return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
  }

  private StandIn inPlace(DataSource target, List<String> caveats) throws SQLException {
    if (coversSetUp && Source.inspect(target, ExistingData::findData).isEmpty()) {
      cleanUp.push(() -> Source.inspect(target, ExistingData::empty));
    }
    return new StandIn(null, caveats);
  }

  private StandIn copy(Login login, DataSource source, String name, List<String> inherited)
      throws SQLException {
    Clone clone =
        switch (login.product) {
          case POSTGRESQL -> new PostgresClone(administrator(login));
          case H2 -> new H2Clone(login);
          case MYSQL ->
              new MysqlClone(
                  login,
                  renames.computeIfAbsent(
                      login.database.server(), key -> new ConcurrentHashMap<>()));
        };
    try {
      List<String> caveats = new ArrayList<>(inherited);
      caveats.addAll(clone.create(source, name));
      cleanUp.push(() -> drop(clone));
      return new StandIn(clone, caveats);
    } catch (SQLException | RuntimeException failure) {
      drop(clone);
      throw failure;
    }
  }

  /**
   * Drops a clone. A failure is only logged, because somebody may have connected to the clone,
   * which says nothing about the test.
   */
  private static void drop(Clone clone) {
    try {
      clone.drop();
    } catch (SQLException failure) {
      System.getLogger(Sandbox.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "Could not drop the database {0}. A later simulated test will try again: {1}",
              clone.name(),
              reason(failure));
    }
  }

  /** Closes the connections to the clones, and drops them. */
  @Override
  public void close() {
    lock.lock();
    try {
      refusal = "The simulated test has ended, and its database has been dropped.";
      cleanUp.push(() -> IdleDatabase.closeIn(this));
      Databases.doAll(List.copyOf(cleanUp));
    } finally {
      cleanUp.clear();
      lock.unlock();
    }
  }

  private Login administrator(Login login) {
    return migrator == null
        ? login.administrator(null, null)
        : login.administrator(migrator.name(), migrator.password());
  }
}
