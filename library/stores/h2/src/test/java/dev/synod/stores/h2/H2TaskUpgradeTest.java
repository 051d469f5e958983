package dev.synod.stores.h2;

import dev.synod.patterns.conformance.TaskUpgradeContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.SchemaScript;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class H2TaskUpgradeTest implements TaskUpgradeContract {
  private final JdbcDataSource owner = source("owner");
  private Connection keptOpen;
  private TaskStore store;

  private static JdbcDataSource source(String user) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:task-upgrade;LOCK_TIMEOUT=200");
    database.setUser(user);
    return database;
  }

  @BeforeEach
  void open() throws SQLException {
    keptOpen = owner.getConnection();
    Sql.update(keptOpen, script("h2/R__synod_tasks.sql"));
    // The privileges are older than the upgrade, which copies the table.
    Sql.update(keptOpen, "create user earlier password ''");
    Sql.update(
        keptOpen,
        script("grants/h2/R__synod_tasks_grants.sql").replace("${synod_user}", "earlier"));
    store = another();
  }

  private static String script(String name) {
    return SchemaScript.beside(H2Tasks.class, "/db/synod/tasks/" + name);
  }

  @AfterEach
  void close() throws SQLException {
    keptOpen.close();
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() throws SQLException {
    Connection connection = owner.getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  @Override
  public void upgrade() {
    H2Tasks.createSchema(owner);
  }

  @Override
  public TaskStore another() {
    return H2Tasks.over(owner);
  }

  @Override
  public TaskStore withEarlierPrivileges() {
    H2Tasks.createSchema(source("earlier"));
    return H2Tasks.over(source("earlier"));
  }

  @Override
  public TaskStore forListing() throws SQLException {
    Sql.update(keptOpen, "create user reader password ''; grant select on schema public to reader");
    return H2Tasks.forListing(source("reader"), Schema.DEFAULT);
  }
}
