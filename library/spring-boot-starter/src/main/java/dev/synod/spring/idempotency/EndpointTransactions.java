package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.http.HttpResponse;
import dev.synod.patterns.idempotency.http.ResponsePolicy;
import java.sql.Connection;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * Commits the record of a request in one transaction with the changes of its endpoint.
 *
 * @param idempotency the idempotency whose records are in that database
 */
record EndpointTransactions(
    PlatformTransactionManager transactions, DataSource database, Idempotency idempotency) {

  private static final int FIRST_ERROR = 400;
  private static final int FIRST_SERVER_ERROR = 500;

  /** Handles a request with the given {@code Idempotency}. */
  interface Handler {
    HttpResponse by(Idempotency joined) throws Exception;
  }

  /**
   * Rolls back if the endpoint, or a transaction inside it, failed.
   *
   * @param threw whether the endpoint threw an exception, which may already be a response
   */
  HttpResponse run(Handler handler, BooleanSupplier threw) throws Exception {
    DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
    definition.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
    TransactionStatus transaction = transactions.getTransaction(definition);
    HttpResponse answer;
    try {
      Connection connection = DataSourceUtils.getConnection(database);
      try {
        answer = handler.by(idempotency.joining(connection));
      } finally {
        DataSourceUtils.releaseConnection(connection, database);
      }
    } catch (Throwable failure) {
      transactions.rollback(transaction);
      throw failure;
    }
    if (threw.getAsBoolean() || isUndone(answer.status(), transaction)) {
      transactions.rollback(transaction);
    } else {
      transactions.commit(transaction);
    }
    return answer;
  }

  /**
   * Whether the response allows a retry, so that all changes have to be rolled back. If the
   * response reports success but an inner transaction has failed, the commit throws.
   */
  private static boolean isUndone(int status, TransactionStatus transaction) {
    return status >= FIRST_SERVER_ERROR
        || ResponsePolicy.byDefinition().meaning(status) == ResponsePolicy.Meaning.RETRYABLE
        || (status >= FIRST_ERROR && transaction.isRollbackOnly());
  }
}
