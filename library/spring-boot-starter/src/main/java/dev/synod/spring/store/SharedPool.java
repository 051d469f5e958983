package dev.synod.spring.store;

import dev.synod.patterns.call.DeadlineExceededException;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.work.UnitOfWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The application's pool as the source of the store's connections. Some pools wait forever for a
 * connection, even if transactions have them all and wait for the store.
 */
final class SharedPool extends DelegatingDataSource {

  private final Duration patience;

  SharedPool(DataSource database, Duration patience) {
    super(database);
    this.patience = patience;
  }

  /** The pool itself, without Spring's wrappers. */
  DataSource pool() {
    DataSource pool = obtainTargetDataSource();
    while (pool instanceof DelegatingDataSource wrapper && wrapper.getTargetDataSource() != null) {
      pool = wrapper.getTargetDataSource();
    }
    return pool;
  }

  @Override
  public Connection getConnection() throws SQLException {
    if (!TransactionSynchronizationManager.isActualTransactionActive()) {
      return super.getConnection();
    }
    // The store must still record a result, or release a lock, after the request's deadline.
    Scope promised = UnitOfWork.current().promised().enter();
    try (promised) {
      return Deadlines.ofJvm().<Connection, SQLException>within(patience, super::getConnection);
    } catch (DeadlineExceededException late) {
      throw new SQLTransientConnectionException(
          ("No connection from %s became available within %d ms; open"
                  + " transactions may have exhausted the pool")
              .formatted(pool().getClass().getName(), patience.toMillis()),
          late);
    }
  }
}
