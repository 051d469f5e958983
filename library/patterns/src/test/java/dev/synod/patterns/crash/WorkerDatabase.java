package dev.synod.patterns.crash;

import dev.synod.patterns.store.CoordinationStore;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * The database of a worker, opened by one process.
 *
 * @param store in it
 * @param connections to it, for what the lock guards and what requests effect
 * @param onClose frees the connections
 */
public record WorkerDatabase(CoordinationStore store, DataSource connections, Closing onClose)
    implements AutoCloseable {

  /** How connections are freed. */
  @FunctionalInterface
  public interface Closing {
    /** Frees them. */
    void close() throws SQLException;
  }

  @Override
  public void close() throws SQLException {
    store.close();
    onClose.close();
  }
}
