package dev.synod.patterns.queue;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory task store for tests and simulations. Its transactions behave like those of a
 * database at READ COMMITTED, but cover only tasks and schedules. Its contents are lost when the
 * process exits.
 */
public final class MemoryTaskStore implements TaskStore {
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(50);

  private final Host host;
  private final long createdAt;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, MemoryQueue> queues = new TreeMap<>();
  private final List<Watcher> watchers = new ArrayList<>();
  private final List<Host.Signal> waiters = new ArrayList<>();
  private final MemorySchedules schedules;
  private long lastNumber;
  private volatile boolean closed;

  private record Watcher(String queue, Runnable listener) {}

  /** Creates an empty store that uses the host's monotonic clock. */
  public MemoryTaskStore(Host host) {
    this.host = host;
    this.createdAt = host.nanoTime();
    this.schedules = new MemorySchedules(this, host);
  }

  /**
   * Returns a connection with auto-commit disabled. It supports {@code commit}, {@code rollback},
   * {@code close} and the auto-commit setting, but no SQL.
   */
  public Connection connect() {
    return new MemoryTransaction(this::end).connection();
  }

  /** Returns whether a change to the task would have to wait for another open transaction. */
  public boolean isLocked(Connection connection, String queue, String id) {
    MemoryTransaction transaction = MemoryTransaction.of(connection);
    return locked(() -> isLocked(transaction, queue(queue).tasks.get(id)));
  }

  private static boolean isLocked(MemoryTransaction reader, @Nullable MemoryTask row) {
    return row != null && row.writer != null && !row.writer.equals(reader);
  }

  @Override
  public List<Boolean> add(Connection connection, List<NewTask> tasks) {
    return add(connection, tasks, Lane.DEFAULT);
  }

  @Override
  public List<Boolean> add(Connection connection, List<NewTask> tasks, Lane lane) {
    MemoryTransaction transaction = MemoryTransaction.of(connection);
    List<Boolean> added = new ArrayList<>();
    for (NewTask task : tasks) {
      Supplier<Boolean> insert = () -> add(transaction, task, lane);
      added.add(whenUnlocked(transaction, task.queue(), task.id(), insert));
    }
    transaction.endStatement();
    return added;
  }

  private boolean add(MemoryTransaction transaction, NewTask task, Lane lane) {
    MemoryTask row = new MemoryTask(task, lane, ++lastNumber, now());
    return queue(task.queue()).tasks.putIfAbsent(task.id(), row) == null
        && write(transaction, row, TaskState.WAITING);
  }

  private static boolean write(MemoryTransaction transaction, MemoryTask row, TaskState state) {
    if (row.writer == null) {
      transaction.written.add(row);
    }
    row.writer = transaction;
    row.pending = state;
    return true;
  }

  /** Adds a task under the caller's lock, and returns what to run after releasing it. */
  Runnable addCommitted(NewTask task) {
    MemoryTask row = new MemoryTask(task, Lane.DEFAULT, ++lastNumber, now());
    row.visible = true;
    queue(task.queue()).tasks.putIfAbsent(task.id(), row);
    List<Runnable> wakeUps = listeners(task.queue());
    return () -> wakeUps.forEach(Runnable::run);
  }

  @Override
  public boolean cancel(Connection connection, String queue, String id) {
    return finish(
        connection,
        queue,
        id,
        TaskState.CANCELED,
        seen -> seen.state() == TaskState.WAITING || seen.state() == TaskState.DEAD);
  }

  @Override
  public boolean complete(Connection connection, String queue, TaskLease lease) {
    return finish(
        connection,
        queue,
        lease.id(),
        TaskState.COMPLETED,
        seen -> seen.state() == TaskState.RUNNING && seen.token() == lease.token());
  }

  private boolean finish(
      Connection connection, String queue, String id, TaskState state, Predicate<StoredTask> may) {
    MemoryTransaction transaction = MemoryTransaction.of(connection);
    Supplier<Boolean> change =
        () ->
            row(transaction, queue, id)
                .filter(row -> may.test(row.seenBy(transaction, now())))
                .map(row -> write(transaction, row, state))
                .orElse(false);
    boolean finished =
        locked(() -> row(transaction, queue, id).isPresent())
            && whenUnlocked(transaction, queue, id, change);
    transaction.endStatement();
    return finished;
  }

  private boolean whenUnlocked(
      MemoryTransaction transaction, String queue, String id, Supplier<Boolean> change) {
    return whenUnlocked(
        "task '" + id + "'", () -> isLocked(transaction, queue(queue).tasks.get(id)), change);
  }

  <R> R whenUnlocked(String row, BooleanSupplier isLocked, Supplier<R> change) {
    long deadline = host.nanoTime() + LOCK_TIMEOUT.toNanos();
    while (true) {
      Host.Signal ended;
      lock.lock();
      try {
        if (!isLocked.getAsBoolean()) {
          return locked(change);
        }
        ended = host.signal();
        waiters.add(ended);
      } finally {
        lock.unlock();
      }
      try {
        if (!ended.awaitUntil(deadline)) {
          throw new StoreException("timed out waiting for " + row, true, null);
        }
      } catch (InterruptedException interrupt) {
        host.current().interrupt();
        throw new StoreException("interrupted waiting for " + row, true, interrupt);
      }
    }
  }

