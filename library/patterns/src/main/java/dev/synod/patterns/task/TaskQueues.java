package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.work.ForeignWrites;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The task queues of one process. See the package documentation for guarantees. This class is
 * thread-safe. Its threads do not keep the JVM running.
 */
public final class TaskQueues implements AutoCloseable {
  private static final Duration DEFAULT_GRACE = Duration.ofSeconds(30);

  private final TaskRuntime runtime;
  private final Optional<ManualTime> manualTime;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Delivery<?>> deliveries = new TreeMap<>();
  private final Map<String, Dispatcher> dispatchers = new ConcurrentHashMap<>();
  private final List<Companion> companions = new ArrayList<>();
  private final List<Scope> accompanying = new ArrayList<>();
  private final Set<String> declared = ConcurrentHashMap.newKeySet();
  private final List<Runnable> handlerListeners = new CopyOnWriteArrayList<>();
  private final Dispatcher.Shared shared = new Dispatcher.Shared();
  private volatile boolean running;

  /** Background work that runs while the handlers do. */
  @Internal
  public interface Companion {
    /** Starts the work. Closing the result stops it without waiting. */
    Scope start();

    /** Waits for work that has outlived its handler, and returns whether it has all finished. */
    boolean awaitIdle(long deadline) throws InterruptedException;

    /** Returns the problems of the work. */
    default List<TaskProblem> problems() {
      return List.of();
    }

    /**
     * Does what is due in a test that advances time, where {@link #start} is never called.
     *
     * @return the time until the next call is needed, or empty if the work depends only on tasks
     */
    default Optional<Duration> runDue() {
      return Optional.empty();
    }
  }

  /** Creates queues whose handlers do not run before {@link #start}. */
  @Internal
  public TaskQueues(TaskRuntime runtime) {
    this(runtime, Optional.empty());
  }

  TaskQueues(TaskRuntime runtime, Optional<ManualTime> manualTime) {
    this.runtime =
        new TaskRuntime(
            reporting(runtime.store()),
            runtime.transactions(),
            runtime.host(),
            runtime.observer(),
            runtime.settings(),
            runtime.json());
    this.manualTime = manualTime;
  }

  /** Returns a view of a store whose results are reported as {@link ForeignWrites}. */
  private static TaskStore reporting(TaskStore store) {
    return Forwarding.to(
        TaskStore.class,
        store,
        (method, arguments, target) ->
            ForeignWrites.obtain(
                arguments.length > 0 && arguments[0] instanceof Connection joined ? joined : null,
                target::proceed));
  }

  /** Returns the store behind the view that a {@link #runtime} has; any other object unchanged. */
  @Internal
  public static Object storeBehind(Object view) {
    return Forwarding.targetOf(view);
  }

  /** Creates queues whose handlers run as soon as they are registered. Failures are logged. */
  public static TaskQueues over(TaskStore store) {
    return over(store, Observer.logging());
  }

  /** Creates queues that report their events to the given observer. */
  public static TaskQueues over(TaskStore store, Observer observer) {
    TaskTransactions transactions = TaskTransactions.explicit(store);
    TaskQueues queues =
        new TaskQueues(
            new TaskRuntime(
                store, transactions, new JvmHost(), observer, TaskRuntime.Settings.NONE));
    queues.start();
    return queues;
  }

  /**
   * Returns a queue. This process runs its tasks only after a call to {@link Tasks#handle}.
   *
   * @param name 1 to 100 letters, digits, dots, underscores, hyphens or slashes
   * @param payload a record that {@link ResultCodec#of} supports or, with Spring Boot, any class
   *     that {@link ResultCodec#ofJson} supports with the application's mapper
   */
  public <T> Tasks<T> of(String name, Class<T> payload) {
    return of(name, StoredPayload.codec(payload, runtime.json()));
  }

  /** Returns a queue, and runs its tasks in this process with the given handler. */
  public <T> Tasks<T> of(String name, Class<T> payload, TaskHandler<T> handler) {
    return of(name, payload).handle(handler);
  }

