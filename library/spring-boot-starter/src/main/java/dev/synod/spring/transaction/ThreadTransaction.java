package dev.synod.spring.transaction;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.Scope;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;

/** The state of the calling thread's Spring transaction, for code that has to join it. */
@Internal
public sealed interface ThreadTransaction {

  /** There is no transaction. */
  record None() implements ThreadTransaction {}

  /** A pattern manages the transaction, and {@code DataSourceUtils} returns its connections. */
  record Enlisted() implements ThreadTransaction {}

  /** The transaction has ended, but its callbacks are running with its connection still bound. */
  record Ended() implements ThreadTransaction {}

  /** The transaction has no JDBC connection, or its manager is not a bean. */
  record Foreign() implements ThreadTransaction {}

  /** The innermost transaction is open, and will commit a connection of the data source. */
  record Jdbc(DataSource source, ConnectionHolder holder) implements ThreadTransaction {}

  /** Inspects the calling thread, without obtaining a connection. */
  static ThreadTransaction current() {
    return TransactionMark.inspect();
  }

  /**
   * Suspends a transaction whose after-commit callbacks are running. Spring would otherwise let new
   * work join the transaction, although it can no longer commit or roll back.
   */
  static Scope leaveIfEnded(String operation) {
    return Suspension.ofEnded(operation);
  }
}
