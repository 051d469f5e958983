package dev.synod.stores.h2;

import dev.synod.patterns.saga.StepGuardContract;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

class H2StepGuardTest {

  @TempDir private Path folder;

  private Connection connection(int isolation) throws SQLException {
    Connection connection =
        DriverManager.getConnection(
            "jdbc:h2:" + folder.resolve("shop") + ";LOCK_TIMEOUT=60000;DB_CLOSE_DELAY=10");
    connection.setTransactionIsolation(isolation);
    return connection;
  }

  @Nested
  class ReadCommitted implements StepGuardContract {
    @Override
    public Connection connection() throws SQLException {
      return H2StepGuardTest.this.connection(Connection.TRANSACTION_READ_COMMITTED);
    }
  }

  @Nested
  @Large
  class RepeatableRead implements StepGuardContract {
    @Override
    public Connection connection() throws SQLException {
      return H2StepGuardTest.this.connection(Connection.TRANSACTION_REPEATABLE_READ);
    }
  }
}
