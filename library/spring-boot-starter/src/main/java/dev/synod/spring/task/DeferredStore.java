package dev.synod.spring.task;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Outlook;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskEditor;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.task.TaskTransactions;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link TaskStore} bean. It opens the table at the first call, and rejects the connections
 * that a routing data source has sent to another database.
 */
record DeferredStore(
    TaskTable table, SagaQueues sagas, TaskTransactions transactions, boolean allowsOtherTables)
    implements TaskStore {

  private static final Logger LOG = LoggerFactory.getLogger(DeferredStore.class);

  TaskStore storeFor(Connection connection) {
    if (!table.database().isReachedBy(connection, null)) {
      throw new IllegalStateException(
          "Cannot use tasks on this connection: the data source has routed it to a database or"
              + " schema that no worker polls. Workers poll only the default target. Use tasks"
              + " outside the tenant's transaction, or create TaskQueues for each tenant and pass"
              + " the connection with in(connection).");
    }
    if (!allowsOtherTables) {
      table.database().warnOfOtherTable(connection);
    }
    return table.store();
  }

  /** A handler that pauses its queue and then throws relies on the immediate commit. */
  private TaskStore storeForOperator(String action, String queue) {
    if (transactions.hasCurrent()) {
      LOG.warn(
          "The request to {} queue '{}' commits immediately, and a"
              + " rollback of the current transaction does not undo it",
          action,
          queue);
    }
    return table.store();
  }

  @Override
  public List<Boolean> add(Connection connection, List<NewTask> tasks) {
    return storeFor(connection).add(connection, tasks);
  }

  @Override
  public List<Boolean> add(Connection connection, List<NewTask> tasks, Lane lane) {
    return storeFor(connection).add(connection, tasks, lane);
  }

  @Override
  public boolean cancel(Connection connection, String queue, String id) {
    return storeFor(connection).cancel(connection, queue, id);
  }

  @Override
  public Optional<StoredTask> find(Connection connection, String queue, String id) {
    return storeFor(connection).find(connection, queue, id);
  }

  @Override
  public Optional<StoredTask> find(String queue, String id) {
    // Sagas.find looks here for a start, also in an application that has no task table.
    return sagas.isOptional(queue) && !table.openIfPresent()
        ? Optional.empty()
        : table.store().find(queue, id);
  }

  @Override
  public void runHandler(Connection connection, TaskLease lease, TransactionWork<?> handler)
      throws Exception {
    table.store().runHandler(connection, lease, handler);
  }

  @Override
  public boolean complete(Connection connection, String queue, TaskLease lease) {
    return storeFor(connection).complete(connection, queue, lease);
  }

  @Override
  public <R> R transaction(TransactionWork<R> work) throws Exception {
    return table.store().transaction(work);
  }

  @Override
  public Poll.Response poll(Poll request) {
    return table.store().poll(request);
  }

  @Override
  public Dispatch.Result dispatch(Dispatch request) {
    return table.store().dispatch(request);
  }

  @Override
  public Map<String, Outlook> outlook(List<String> queues) {
    return table.store().outlook(queues);
  }

  @Override
  public Optional<Lane> laneOf(String queue, String id) {
    return table.store().laneOf(queue, id);
  }

  @Override
  public boolean pause(String queue, String note) {
    return storeForOperator("pause", queue).pause(queue, note);
  }

  @Override
  public boolean resume(String queue) {
    return storeForOperator("resume", queue).resume(queue);
  }

  @Override
  public List<Pause> pauses() {
    return table.store().pauses();
  }

  @Override
  public ScheduleTable schedules() {
    return new JoinedSchedules(this);
  }

  @Override
  public Scope watch(String queue, Runnable listener) {
    return table.store().watch(queue, listener);
  }

  @Override
  public int cleanUp(String queue, Duration retention, int limit) {
    return table.store().cleanUp(queue, retention, limit);
  }

  @Override
  public TaskSurvey survey() {
    return table.store().survey();
  }

  @Override
  public List<String> queues() {
    return table.store().queues();
  }

  @Override
  public QueueStatistics statistics(String queue) {
    return table.store().statistics(queue);
  }

  @Override
  public List<StoredTask> list(String queue, TaskState state, long after, int limit) {
    return table.store().list(queue, state, after, limit);
  }

  @Override
  public boolean annotate(String queue, TaskLease lease, String note) {
    return table.store().annotate(queue, lease, note);
  }

  @Override
  public void cancelStatement(Connection connection) {
    table.store().cancelStatement(connection);
  }

  @Override
  public boolean resolve(StoredTask seen, Resolution resolution, String note) {
    return table.store().resolve(seen, resolution, note);
  }

  @Override
  public TaskEditor editor() {
    return table.store().editor();
  }

  @Override
  public void close() {
    table.close();
  }
}
