package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.TransactionWork;
import java.sql.Connection;
import java.util.function.Function;

/** Connects task queues to the transactions of an application framework. */
@Internal
public interface TaskTransactions {
  /** Runs work in the calling thread's transaction, or in a new one if there is none. */
  <R> R inCurrent(Function<Connection, R> work);

  /** Like {@link #inCurrent}, for work that changes nothing. */
  default <R> R reading(Function<Connection, R> work) {
    return inCurrent(work);
  }

  /** Returns whether the calling thread is known to have a transaction that can still roll back. */
  default boolean hasCurrent() {
    return false;
  }

  /** Throws if the calling thread may have a transaction that {@link #hasCurrent} cannot see. */
  default void checkAlone() {}

  /** Runs a handler in a new transaction, which rolls back after any exception. */
  <R> R inNew(TransactionWork<R> work) throws Exception;

  /**
   * Calls a listener after the calling thread's transaction has committed, or immediately if the
   * commit cannot be observed. Of equal listeners in one transaction, one may be called for all.
   */
  void afterCommit(Runnable listener);

  /** Returns the behavior without a framework, where the caller must supply a connection. */
  static TaskTransactions explicit(TaskStore store) {
    return new TaskTransactions() {
      @Override
      public <R> R inCurrent(Function<Connection, R> work) {
        // A transaction of its own would commit even if the caller's transaction rolled back.
        throw new IllegalStateException(
            "cannot find the caller's transaction without the Spring Boot starter;"
                + " pass its connection, as in tasks.in(connection).add(id, payload)");
      }

      @Override
      public <R> R inNew(TransactionWork<R> work) throws Exception {
        return store.transaction(work);
      }

      @Override
      public void afterCommit(Runnable listener) {
        listener.run();
      }
    };
  }
}
