package dev.synod.stores.h2;

import dev.synod.patterns.conformance.TaskHandlerContract;
import dev.synod.patterns.conformance.TaskPollContract;
import dev.synod.patterns.conformance.TaskStoreContract;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class H2TasksTest implements TaskStoreContract, TaskPollContract, TaskHandlerContract {
  private JdbcConnectionPool pool;
  private H2Tasks store;

  @BeforeEach
  void open() throws SQLException {
    pool = JdbcConnectionPool.create("jdbc:h2:mem:tasks;LOCK_TIMEOUT=60000", "owner", "");
    pool.setMaxConnections(30);
    H2Tasks.createSchema(pool, Schema.named("Tasks"));
    store = H2Tasks.over(pool, Schema.named("Tasks"));
    try (Connection connection = pool.getConnection()) {
      Sql.update(connection, "create table effect (id int)");
    }
  }

  @AfterEach
  void close() throws SQLException {
    store.close();
    try (Connection connection = pool.getConnection()) {
      Sql.update(connection, "drop all objects");
    }
    pool.dispose();
  }

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public TaskStore storeOver(UnaryOperator<DataSource> wrapper) {
    return H2Tasks.over(wrapper.apply(pool), Schema.named("Tasks"));
  }

  @Override
  public Connection connection() throws SQLException {
    Connection connection = pool.getConnection();
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }
}
