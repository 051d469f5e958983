package dev.synod.stores.mariadb;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.saga.StepGuardContract;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@UsesSharedServer
@Essential
class MariadbStepGuardTest {

  @BeforeAll
  static void create() {
    MysqlServer.shared().administer("create database if not exists steps");
  }

  private static Connection connection(int isolation) throws SQLException {
    Connection connection = MysqlServer.shared().source("steps").getConnection();
    connection.setTransactionIsolation(isolation);
    return connection;
  }

  /** What the server does unless it is told otherwise. */
  @Nested
  class RepeatableRead implements StepGuardContract {
    @Override
    public Connection connection() throws SQLException {
      return MariadbStepGuardTest.connection(Connection.TRANSACTION_REPEATABLE_READ);
    }
  }

  @Nested
  class ReadCommitted implements StepGuardContract {
    @Override
    public Connection connection() throws SQLException {
      return MariadbStepGuardTest.connection(Connection.TRANSACTION_READ_COMMITTED);
    }
  }
}
