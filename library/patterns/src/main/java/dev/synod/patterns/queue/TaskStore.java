package dev.synod.patterns.queue;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The task table in the application's database. The package documentation specifies the contract.
 * Implementations are thread-safe, and report all database failures as {@link StoreException}.
 *
 * <p>Methods with a {@link Connection} parameter run in that connection's transaction, at any
 * isolation level from READ COMMITTED up, and never commit, roll back or close it. With auto-commit
 * enabled, their changes commit immediately. The other methods use their own transactions.
 *
 * <p>A store that wraps another must also forward the default methods. Otherwise, priorities,
 * tenants, rate limits and the operations on pauses are not available.
 */
public interface TaskStore extends AutoCloseable {
  /**
   * Adds tasks in the given order. A duplicate ID does not abort the transaction.
   *
   * @return for each task, whether it was added; false if its ID was already stored
   */
  List<Boolean> add(Connection connection, List<NewTask> tasks);

  /**
   * Adds tasks that have a priority or a tenant.
   *
   * @see #add(Connection, List)
   */
  default List<Boolean> add(Connection connection, List<NewTask> tasks, Lane lane) {
    if (!lane.equals(Lane.DEFAULT)) {
      throw unsupported("priorities and tenants");
    }
    return add(connection, tasks);
  }

  /**
   * Cancels a task that is waiting or dead-lettered.
   *
   * @return false if the task does not exist, is leased, or has finished
   */
  boolean cancel(Connection connection, String queue, String id);

  /**
   * Reads a task. If {@link #add} has just reported a duplicate on this connection, the task is
   * found even if it is newer than the transaction's snapshot.
   */
  Optional<StoredTask> find(Connection connection, String queue, String id);

  /** Reads a committed task. */
  Optional<StoredTask> find(String queue, String id);

  /** Reads the priority and tenant of a committed task. */
  default Optional<Lane> laneOf(String queue, String id) {
    return find(queue, id).map(task -> Lane.DEFAULT);
  }

  /**
   * Runs a task's handler in the connection's transaction, before {@link #complete}. A store in a
   * database throws if the handler has tried to end the transaction, or has caught an exception
   * that rolled it back. The task would otherwise be completed without the handler's changes.
   */
  default void runHandler(Connection connection, TaskLease lease, TransactionWork<?> handler)
      throws Exception {
    handler.run(connection);
  }

  /**
   * Completes a claimed task together with the changes of its handler. At REPEATABLE READ and
   * SERIALIZABLE, a renewal since the transaction's snapshot can cause a serialization failure.
   *
   * @return false if the token is no longer valid; the caller must then roll back
   */
  boolean complete(Connection connection, String queue, TaskLease lease);

  /**
   * Replaces the note of a claimed task, without ending the claim.
   *
   * @param note at most 1,000 characters
   * @return false if the token is no longer valid, or if the store does not support this method
   */
  default boolean annotate(String queue, TaskLease lease, String note) {
    return false;
  }

  /**
   * Asks the server to cancel the statement that another thread is running on a connection. Call it
   * before {@link Connection#abort}, after which PostgreSQL would otherwise keep the statement's
   * locks until it ends. The other stores do nothing.
   */
  default void cancelStatement(Connection connection) {}

  /** Runs work in a new transaction, which commits if the work returns and rolls back otherwise. */
  <R> R transaction(TransactionWork<R> work) throws Exception;

  /**
   * Applies a worker's settlements and renewals, and then claims due tasks. After an exception, any
   * part of the request may have been applied, and it is safe to repeat it.
   */
  Poll.Response poll(Poll request);

  /** Like {@link #poll}, for a worker that takes the tenants in turn and can have a rate limit. */
  default Dispatch.Result dispatch(Dispatch request) {
    if (request.rateLimit().isPresent()) {
      throw unsupported("rate limits");
    }
    return Dispatch.Result.of(poll(request.poll()));
  }

  /** Returns the outlook of each of the queues, in one transaction that changes nothing. */
  default Map<String, Outlook> outlook(List<String> queues) {
    Map<String, Outlook> unknown = new TreeMap<>();
    queues.forEach(queue -> unknown.put(queue, Outlook.UNKNOWN));
    return unknown;
  }

  /**
   * Pauses a queue, which need not have tasks.
   *
   * @param note who decided and why; at most 1,000 characters
   * @return false if the queue was already paused, in which case it keeps its note
   */
  default boolean pause(String queue, String note) {
    throw unsupported("pauses");
  }

  /** Resumes a queue, and returns false if it was not paused. */
  default boolean resume(String queue) {
    throw unsupported("pauses");
  }

  /** Returns the paused queues, by ascending name. */
  default List<Pause> pauses() {
    return List.of();
  }

  /** Returns the states of the recurring tasks. */
  default ScheduleTable schedules() {
    throw unsupported("recurring tasks");
  }

  /** Returns the changes that only tests make. */
  @Internal
  default TaskEditor editor() {
    throw unsupported("tests that advance time");
  }

  private StoreException unsupported(String what) {
    return new StoreException(getClass().getName() + " does not support " + what, false, null);
  }

  /**
   * Calls a listener soon after a commit in any process makes a task of the queue claimable.
   * Notifications can be lost or spurious. Stores without notifications never call the listener.
   *
   * @param listener must not block
   */
  default Scope watch(String queue, Runnable listener) {
    return Scope.NONE;
  }

  /**
   * Deletes completed and canceled tasks. Dead letters are never deleted.
   *
   * @param retention the minimum time since the task finished
   * @return the number of tasks deleted, at most {@code limit}
   */
  int cleanUp(String queue, Duration retention, int limit);

  /**
   * Returns the queries for operators. The default uses {@link #list}, so it reads payloads, needs
   * many transactions, and does not know when a task was claimed.
   */
  default TaskSurvey survey() {
    return ListedRows.survey(this, () -> ListedRows.Times.UNKNOWN);
  }

  /** Returns the names of the queues that have stored tasks, in ascending order. */
  List<String> queues();

  /** Summarizes a queue. The cost does not depend on the number of delayed or finished tasks. */
  QueueStatistics statistics(String queue);

  /**
   * Lists the tasks in one state, by ascending sequence number.
   *
   * @param after the sequence number of the last task on the previous page, or 0
   */
  List<StoredTask> list(String queue, TaskState state, long after, int limit);

  /**
   * Applies an operator's decision to a task that is waiting or dead-lettered. A running task can
   * be canceled if its lease has expired, which invalidates its token.
   *
   * @param seen the task as the operator saw it
   * @param note who decided and why, stored as the task's {@link StoredTask#note}
   * @return false if the task's state or token has changed since it was read, or if its lease has
   *     been renewed
   */
  boolean resolve(StoredTask seen, Resolution resolution, String note);

  /** Closes the resources that the store opened, but not those that were passed to it. */
  @Override
  void close();

  /** An operator's decision. */
  enum Resolution {
    /** Makes the task due immediately, with no attempts counted. It keeps its sequence number. */
    RETRY,
    /** Cancels the task, which unblocks its key. */
    CANCEL
  }

  /** Work in a database transaction. */
  @FunctionalInterface
  interface TransactionWork<R> {
    /** Runs the work. It must not commit, roll back or close the connection. */
    R run(Connection connection) throws Exception;
  }
}
