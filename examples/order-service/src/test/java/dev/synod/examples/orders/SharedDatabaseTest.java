package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class SharedDatabaseTest {

  private static final String MUCH =
      "insert into account select x, x from system_range(1000, 400000)";

  @TempDir private Path folder;

  /** Otherwise the database would write into a folder that its owner deletes. */
  @Test
  void itsFileIsClosedWithItEvenIfAnotherSessionIsRolledBack() throws Exception {
    SharedDatabase database = SharedDatabase.open(folder);
    Connection other = DriverManager.getConnection(database.url());
    other.setAutoCommit(false);
    try (Statement statement = other.createStatement()) {
      statement.execute(MUCH);
    }
    FutureTask<Void> end =
        new FutureTask<>(() -> {
          other.close();
          return null;
        });
    Thread.ofVirtual().start(end);

    database.close();

    Path file = folder.resolve("orders.mv.db");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      // Throws if H2 still has a lock on the file.
      assertThat(channel.tryLock()).isNotNull();
    }
  }
}