  /** Returns a queue that serializes its payloads with the given codec. */
  public <T> Tasks<T> of(String name, ResultCodec<T> codec) {
    NewTask.checkQueue(name);
    declared.add(name);
    return new Tasks<>(this, name, codec, null, Placement.DEFAULT, Execution.DEFAULT);
  }

  /** Returns the operations on stored tasks and queues, such as retrying and pausing. */
  public TaskOperator operator() {
    return new TaskOperator(runtime.store(), runtime.host());
  }

  /** Returns the store and the other parts that the queues share. */
  @Internal
  public TaskRuntime runtime() {
    return runtime;
  }

  /** Returns the names of the queues that have a handler in this process, in ascending order. */
  public List<String> handled() {
    lock.lock();
    try {
      return List.copyOf(deliveries.keySet());
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the tasks that are not making progress in this process. This does not access the
   * database, so a waiting task is listed for a short time after it has run elsewhere or was
   * canceled. At most 10,000 waiting tasks are listed for each queue.
   */
  public List<TaskProblem> problems() {
    List<Supplier<List<TaskProblem>>> sources = new ArrayList<>();
    lock.lock();
    try {
      deliveries.values().forEach(delivery -> sources.add(delivery.problems()::list));
      companions.forEach(companion -> sources.add(companion::problems));
    } finally {
      lock.unlock();
    }
    return sources.stream().flatMap(source -> source.get().stream()).toList();
  }

  /** Returns the names that have been passed to {@link #of}, in ascending order. */
  @Internal
  public List<String> declared() {
    return declared.stream().sorted().toList();
  }

  /** Returns how many connections the transactional handlers can occupy at once. */
  @Internal
  public int transactionalConcurrency() {
    lock.lock();
    try {
      return deliveries.values().stream()
          .filter(delivery -> delivery.handler() instanceof Delivery.Transactional<?>)
          .mapToInt(delivery -> delivery.options().concurrency())
          .sum();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Throws the store's exception if it rejects the rate limit of a handler, whose queue would then
   * run no task. The check claims nothing, and does not call the store if there is no limit.
   */
  @Internal
  public void checkRateLimits() {
    for (Delivery<?> delivery : deliveries()) {
      Optional<RateLimit> limit = delivery.execution().rateLimit();
      if (limit.isPresent()) {
        Duration lease = delivery.options().lease();
        Poll empty = new Poll(delivery.queue(), List.of(), List.of(), lease, 0, 0);
        runtime.store().dispatch(new Dispatch(empty, List.of(), limit));
      }
    }
  }

  /**
   * Returns, for each handled queue, how long its poll interval or rate limit can leave a due task
   * unclaimed.
   */
  @Internal
  public Map<String, Duration> longestRests() {
    Map<String, Duration> rests = new TreeMap<>();
    deliveries().forEach(delivery -> rests.put(delivery.queue(), delivery.longestRest()));
    return rests;
  }

  /** Returns the time of the {@link TestTasks} that runs these queues instead of workers. */
  @Internal
  public Optional<ManualTime> manualTime() {
    return manualTime;
  }

  /** Returns the class of each handler in this process, by its queue in ascending order. */
  @Internal
  public Map<String, Class<?>> handlerClasses() {
    Map<String, Class<?>> classes = new TreeMap<>();
    deliveries().forEach(each -> classes.put(each.queue(), each.handler().code().getClass()));
    return classes;
  }

  List<Delivery<?>> deliveries() {
    return copyOf(deliveries.values());
  }

  List<Companion> companions() {
    return copyOf(companions);
  }

  private <E> List<E> copyOf(Collection<E> guarded) {
    lock.lock();
    try {
      return List.copyOf(guarded);
    } finally {
      lock.unlock();
    }
  }

  void register(Delivery<?> delivery) {
    lock.lock();
    try {
      if (deliveries.putIfAbsent(delivery.queue(), delivery) != null) {
        throw new IllegalStateException(
            "queue '%s' already has a handler in this process".formatted(delivery.queue()));
      }
      if (running) {
        start();
      }
    } finally {
      lock.unlock();
    }
    handlerListeners.forEach(Runnable::run);
  }

  /** Registers a listener that runs after each registration of a handler, in the same thread. */
  @Internal
  public void onHandler(Runnable listener) {
    handlerListeners.add(listener);
  }

  /** Starts and stops background work together with the handlers. */
  @Internal
  public void accompany(Companion companion) {
    lock.lock();
    try {
      companions.add(companion);
      if (running) {
        start();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the companion of the given type, and adds a new one if there is none. */
  @Internal
  public <C extends Companion> C companion(Class<C> type, Supplier<C> factory) {
    lock.lock();
    try {
      for (Companion companion : companions) {
        if (type.isInstance(companion)) {
          return type.cast(companion);
        }
      }
      C created = factory.get();
      accompany(created);
      return created;
    } finally {
      lock.unlock();
    }
  }

  /** Tells the local worker of a queue about a task that has been committed. */
  @Internal
  public void wake(String queue) {
    new WakeUp(this, queue).run();
  }

  /** Tells the local worker of a queue about work that is due after the given delay. */
  void wakeAfterCommit(String queue, Duration delay) {
    Dispatcher dispatcher = dispatchers.get(queue);
    if (dispatcher == null || !dispatcher.pollsWithin(delay)) {
      runtime.transactions().afterCommit(new WakeUp(this, queue));
    }
  }

  /** The wake-ups of a queue are equal, so a transaction keeps only one of them. */
  private record WakeUp(TaskQueues queues, String queue) implements Runnable {
    @Override
    public void run() {
      Dispatcher dispatcher = queues.dispatchers.get(queue);
      if (dispatcher != null) {
        dispatcher.expectWork();
      }
    }
  }

  /** Starts the handlers again after {@link #stop}. Has no effect if they are running. */
  public void start() {
    lock.lock();
    try {
      running = true;
      if (manualTime.isPresent()) {
        return;
      }
      deliveries.forEach((queue, delivery) -> {
        if (!dispatchers.containsKey(queue)) {
          dispatchers.put(queue, Dispatcher.start(delivery, shared));
        }
      });
      while (accompanying.size() < companions.size()) {
        accompanying.add(companions.get(accompanying.size()).start());
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Stops claiming tasks, and waits for the running ones. Handlers that are still running after the
   * grace period are interrupted, and their tasks run again later. Tasks can still be added.
   *
   * @return whether all handlers finished within the grace period
   */
  public boolean stop(Duration grace) throws InterruptedException {
    List<Dispatcher> stopping;
    List<Companion> others;
    List<Scope> theirWork;
    lock.lock();
    try {
      running = false;
      stopping = List.copyOf(new TreeMap<>(dispatchers).values());
      dispatchers.clear();
      others = List.copyOf(companions.subList(0, accompanying.size()));
      theirWork = List.copyOf(accompanying);
      accompanying.clear();
    } finally {
      lock.unlock();
    }
    long deadline = runtime.host().nanoTime() + grace.toNanos();
    stopping.forEach(dispatcher -> dispatcher.stopBy(deadline));
    theirWork.forEach(Scope::close);
    boolean finished = true;
    for (Dispatcher dispatcher : stopping) {
      finished &= dispatcher.awaitStop();
    }
    for (Companion companion : others) {
      finished &= companion.awaitIdle(deadline);
    }
    return finished;
  }

  /** Returns whether handlers are being run. This is false as soon as {@link #stop} is called. */
  public boolean isRunning() {
    return running;
  }

  /** Stops the handler of one queue as {@link #stop} does, and removes it. */
  @Internal
  public void removeHandler(String queue, Duration grace) throws InterruptedException {
    Dispatcher dispatcher;
    lock.lock();
    try {
      deliveries.remove(queue);
      dispatcher = dispatchers.remove(queue);
    } finally {
      lock.unlock();
    }
    if (dispatcher != null) {
      dispatcher.stopBy(runtime.host().nanoTime() + grace.toNanos());
      dispatcher.awaitStop();
    }
  }

  /** Calls {@link #stop} with a grace period of 30 seconds. The store remains open. */
  @Override
  public void close() {
    try {
      stop(DEFAULT_GRACE);
    } catch (InterruptedException interrupt) {
      runtime.host().current().interrupt();
    }
  }
}
