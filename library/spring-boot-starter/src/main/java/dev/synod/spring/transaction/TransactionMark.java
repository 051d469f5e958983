package dev.synod.spring.transaction;

import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records which connection a transaction will commit. The thread's resources do not tell: Spring
 * also binds the connections that {@code JdbcTemplate} borrows during a transaction of another
 * manager, and keeps those of an enclosing transaction bound.
 */
record TransactionMark(@Nullable ConnectionHolder holder) implements TransactionSynchronization {

  /** Synchronizations are suspended and discarded with their transaction. */
  static void register(TransactionExecution begun) {
    if (begun instanceof DefaultTransactionStatus status
        && status.isNewTransaction()
        && status.isNewSynchronization()) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionMark(
              status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                      && jdbc.hasConnectionHolder()
                  ? jdbc.getConnectionHolder()
                  : null));
    }
  }

  static ThreadTransaction inspect() {
    if (!TransactionSynchronizationManager.isActualTransactionActive()) {
      return withoutActiveTransaction();
    }
    if (Suspension.hasEnded()) {
      return new ThreadTransaction.Ended();
    }
    for (TransactionSynchronization each :
        TransactionSynchronizationManager.getSynchronizations()) {
      if (each instanceof TransactionMark(ConnectionHolder holder) && holder != null) {
        for (Map.Entry<Object, Object> bound :
            TransactionSynchronizationManager.getResourceMap().entrySet()) {
          if (holder.equals(bound.getValue()) && bound.getKey() instanceof DataSource source) {
            return new ThreadTransaction.Jdbc(source, holder);
          }
        }
      }
    }
    // A method that joins an ended transaction starts the synchronization anew.
    return currentMethod()
            .filter(status -> !status.isNewTransaction() && status.isNewSynchronization())
            .isPresent()
        ? new ThreadTransaction.Ended()
        : new ThreadTransaction.Foreign();
  }

  private static ThreadTransaction withoutActiveTransaction() {
    if (EnlistedConnections.current() != null) {
      return new ThreadTransaction.Enlisted();
    }
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      return new ThreadTransaction.None();
    }
    // Managers without synchronization, such as Kafka's, do not report their transactions.
    if (currentMethod().filter(DefaultTransactionStatus::hasTransaction).isPresent()) {
      return new ThreadTransaction.Foreign();
    }
    // Spring clears the flag when a callback of an ended transaction calls a REQUIRES_NEW method.
    return TransactionSynchronizationManager.getResourceMap().values().stream()
            .anyMatch(ConnectionHolder.class::isInstance)
        ? new ThreadTransaction.Ended()
        : new ThreadTransaction.None();
  }

  private static Optional<DefaultTransactionStatus> currentMethod() {
    return GuardedStepRollback.currentMethod()
        .filter(DefaultTransactionStatus.class::isInstance)
        .map(DefaultTransactionStatus.class::cast);
  }
}
