package dev.synod.junit.jdbc;

import dev.synod.junit.fault.Fault;
import dev.synod.junit.run.RunThreads;
import dev.synod.junit.run.Runner;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Event.Result;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection between {@code getConnection} and {@code close}. Each of its round trips is a step
 * of the simulation, which may fail, and is recorded.
 */
final class Lease {

  final DatabaseRun run;
  final Session session;
  final Connection connection;

  /** The real statements that are open. */
  final List<Statement> statements = new ArrayList<>();

  /** Undoes the application's changes of the connection, as a pool does. */
  final List<Session.Action> restores = new ArrayList<>();

  boolean autoCommit;
  int isolation;
  private final RunThreads threads;
  private final Pools.Pool pool;
  private final int number;
  private boolean wrote;
  private boolean closed;

  @SuppressWarnings("NullAway") // the handler only keeps this reference for later
  Lease(DatabaseRun run, Pools.Pool pool, Session session) throws SQLException {
    this.run = run;
    this.threads = run.threads;
    this.pool = pool;
    this.session = session;
    this.number = run.nextConnectionNumber();
    this.autoCommit = session.defaultAutoCommit;
    this.isolation = session.defaultIsolation;
    this.connection = Reflection.proxy(Connection.class, new ConnectionHandler(this));
    session.real().setAutoCommit(autoCommit);
  }

  boolean isClosed() {
    return closed;
  }

  /** Calls the driver for something that is no step. */
  <T extends @Nullable Object> T local(RunThreads.Work<T, SQLException> work) throws SQLException {
    checkUsable();
    return DatabaseRun.outside(threads, work);
  }

  private void checkUsable() throws SQLException {
    if (threads.me().isKilled()) {
      threads.enter();
    }
    if (closed) {
      throw new SQLException("Connection is closed", "08003");
    }
    if (run.waits.isWaiting(session)) {
      throw threads
          .scope()
          .watch()
          .uncontrolled("A thread uses a connection while its statement waits for a lock.");
    }
  }

  private void step(String label) throws SQLException {
    checkUsable();
    session.user = threads.step(label).name();
    checkUsable();
  }

  /**
   * Runs a statement or a batch.
   *
   * @param text the statement with its values
   * @param result describes what the driver returned
   */
  @Nullable Object execute(
      List<Sql> all,
      Operation operation,
      Supplier<String> text,
      Function<@Nullable Object, Result> result)
      throws SQLException {
    Sql sql = all.getFirst();
    if (sql.commits() || sql.rollsBack()) {
      return end(sql.commits(), operation.call());
    }
    step(sql.verb());
    boolean calls = all.stream().anyMatch(this::callsRoutine);
    boolean writes = calls || all.stream().anyMatch(Sql::writes);
    boolean commits = autoCommit && !session.inTransaction && !sql.begins();
    Fault fault =
        writes && commits
            ? threads.faults().draw(Fault.STATEMENT_FAILURE, Fault.COMMIT_RESPONSE_LOSS)
            : threads.faults().draw(Fault.STATEMENT_FAILURE);
    if (fault == Fault.STATEMENT_FAILURE) {
      throw fail(fault, () -> "loses its connection before " + text.get());
    }
    begin(commits);
    all.forEach(one -> note(one, writes, calls));
    Runner me = threads.me();
    Execution done =
        run.waits.execute(
            session,
            operation,
            holder -> threads.record(() -> event(text.get(), commits, new Result.Waiting(holder))),
            ended -> record(me, () -> event(text.get(), commits, outcome(ended, result))));
    Throwable failure = done.job().failure;
    if (!done.abandoned) {
      boolean aborts = failure instanceof SQLException && run.engine.abortsOnError();
      session.aborted = session.inTransaction && aborts;
      finish(sql, fault);
    }
    return done.job().get();
  }

  private void finish(@Nullable Sql sql, @Nullable Fault responseLoss) throws SQLException {
    run.control(() -> run.engine.afterStatement(session, sql));
    if (wrote && !session.inTransaction) {
      run.committed();
    }
    if (responseLoss != null) {
      throw fail(responseLoss, () -> "loses its connection before the response arrives");
    }
  }

  private boolean callsRoutine(Sql sql) {
    return !Collections.disjoint(run.engine.routines(), sql.names());
  }

  private void begin(boolean commits) {
    if (!session.inTransaction) {
      session.transactionStart = run.now();
      session.inTransaction = !commits;
      wrote = false;
    }
  }

