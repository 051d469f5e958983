package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.synod.fixtures.MysqlServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The driver gives one SQL state both to a server's rejection and to a closed connection. */
@RequiresTool({"mariadbd", "mariadb-install-db", "my_print_defaults"})
@UsesSharedServer
class MariadbErrorsTest {

  @Test
  void aClosedConnectionIsTransientAndARejectedStatementIsPermanent() throws SQLException {
    Connection connection = MysqlServer.shared().source("mysql").getConnection();
    SQLException rejected;
    try (connection) {
      rejected = catchThrowableOfType(SQLException.class, () -> Sql.update(connection, "no sql"));
    }
    SQLException closed =
        catchThrowableOfType(
            SQLException.class, () -> connection.setNetworkTimeout(Runnable::run, 1));

    assertThat(closed.getSQLState()).isEqualTo(rejected.getSQLState());
    assertThat(directAndFromAPool(rejected)).allMatch(MariadbDialect.ERRORS.permanent());
    assertThat(directAndFromAPool(closed)).noneMatch(MariadbDialect.ERRORS.permanent());
  }

  @Test
  void aWrapperThatIsNoTimeoutKeepsItsOwnState() {
    SQLException denied = new SQLException("no password", "28000", new SQLException("no state"));

    assertThat(MariadbDialect.ERRORS.permanent()).accepts(denied);
  }

  /**
   * Returns an error, and the timeouts of a pool that repeat its state with or without its code.
   */
  private static List<SQLException> directAndFromAPool(SQLException error) {
    return List.of(
        error,
        new SQLTransientConnectionException("timeout", error.getSQLState(), error),
        new SQLTransientConnectionException(
            "timeout", error.getSQLState(), error.getErrorCode(), error));
  }
}
