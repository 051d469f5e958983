package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.SagaNames;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.StrictMode;
import dev.synod.patterns.work.UnitOfWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One task queue. Instances are immutable and thread-safe; methods such as {@link #in}, {@link
 * #inOrderOf} and {@link #withPriority} return views of the same queue.
 *
 * <p>With the Spring Boot starter, {@link #add} and {@link #cancel} join the current transaction,
 * or commit immediately if there is none. Otherwise, call {@link #in} first. After a {@link
 * StoreException}, roll the transaction back.
 *
 * <p>Delayed tasks enter the turns of priorities and tenants in batches of 1,000, so a task can
 * start a few seconds late if many become due at once. A large backlog of one key delays the other
 * keys of its tenant until the workers have set that backlog aside.
 *
 * @param <T> the payload type
 */
public final class Tasks<T> {
  /** Each look-up takes a round trip, and a repeated batch consists only of duplicates. */
  private static final int MAX_EXAMINED_DUPLICATES = 10;

  private final TaskQueues queues;
  private final String name;
  private final ResultCodec<T> codec;
  private final @Nullable Connection connection;
  private final Placement placement;
  private final Execution execution;

  Tasks(
      TaskQueues queues,
      String name,
      ResultCodec<T> codec,
      @Nullable Connection connection,
      Placement placement,
      Execution execution) {
    this.queues = queues;
    this.name = name;
    this.codec = codec;
    this.connection = connection;
    this.placement = placement;
    this.execution = execution;
  }

  /** Returns the name of the queue. */
  public String name() {
    return name;
  }

  /**
   * Returns a view that uses the given connection's transaction. The view never commits, rolls back
   * or closes the connection. With auto-commit enabled, each call commits immediately.
   */
  public Tasks<T> in(Connection transaction) {
    Objects.requireNonNull(transaction, "the connection is null");
    return new Tasks<>(queues, name, codec, transaction, placement, execution);
  }

  /** Returns a view whose tasks run one at a time, after the earlier tasks with the same key. */
  public Tasks<T> inOrderOf(String orderingKey) {
    NewTask.checkText("key", Objects.requireNonNull(orderingKey, "the key is null"));
    return with(placement.withKey(orderingKey));
  }

  /**
   * Returns a view whose tasks are due the given time after the call to {@link #add}. A delayed
   * task with a key also delays the later tasks of that key.
   *
   * @param wait from zero to ten years
   */
  public Tasks<T> after(Duration wait) {
    return with(placement.withDelay(() -> wait));
  }

  /**
   * Returns a view whose tasks are due at the given time by this process's clock, or immediately if
   * it has passed.
   *
   * @see #after
   */
  public Tasks<T> at(Instant due) {
    return with(placement.withDelay(() -> until(due)));
  }

  /**
   * Returns a view whose tasks run before the due tasks of lower priorities. A task still waits for
   * the earlier tasks of its key, whatever their priority.
   *
   * @param priority from -100 to 100; the default is 0
   */
  public Tasks<T> withPriority(int priority) {
    return with(placement.withLane(new Lane(priority, placement.lane().tenant())));
  }

  /**
   * Returns a view whose tasks belong to a tenant. Within a priority, workers take the tenants in
   * turn, so one tenant's backlog does not hold back the others. The tasks without a tenant take
   * their turns as one more tenant. IDs and keys are shared by all tenants of a queue.
   *
   * @param tenant 1 to 200 bytes of UTF-8, without control characters
   */
  public Tasks<T> forTenant(String tenant) {
    if (Objects.requireNonNull(tenant, "the tenant is null").isEmpty()) {
      throw new IllegalArgumentException("the tenant is empty");
    }
    return with(placement.withLane(new Lane(placement.lane().priority(), tenant)));
  }

  /**
   * Returns a view whose tasks get no run ID, because their handler derives no idempotency keys.
   * Workers of earlier releases can run these tasks even in strict mode.
   */
  @Internal
  public Tasks<T> withoutRunIds() {
    return with(placement.withoutRunId()).with(execution.withoutKeys());
  }

  private Tasks<T> with(Placement other) {
    return new Tasks<>(queues, name, codec, connection, other, execution);
  }

  private Tasks<T> with(Execution other) {
    return new Tasks<>(queues, name, codec, connection, placement, other);
  }

  private Duration until(Instant due) {
    Instant now =
        queues
            .runtime()
            .host()
            .timeOfDay()
            .orElseThrow(
                () -> new IllegalStateException("the host has no wall clock; use after()"));
    return due.isAfter(now) ? Duration.between(now, due) : Duration.ZERO;
  }

  /**
   * Adds a task, which exists only if the transaction commits. This takes one round trip. If
   * another open transaction has added the same ID, the call waits for it. A duplicate is then
   * read, and a warning is logged if it is a canceled task.
   *
   * @param id unique within the queue: 1 to 600 bytes of UTF-8, without control characters
   * @param payload at most 1,000,000 bytes when encoded
   * @return false if a task with this ID is already stored; that task is not changed
   * @throws IllegalArgumentException if a limit is exceeded, or the payload cannot be encoded and
   *     decoded; nothing is sent to the database
   * @throws IllegalStateException with {@code synod.strict=true}, if a canceled task has this ID
   */
  public boolean add(String id, T payload) {
    return add(List.of(prepare(id, payload, context()))) == 1;
  }

  /**
   * Adds tasks in the map's order, in fewer round trips than {@link #add} takes. Outside strict
   * mode, only the first ten duplicates are checked for canceled tasks.
   *
   * @param payloads the payloads by task ID
   * @return the number of tasks whose IDs were new
   */
  public int addAll(SequencedMap<String, T> payloads) {
    Map<String, String> context = context();
    List<NewTask> tasks = new ArrayList<>();
    payloads.forEach((id, payload) -> tasks.add(prepare(id, payload, context)));
    return tasks.isEmpty() ? 0 : add(tasks);
  }

  private Map<String, String> context() {
    return DiagnosticContext.INSTALLED.captureForTask(name);
  }

  private NewTask prepare(String id, T payload, Map<String, String> context) {
    NewTask.checkText("ID", Objects.requireNonNull(id, "the task ID is null"));
    Objects.requireNonNull(payload, "the payload is null");
    Envelope envelope;
    try {
      envelope = Envelope.of(codec, payload, context);
    } catch (RuntimeException invalid) {
      throw new IllegalArgumentException(
          "cannot add task '%s' to queue '%s': %s".formatted(id, name, invalid.getMessage()),
          invalid);
    }
    String key = placement.key();
    Duration delay = placement.delay().get();
    Envelope stored =
        placement.hasRunId() ? envelope.identified(queues.runtime().host(), delay) : envelope;
    return new NewTask(name, id, key, stored.encode(), delay);
  }

  private int add(List<NewTask> tasks) {
    List<Boolean> added = inTransaction(joined -> insert(joined, tasks));
    IntStream.range(0, tasks.size())
        .filter(added::get)
        .mapToObj(index -> tasks.get(index).delay())
        .min(Duration::compareTo)
        .ifPresent(soonest -> queues.wakeAfterCommit(name, soonest));
    return Collections.frequency(added, true);
  }

  private List<Boolean> insert(Connection joined, List<NewTask> tasks) {
    UnitOfWork.current().recordWrite();
    List<Boolean> added = queues.runtime().store().add(joined, tasks, placement.lane());
    for (int index = 0; index < tasks.size(); index++) {
      LibraryStep.Kind kind =
          added.get(index) ? LibraryStep.Kind.ADDS_TASK : LibraryStep.Kind.DROPS_TASK;
      kind.report(name, tasks.get(index).id(), tasks.get(index).delay());
    }
    // Sagas cancel their own tasks, and expect to meet those IDs again.
    if (added.contains(false) && !name.startsWith(SagaNames.PREFIX)) {
      boolean committed = autoCommits(joined); // A failed lookup can close the connection.
      try {
        IntStream.range(0, tasks.size())
            .filter(index -> !added.get(index))
            .limit(StrictMode.isEnabled() ? tasks.size() : MAX_EXAMINED_DUPLICATES)
            .forEach(index -> reportIfCanceled(joined, tasks.get(index).id()));
      } catch (StoreException failure) {
        // The failure may have aborted an open transaction, but it cannot undo a committed insert.
        if (!committed || StrictMode.isEnabled()) {
          throw failure;
        }
        queues.runtime().host().report("cannot read a duplicate in queue '" + name + "'", failure);
      }
    }
    return added;
  }

  private static boolean autoCommits(Connection connection) {
    try {
      return connection.getAutoCommit();
    } catch (SQLException failure) {
      throw new StoreException("cannot read the auto-commit mode: " + failure, false, failure);
    }
  }

  /** A caller that cancels a task and adds its ID again probably expects the new task to run. */
  private void reportIfCanceled(Connection joined, String id) {
    Optional<StoredTask> first = queues.runtime().store().find(joined, name, id);
    if (first.filter(task -> task.state() == TaskState.CANCELED).isPresent()) {
      TaskEvent reused = new TaskEvent.CanceledIdReused(name, id);
      if (StrictMode.isEnabled()) {
        throw new IllegalStateException(reused.message());
      }
      queues.runtime().observer().happened(reused);
    }
  }

  /**
   * Cancels a task that is waiting or dead-lettered, if the transaction commits. An earlier attempt
   * may already have had an effect. The ID remains in use until the task's retention expires, so
   * reschedule a task with a new ID.
   *
   * @return false if the task does not exist, is running, or has finished
   */
  public boolean cancel(String id) {
    NewTask.checkText("ID", id);
    boolean canceled = inTransaction(joined -> queues.runtime().store().cancel(joined, name, id));
    if (canceled) {
      LibraryStep.Kind.CANCELS_TASK.report(name, id);
      queues.wakeAfterCommit(name, Duration.ZERO); // The next task of its key may be due.
    }
    return canceled;
  }

  private <R> R inTransaction(Function<Connection, R> work) {
    return connection != null
        ? work.apply(connection)
        : queues.runtime().transactions().inCurrent(work);
  }

  /** Looks up a task in the same transaction that {@link #add} would use. */
  public Optional<StoredTask> find(String id) {
    NewTask.checkText("ID", id);
    Function<Connection, Optional<StoredTask>> read =
        joined -> queues.runtime().store().find(joined, name, id);
    return connection != null
        ? read.apply(connection)
        : queues.runtime().transactions().reading(read);
  }

  /**
   * Decodes the payload of a task of this queue.
   *
   * @throws IllegalArgumentException if the payload is unreadable
   */
  public T payload(StoredTask task) {
    return Envelope.decode(task.payload()).open(codec);
  }

  /**
   * Returns a view whose handler always runs in virtual threads. Use it for a concurrency in the
   * thousands, or to let an interrupt end a wait for a {@link java.net.Socket}. A handler that
   * computes for a long time then delays all virtual threads of the JVM.
   */
  public Tasks<T> inVirtualThreads() {
    return with(execution.inVirtualThreads());
  }

  /**
   * Returns a view whose handler has the given crash limit. After two consecutive attempts that did
   * not finish, a task runs in isolation from other such tasks. It becomes a dead letter when this
   * number of isolated attempts have not finished either.
   *
   * @param crashes at least 1; the default is 3
   */
  public Tasks<T> withCrashLimit(int crashes) {
    if (crashes < 1) {
      throw new IllegalArgumentException("the crash limit must be at least 1, but was " + crashes);
    }
    return with(execution.withCrashLimit(crashes));
  }

  /**
   * Returns a view whose handler has a rate limit, which all processes with a limit for this queue
   * share. Every attempt counts, and attempts are spread evenly over the period.
   *
   * @param tasks the maximum number of attempts in any period, up to 10,000 per second
   * @param period from 1 ms to 31 days
   */
  public Tasks<T> withRateLimit(int tasks, Duration period) {
    return with(execution.withRateLimit(new RateLimit(tasks, period)));
  }

  /**
   * Runs the queue's tasks in this process, at least once each. A queue has at most one handler per
   * process.
   *
   * @return this queue
   */
  public Tasks<T> handle(TaskHandler<T> handler) {
    return handle(Optional.empty(), new Delivery.Plain<>(handler));
  }

  /** Like {@link #handle(TaskHandler)}, with the given options. */
  public Tasks<T> handle(TaskOptions options, TaskHandler<T> handler) {
    return handle(Optional.of(options), new Delivery.Plain<>(handler));
  }

  /**
   * Runs the queue's tasks in this process, each in a transaction that also completes the task.
   * Each running task occupies a pooled connection.
   *
   * @return this queue
   */
  public Tasks<T> handleInTransaction(TransactionalTaskHandler<T> handler) {
    return handle(Optional.empty(), new Delivery.Transactional<>(handler));
  }

  /** Like {@link #handleInTransaction(TransactionalTaskHandler)}, with the given options. */
  public Tasks<T> handleInTransaction(TaskOptions options, TransactionalTaskHandler<T> handler) {
    return handle(Optional.of(options), new Delivery.Transactional<>(handler));
  }

  private Tasks<T> handle(Optional<TaskOptions> declared, Delivery.Handler<T> handler) {
    TaskRuntime runtime = queues.runtime();
    TaskOptions options = runtime.settings().options(name, declared);
    QueueProblems problems = new QueueProblems(runtime.host(), name, options.concurrency());
    Execution limited =
        runtime.settings().rateLimit(name).map(execution::withRateLimit).orElse(execution);
    limited.rateLimit().ifPresent(limit -> runtime.settings().reportRateLimit(name, limit));
    queues.register(new Delivery<>(runtime, name, codec, options, limited, handler, problems));
    return this;
  }
}
