package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that a test has added. Only these are run, backdated and deleted, so a test that points
 * at the wrong database does no harm there.
 */
final class OwnTasks {
  private static final int PAGE = 500;

  private final TaskStore store;
  private final Host host;
  private final ManualSchedules schedules;
  private final Map<String, Map<String, Added>> byQueue = new ConcurrentHashMap<>();
  private final Set<String> paused = ConcurrentHashMap.newKeySet();

  private static final class Added {
    final Host.Task thread;

    /** After a rollback, another process can add a task with the same ID. */
    final long sequence;

    /** The connection that added the task, until its transaction is known to have ended. */
    @Nullable Connection transaction;

    /** The token of the test's latest claim. */
    long token;

    boolean finished;

    Added(Host.Task thread, long sequence, Connection transaction) {
      this.sequence = sequence;
      this.thread = thread;
      this.transaction = transaction;
    }
  }

  OwnTasks(TaskStore store, Host host, ManualTime time) {
    this.store = store;
    this.host = host;
    this.schedules = new ManualSchedules(time, recording(), this::addCommitted);
  }

  /** Returns the store for the application, which records what is added and paused. */
  TaskStore recording() {
    return Forwarding.to(TaskStore.class, store, this::intercept);
  }

  @SuppressWarnings("unchecked") // These are the types of both methods named add.
  private Object intercept(String method, Object[] arguments, Forwarding.Call target)
      throws Throwable {
    if (method.equals("schedules")) {
      return schedules;
    }
    Object result = target.proceed();
    if (method.equals("add")) {
      record((Connection) arguments[0], (List<NewTask>) arguments[1], (List<Boolean>) result);
    } else if (method.equals("pause") && (Boolean) result) {
      paused.add((String) arguments[0]);
    } else if (method.equals("resume")) {
      paused.remove((String) arguments[0]);
    }
    return result;
  }

  private void record(Connection connection, List<NewTask> tasks, List<Boolean> added) {
    for (int index = 0; index < tasks.size(); index++) {
      if (added.get(index)) {
        NewTask task = tasks.get(index);
        long sequence = store.find(connection, task.queue(), task.id()).orElseThrow().sequence();
        of(task.queue()).put(task.id(), new Added(host.current(), sequence, connection));
      }
    }
  }

  private void addCommitted(NewTask task) {
    try {
      store.transaction(connection -> recording().add(connection, List.of(task)));
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new StoreException("queue '%s': %s".formatted(task.queue(), failure), true, failure);
    }
  }

  private Map<String, Added> of(String queue) {
    return byQueue.computeIfAbsent(queue, absent -> new ConcurrentHashMap<>());
  }

  /** Records a claim, and returns false if the task is not the test's. */
  boolean claimed(String queue, TaskLease lease) {
    Added added = of(queue).get(lease.id());
    if (added == null || added.sequence != lease.sequence()) {
      return false;
    }
    added.token = lease.token();
    return true;
  }

  private boolean isOwn(StoredTask task) {
    Added added = of(task.queue()).get(task.id());
    return added != null && added.sequence == task.sequence();
  }

  /** Fails if the queue has a task to run that is not the test's. */
  void requireOnlyOwn(String queue) {
    for (TaskState state : List.of(TaskState.WAITING, TaskState.RUNNING)) {
      for (StoredTask task : inState(queue, state).values()) {
        if (!isOwn(task)) {
          throw foreign(queue, task.id());
        }
      }
    }
  }

  /**
   * Fails if a due task cannot run because of something that the test has not done.
   *
   * @param left the test's tasks of one queue, after all that could run have run
   */
  void requireNotHeldBack(String queue, List<StoredTask> left) {
    List<StoredTask> due = left.stream().filter(OwnTasks::isDue).toList();
    if (due.isEmpty()) {
      return;
    }
    for (Pause pause : store.pauses()) {
      if (pause.queue().equals(queue) && !paused.contains(queue)) {
        throw heldBack(due.getFirst(), "the queue was paused outside this test: " + pause.note());
      }
    }
    for (StoredTask dead : inState(queue, TaskState.DEAD).values()) {
      for (StoredTask task : dead.blocksKey() && !isOwn(dead) ? due : List.<StoredTask>of()) {
        if (Objects.equals(task.key(), dead.key())) {
          throw heldBack(task, "another process's dead letter '" + dead.id() + "' blocks its key");
        }
      }
    }
  }

  static boolean isDue(StoredTask task) {
    return task.state() == TaskState.WAITING && task.dueIn().isZero();
  }

  private static IllegalStateException heldBack(StoredTask task, String cause) {
    return new IllegalStateException(
        "Cannot run task '%s' in queue '%s', because %s. Give the test a database of its own"
            .formatted(task.id(), task.queue(), cause));
  }

