package dev.synod.patterns.saga;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.lease.LeaseOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

/** Orders that wait for a payment, with their stores and processes, in virtual time. */
final class Orders implements Observer {

  static final Duration TIMEOUT = Duration.ofDays(3);
  static final Order HAT = new Order("hat", 0, Instant.EPOCH);
  static final Payment PAYMENT = new Payment(2_000);

  record Order(String item, int paid, Instant shipAt) {
    Order with(Payment payment) {
      return new Order(item, paid + payment.cents(), shipAt);
    }
  }

  record Payment(int cents) {}

  final VirtualHost threads = new VirtualHost(3);
  private final long origin = threads.nanoTime();
  private Duration skipped = Duration.ZERO;

  final Host host =
      intercepted(
          Host.class,
          threads,
          (method, call) -> method.equals("timeOfDay") ? Optional.of(now()) : call.call());
  final MemoryStore entries = new MemoryStore(this::now);
  final MemoryTaskStore tasks =
      new MemoryTaskStore(
          intercepted(
              Host.class,
              threads,
              (method, call) ->
                  method.equals("nanoTime")
                      ? threads.nanoTime() + skipped.toNanos()
                      : call.call()));

  /** Each effect, in its order: {@code reserve} is done, {@code -reserve} undone. */
  final List<String> effects = new ArrayList<>();

  /** What happens before the effect of a step. */
  final Map<String, Shop.Hook> hooks = new TreeMap<>();

  final List<TransactionEvent> events = new ArrayList<>();
  private final Map<String, Boolean> undone = new TreeMap<>();

  final Saga<Order> reserved = Saga.of("order", Order.class).step("reserve", this::act, this::undo);
  final Saga<Order> prepaid =
      reserved
          .await("paid", Payment.class, TIMEOUT, Order::with)
          .step("pack", this::act, this::undo)
          .pivot("ship", this::act);

  /** Stands between a caller and an object. */
  interface Interceptor {
    Object call(String method, Callable<Object> call) throws Exception;
  }

  /** One instance of the application. */
  final class Process {
    /** The calls to the stores that have changed something or tried to. */
    int writes;

    /** The reads of the entries of sagas. */
    int reads;

    int diesAtWrite = Integer.MAX_VALUE;
    boolean lastWriteTakesEffect;
    boolean dead;

    final TaskStore remote = intercepted(TaskStore.class, tasks, this::call);
    final Leases leases =
        new Leases(
            intercepted(CoordinationStore.class, entries, this::call, this::count),
            host,
            Orders.this,
            LeaseOptions.DEFAULT);
    final TaskQueues queues =
        new TaskQueues(
            new TaskRuntime(
                remote,
                TaskTransactions.explicit(remote),
                host,
                Orders.this,
                TaskRuntime.Settings.NONE));

    private Object call(String method, Callable<Object> call) throws Exception {
      if (List.of("capabilities", "unforced", "orderedScan", "keyScan").contains(method)) {
        return call.call();
      }
      if (!dead
          && List.of("apply", "transaction", "resolve").contains(method)
          && ++writes == diesAtWrite) {
        if (lastWriteTakesEffect) {
          call.call();
        }
        dead = true;
      }
      if (dead) {
        throw StoreException.closed();
      }
      return call.call();
    }

    private void count(Method method, Object[] arguments) {
      boolean ofSaga =
          method.getName().equals("read")
              && arguments[0].toString().startsWith(SagaOperator.PREFIX);
      reads += ofSaga ? 1 : 0;
    }

    /** Returns sagas whose worker does not run yet. */
    Sagas<Order> idle(Saga<Order> saga, List<Saga<Order>> earlier) {
      return new Sagas<>(leases, Shop.OPTIONS, queues, saga, earlier);
    }

    Sagas<Order> running(Saga<Order> saga) {
      Sagas<Order> sagas = idle(saga, List.of());
      queues.start();
      return sagas;
    }
  }

  static <I> I intercepted(Class<I> type, I target, Interceptor interceptor) {
    return intercepted(type, target, interceptor, (method, arguments) -> {});
  }

  private static <I> I intercepted(
      Class<I> type, I target, Interceptor interceptor, BiConsumer<Method, Object[]> listener) {
    return type.cast(
        Proxy.newProxyInstance(
            Orders.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              listener.accept(method, arguments);
              try {
                return interceptor.call(method.getName(), () -> method.invoke(target, arguments));
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            }));
  }

  Process process() {
    return new Process();
  }

  Sagas<Order> running(Saga<Order> saga) {
    return process().running(saga);
  }

  Sagas<Order> idle(Saga<Order> saga) {
    return process().idle(saga, List.of());
  }

  SagaOperator operator() {
    Process process = process();
    return new SagaOperator(process.leases, Shop.OPTIONS).withQueues(process.queues);
  }

  Connection connect(boolean autoCommit) throws SQLException {
    Connection connection = tasks.connect();
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  boolean start(Sagas<Order> sagas, String id) throws SQLException {
    return sagas.start(connect(true), id, HAT);
  }

  SignalResult pay(Sagas<Order> sagas, String id) throws SQLException {
    return sagas.signal(connect(true), id, "paid", PAYMENT);
  }

  Instant now() {
    return Instant.EPOCH.plusNanos(threads.nanoTime() - origin).plus(skipped);
  }

  /** Lets the workers do what is due. */
  void settle() {
    threads.sleep(Duration.ofSeconds(3));
  }

  /** Advances the clocks of the stores at once, which saves the polls in between. */
  void skip(Duration time) {
    skipped = skipped.plus(time);
    settle();
  }

  /** Waits until a lease has expired and recovery has noticed it. */
  void recover() {
    threads.sleep(Duration.ofSeconds(50));
  }

  List<StoredTask> tasks(TaskState state) {
    return tasks.list("saga/order", state, 0, 10_000);
  }

  List<String> deadLetters() {
    return tasks(TaskState.DEAD).stream().map(StoredTask::note).toList();
  }

  Order act(Order order, StepKey key) throws Exception {
    hooks.getOrDefault(key.step(), () -> {}).run();
    Boolean before = undone.putIfAbsent(key.toString(), false);
    if (before == null) {
      effects.add(key.step());
    } else if (before) {
      throw new StepRefusedException("it was undone before it arrived");
    }
    return order;
  }

  void undo(Order order, StepKey key) {
    if (Boolean.FALSE.equals(undone.put(key.toString(), true))) {
      effects.add("-" + key.step());
    }
  }

  /** Makes a step take some time. */
  void slow(String step, Duration time) {
    hooks.put(step, () -> threads.signal().awaitUntil(threads.nanoTime() + time.toNanos()));
  }

  @Override
  public void happened(Event event) {
    // Only the events of sagas are checked.
  }

  @Override
  public void happened(TransactionEvent event) {
    events.add(event);
  }
}