  private void end(MemoryTransaction transaction, boolean commit) {
    List<Runnable> wakeUps = new ArrayList<>();
    lock.lock();
    try {
      for (MemoryTask row : transaction.written) {
        MemoryQueue queue = queue(row.task.queue());
        row.writer = null;
        row.visible |= commit;
        if (!row.visible) {
          queue.tasks.remove(row.task.id());
        } else if (commit && MemoryTask.isFinished(row.pending)) {
          queue.leave(row, row.pending, now());
        }
        wakeUps.addAll(commit ? listeners(row.task.queue()) : List.of());
      }
      transaction.written.clear();
      schedules.end(transaction, commit);
      waiters.forEach(waiter -> wakeUps.add(waiter::raise));
      waiters.clear();
    } finally {
      lock.unlock();
    }
    wakeUps.forEach(Runnable::run);
  }

  private List<Runnable> listeners(String queue) {
    return watchers.stream().filter(w -> w.queue().equals(queue)).map(Watcher::listener).toList();
  }

  @Override
  public Optional<StoredTask> find(Connection connection, String queue, String id) {
    return read(MemoryTransaction.of(connection), queue, id);
  }

  @Override
  public Optional<StoredTask> find(String queue, String id) {
    return read(null, queue, id);
  }

  @Override
  public Optional<Lane> laneOf(String queue, String id) {
    return locked(() -> row(null, queue, id).map(row -> row.lane));
  }

  private Optional<StoredTask> read(@Nullable MemoryTransaction reader, String queue, String id) {
    return locked(() -> row(reader, queue, id).map(row -> row.seenBy(reader, now())));
  }

  private Optional<MemoryTask> row(@Nullable MemoryTransaction reader, String queue, String id) {
    return Optional.ofNullable(queue(queue).tasks.get(id))
        .filter(row -> row.visible || (reader != null && reader.equals(row.writer)));
  }

  @Override
  public boolean annotate(String queue, TaskLease lease, String note) {
    return locked(() -> {
      Optional<MemoryTask> held = row(null, queue, lease.id()).filter(row -> row.isHeldBy(lease));
      held.ifPresent(row -> row.note = note);
      return held.isPresent();
    });
  }

  @Override
  public <R> R transaction(TransactionWork<R> work) throws Exception {
    try (Connection connection = connect()) {
      R result = work.run(connection);
      connection.commit();
      return result;
    }
  }

  @Override
  public Poll.Response poll(Poll request) {
    return dispatch(Dispatch.of(request)).response();
  }

  @Override
  public Dispatch.Result dispatch(Dispatch request) {
    return locked(() -> queue(request.poll().queue()).dispatch(request, now(), () -> ++lastNumber));
  }

  @Override
  public Map<String, Outlook> outlook(List<String> names) {
    Map<String, Outlook> outlook = new TreeMap<>();
    names.forEach(name -> outlook.put(name, locked(() -> queue(name).outlook(now()))));
    return outlook;
  }

  @Override
  public boolean pause(String queue, String note) {
    return locked(() -> queue(queue).pause(note, now()));
  }

  @Override
  public boolean resume(String queue) {
    boolean resumed = locked(() -> queue(queue).resume());
    locked(() -> listeners(queue)).forEach(Runnable::run);
    return resumed;
  }

  @Override
  public List<Pause> pauses() {
    return locked(
        () -> queues.keySet().stream().flatMap(name -> queue(name).pauseOf(name, now())).toList());
  }

  @Override
  public ScheduleTable schedules() {
    return schedules;
  }

  @Override
  public Scope watch(String queue, Runnable listener) {
    Watcher watcher = new Watcher(queue, listener);
    locked(() -> watchers.add(watcher));
    return () -> {
      lock.lock();
      try {
        watchers.remove(watcher);
      } finally {
        lock.unlock();
      }
    };
  }

  @Override
  public int cleanUp(String queue, Duration retention, int limit) {
    return locked(() -> queue(queue).cleanUp(now() - retention.toNanos(), limit));
  }

  @Override
  public TaskSurvey survey() {
    return ListedRows.survey(this, () -> new MemoryTimes(this, now()));
  }

  @Override
  public List<String> queues() {
    return locked(() ->
        queues.keySet().stream()
            .filter(name -> queue(name).tasks.values().stream().anyMatch(row -> row.visible))
            .toList());
  }

  @Override
  public QueueStatistics statistics(String queue) {
    return locked(() -> queue(queue).statistics(now()));
  }

  @Override
  public List<StoredTask> list(String queue, TaskState state, long after, int limit) {
    return locked(() ->
        queue(queue).inState(state).stream()
            .filter(row -> row.sequence > after)
            .limit(limit)
            .map(row -> row.seenBy(null, now()))
            .toList());
  }

  @Override
  public boolean resolve(StoredTask seen, Resolution resolution, String note) {
    boolean resolved =
        locked(() ->
            row(null, seen.queue(), seen.id())
                .filter(row -> row.writer == null && row.sequence == seen.sequence())
                .filter(row -> row.state == seen.state() && row.token == seen.token())
                .filter(row -> row.permits(resolution, now()))
                .map(row -> queue(seen.queue()).resolve(row, resolution, note, now()))
                .orElse(false));
    locked(() -> listeners(seen.queue())).forEach(Runnable::run);
    return resolved;
  }

  @Override
  public TaskEditor editor() {
    return new MemoryEditor(this, this::queue);
  }

  @Override
  public void close() {
    closed = true;
  }

  MemoryQueue queue(String name) {
    return queues.computeIfAbsent(name, absent -> new MemoryQueue());
  }

  long now() {
    return host.nanoTime() - createdAt;
  }

  <R> R locked(Supplier<R> work) {
    if (closed) {
      throw StoreException.closed();
    }
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
