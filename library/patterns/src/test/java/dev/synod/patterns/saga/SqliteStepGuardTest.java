package dev.synod.patterns.saga;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.io.TempDir;

/** SQLite locks the whole database, and its driver gives no SQL states. */
class SqliteStepGuardTest implements StepGuardContract {

  /** Another transaction has written since this one has read. */
  private static final int BUSY = 5;

  @TempDir private Path folder;

  @Override
  public Connection connection() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:sqlite:" + folder.resolve("shop.db") + "?journal_mode=WAL&busy_timeout=60000");
  }

  @Override
  public boolean isRolledBack(SQLException failure) {
    return failure.getErrorCode() == BUSY;
  }
}
