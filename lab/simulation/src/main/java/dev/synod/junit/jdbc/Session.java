package dev.synod.junit.jdbc;

import dev.synod.junit.time.StartTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A real connection, which serves many runs, and what the simulation knows about its state. */
final class Session {

  static final long NO_TIMEOUT = Long.MAX_VALUE;

  /** Work on a real connection. */
  @FunctionalInterface
  interface Action {
    void run() throws SQLException;
  }

  final Source source;
  final Source.Opened opened;
  final Worker worker;
  final boolean defaultAutoCommit;
  final int defaultIsolation;
  final boolean defaultReadOnly;

  /** The server's number for the session. */
  long id;

  long lockTimeoutNanos = NO_TIMEOUT;
  long queryTimeoutNanos = NO_TIMEOUT;

  /** Whether the end of the transaction may change the timeouts again. */
  boolean changedTimeouts;

  boolean inTransaction;
  Instant transactionStart = StartTime.USUAL;

  /** Whether the transaction has failed and accepts only a rollback. */
  boolean aborted;

  /** Whether a statement is on the server. */
  boolean busy;

  /** Whether it may hold a lock that outlives transactions. */
  boolean locked;

  /** Whether the application has changed it so much that the next run needs a new connection. */
  boolean changed;

  /** What its borrowers have left in it since it joined a pool of the run. */
  SessionState state = new SessionState();

  /** The thread that last used it, for the trace. */
  String user = "";

  /** The values of the latest statement's parameters. */
  IntFunction<@Nullable Object> parameters = index -> null;

  /** The named lock that the latest statement requests, if that is known. */
  @Nullable String awaitedName;

  /** Takes a connection over. While it is idle, it is in auto-commit mode. */
  Session(Source source, Source.Opened opened, Worker worker) throws SQLException {
    this.source = source;
    this.opened = opened;
    this.worker = worker;
    Connection real = opened.connection();
    this.defaultAutoCommit = real.getAutoCommit();
    real.setAutoCommit(true);
    this.defaultIsolation = real.getTransactionIsolation();
    this.defaultReadOnly = real.isReadOnly();
  }

  Connection real() {
    return opened.connection();
  }

  Control control() {
    return new Control(real());
  }

  Thread thread() {
    return worker.thread();
  }

  boolean mayHoldLocks() {
    return inTransaction || locked || busy;
  }

  /** Runs statements between two transactions without starting one. */
  void withAutoCommit(Action work) throws SQLException {
    boolean autoCommit = real().getAutoCommit();
    real().setAutoCommit(true);
    try {
      work.run();
    } finally {
      real().setAutoCommit(autoCommit);
    }
  }

  /** Fails a transaction of PostgreSQL as any error does, which releases its locks. */
  void abortTransaction() throws SQLException {
    try {
      control().execute("select 1 / 0");
    } catch (SQLException error) {
      if (!"22012".equals(error.getSQLState())) {
        throw error;
      }
    }
  }

  /** Rolls back the transaction, whether JDBC or a statement started it. */
  void rollBack() throws SQLException {
    if (real().getAutoCommit()) {
      control().execute("rollback");
    } else {
      real().rollback();
    }
  }
}
