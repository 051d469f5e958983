package dev.synod.stores.postgres;

import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.saga.StepGuardContract;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Nested;

@UsesSharedServer
@Essential
class PostgresStepGuardTest {

  private static Connection connection(int isolation) throws SQLException {
    Connection connection = SharedEngine.engine().dataSource().getConnection();
    connection.setTransactionIsolation(isolation);
    return connection;
  }

  @Nested
  class ReadCommitted implements StepGuardContract {
    @Override
    public Connection connection() throws SQLException {
      return PostgresStepGuardTest.connection(Connection.TRANSACTION_READ_COMMITTED);
    }
  }

  @Nested
  @Integration
  class RepeatableRead implements StepGuardContract {
    @Override
    public Connection connection() throws SQLException {
      return PostgresStepGuardTest.connection(Connection.TRANSACTION_REPEATABLE_READ);
    }
  }
}