  static IllegalStateException foreign(String queue, String id) {
    return new IllegalStateException(
        ("Cannot run tasks: queue '%s' has the unfinished task '%s', which this test did not add."
                + " The database may be shared with a real application or with other tests. Give"
                + " the test a database of its own, or cancel the task if it is a leftover")
            .formatted(queue, id));
  }

  /**
   * Reads the test's waiting tasks and dead letters, by queue.
   *
   * @param handled the queues whose tasks no other process may run
   */
  Map<String, List<StoredTask>> unfinished(List<String> handled) {
    Map<String, List<StoredTask>> found = new TreeMap<>();
    for (String queue : new TreeSet<>(byQueue.keySet())) {
      Map<String, Added> open = new TreeMap<>(of(queue));
      open.values().removeIf(added -> added.finished);
      boolean isHandled = handled.contains(queue);
      Map<String, StoredTask> listed =
          isHandled && open.size() > 1 ? inState(queue, TaskState.WAITING) : Map.of();
      open.forEach((id, added) -> {
        Optional<StoredTask> stored =
            Optional.ofNullable(listed.get(id)).or(() -> store.find(queue, id)).filter(this::isOwn);
        if (stored.isEmpty()) {
          requireEnded(queue, id, added);
        } else if (isUnfinished(stored.get(), added, isHandled)) {
          found.computeIfAbsent(queue, absent -> new ArrayList<>()).add(stored.get());
        }
      });
    }
    return found;
  }

  private Map<String, StoredTask> inState(String queue, TaskState state) {
    Map<String, StoredTask> found = new LinkedHashMap<>();
    long after = 0;
    List<StoredTask> page;
    do {
      page = store.list(queue, state, after, PAGE);
      page.forEach(task -> found.put(task.id(), task));
      after = page.isEmpty() ? after : page.getLast().sequence();
    } while (page.size() == PAGE);
    return found;
  }

  private static boolean isUnfinished(StoredTask task, Added added, boolean handled) {
    if (handled && task.state() != TaskState.CANCELED && task.token() != added.token) {
      throw new IllegalStateException(
          ("Task '%s' in queue '%s' was claimed by a worker outside this test, such as that of a"
                  + " running application or of another cached Spring context. Give the test a"
                  + " database of its own, or stop that worker")
              .formatted(task.id(), task.queue()));
    }
    added.transaction = null;
    added.finished = task.state() == TaskState.COMPLETED || task.state() == TaskState.CANCELED;
    return task.state() == TaskState.WAITING || task.state() == TaskState.DEAD;
  }

  /** A task that only its own transaction can see would otherwise silently not run. */
  private void requireEnded(String queue, String id, Added added) {
    Connection transaction = added.transaction;
    if (transaction != null
        && added.thread.equals(host.current())
        && isManual(transaction)
        && store.find(transaction, queue, id).filter(this::isOwn).isPresent()) {
      throw new IllegalStateException(
          "Cannot run task '%s' in queue '%s', because its transaction has not committed"
              .formatted(id, queue));
    }
    added.transaction = null;
  }

  private static boolean isManual(Connection connection) {
    try {
      return !connection.isClosed() && !connection.getAutoCommit();
    } catch (SQLException closed) {
      return false;
    }
  }

  void backdate(Map<String, List<StoredTask>> tasks, Duration time) {
    tasks.values().forEach(ofQueue -> store.editor().backdate(ofQueue, time));
  }

  /** Deletes the test's tasks and schedules, and resumes the queues that it has paused. */
  void reset() {
    schedules.clear();
    for (String queue : new TreeSet<>(byQueue.keySet())) {
      delete(queue);
      byQueue.remove(queue);
    }
    new TreeSet<>(paused).forEach(store::resume);
    paused.clear();
  }

  private void delete(String queue) {
    List<StoredTask> own = new ArrayList<>();
    new TreeSet<>(of(queue).keySet())
        .forEach(id -> store.find(queue, id).filter(this::isOwn).ifPresent(own::add));
    Set<String> sharedKeys = new TreeSet<>();
    if (own.stream().anyMatch(task -> task.key() != null)) {
      for (StoredTask task : inState(queue, TaskState.WAITING).values()) {
        if (task.key() != null && !isOwn(task)) {
          sharedKeys.add(task.key());
        }
      }
    }
    List<StoredTask> deletable = new ArrayList<>();
    for (StoredTask task : own) {
      if (task.key() != null && sharedKeys.contains(task.key())) {
        // Unlike a deletion, a cancellation wakes the other application's task behind this one.
        store.resolve(task, TaskStore.Resolution.CANCEL, "left by a test");
      } else {
        deletable.add(task);
      }
    }
    store.editor().delete(deletable);
  }
}