  private void note(Sql sql, boolean writes, boolean calls) {
    wrote |= writes;
    if (sql.writes()) {
      threads.steps().write(sql.text());
    }
    session.changed |= sql.changesSession();
    session.locked |= calls || sql.locksSession();
    if (writes || sql.defines()) {
      run.written.addAll(sql.names());
    }
  }

  private void record(Runner sender, Supplier<Event> event) {
    if (sender.equals(threads.me())) {
      threads.record(event);
    } else {
      threads.add(sender, event);
    }
  }

  private Event event(String text, boolean commits, Result result) {
    return new Event.Statement(number, text, commits, isolation, result);
  }

  private static Result outcome(Execution ended, Function<@Nullable Object, Result> result) {
    Throwable failure = ended.job().failure;
    return failure == null ? result.apply(ended.job().result) : failed(failure);
  }

  private Event endOfTransaction(boolean commits, @Nullable Throwable failure) {
    return commits
        ? new Event.Commit(number, failure == null ? null : failed(failure).text())
        : new Event.Rollback(number);
  }

  private static Result.Failed failed(Throwable failure) {
    SQLException error = failure instanceof SQLException sql ? sql : new SQLException(failure);
    return new Result.Failed(String.valueOf(error.getSQLState()), Literals.message(error));
  }

  /** Commits or rolls back. Without a transaction, that is no step. */
  @Nullable Object end(boolean commit, Worker.Call call) throws SQLException {
    if (!session.inTransaction) {
      return local(call::call);
    }
    step(commit ? "commit" : "rollback");
    Fault fault =
        commit && wrote && !session.aborted
            ? threads.faults().draw(Fault.COMMIT_FAILURE, Fault.COMMIT_RESPONSE_LOSS)
            : null;
    if (fault == Fault.COMMIT_FAILURE) {
      throw fail(fault, () -> "loses its connection before COMMIT");
    }
    boolean commits = commit && !session.aborted;
    Runner me = threads.me();
    Execution done =
        run.waits.execute(
            session,
            Operation.of(session, call),
            holder -> threads.record(() -> event("COMMIT", false, new Result.Waiting(holder))),
            ended -> record(me, () -> endOfTransaction(commits, ended.job().failure)));
    if (!done.abandoned) {
      session.inTransaction = false;
      session.aborted = false;
      finish(null, fault);
    }
    return done.job().get();
  }

  /** Sets, releases or rolls back to a savepoint. */
  @Nullable Object savepoint(String text, Worker.Call call) throws SQLException {
    step("savepoint");
    begin(autoCommit);
    Execution done =
        run.waits.execute(
            session,
            Operation.of(session, call),
            holder -> {},
            ended -> threads.note(() -> text + (ended.job().failure == null ? "" : " fails")));
    session.aborted &= done.job().failure != null;
    return done.job().get();
  }

  private SQLException fail(Fault fault, Supplier<String> text) {
    threads.record(() -> new Event.Injected(fault, text.get().strip().replaceAll("\\s+", " ")));
    if (session.inTransaction) {
      threads.record(() -> new Event.Rollback(number));
    }
    lose();
    return DatabaseRun.control(threads, () -> run.engine.exception(Engine.Failure.CONNECTION_LOST));
  }

  /** Returns the connection to its pool, which rolls back what is not committed. */
  void close() throws SQLException {
    if (closed || threads.isOver() || threads.me().isKilled()) {
      return;
    }
    if (run.waits.isWaiting(session)) {
      lose();
      return;
    }
    if (session.inTransaction) {
      end(
          false,
          () -> {
            session.rollBack();
            return null;
          });
    }
    if (!closed) {
      run.control(this::clean);
      pool.takeBack(this, true);
    }
  }

  /** Ends the session, as a crash or a network failure does. */
  void lose() {
    if (!closed) {
      run.control(() -> {
        run.waits.abandon(session);
        // The rollback may unblock a statement that reads the clock.
        run.engine.beforeStatement(session, null, run.now());
        clean();
      });
      pool.takeBack(this, false);
    }
  }

  /** Leaves the session idle. This runs outside the simulation. */
  void clean() throws SQLException {
    closed = true;
    run.leases.remove(this);
    if (session.inTransaction) {
      session.rollBack();
      session.inTransaction = false;
      session.aborted = false;
    }
    for (Statement statement : statements) {
      statement.close();
    }
    session.real().setAutoCommit(true);
    for (Session.Action restore : restores.reversed()) {
      restore.run();
    }
    if (isolation != session.defaultIsolation) {
      session.real().setTransactionIsolation(session.defaultIsolation);
    }
    run.engine.afterStatement(session, null);
  }
}
