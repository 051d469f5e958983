package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.task.TestTasks;
import dev.synod.spring.Applications;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.stores.h2.H2Tasks;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** A provider, its client, and queues and sagas whose time only the test advances. */
final class Shop implements AutoCloseable {

  static final Order ORDER = new Order("17");

  final JdbcDataSource database = new JdbcDataSource();
  final CoordinationStore store = new MemoryStore(InstantSource.system());
  final TaskStore table;
  final TestTasks time;
  final TaskQueues queues;
  final PaymentProvider provider;
  final BankClient bank;

  Shop(Dialect dialect, String... settings) throws IOException {
    database.setURL(Applications.newDatabase());
    H2Tasks.createSchema(database);
    table = H2Tasks.over(database);
    time = TestTasks.over(table).allowingFailures();
    queues = time.queues();
    provider = new PaymentProvider(dialect, time.clock()::instant);
    bank = BankClient.of(provider, settings);
  }

  /** Declares the queue "charges", with three attempts for each task. */
  Tasks<Order> queue(TaskHandler<Order> handler) {
    return queues.of("charges", Order.class).handle(TaskOptions.DEFAULT.withAttempts(3), handler);
  }

  <T> void add(Tasks<T> tasks, String id, T payload) throws SQLException {
    try (Connection connection = database.getConnection()) {
      tasks.in(connection).add(id, payload);
    }
  }

  /** Adds the task of order 17 to a new queue, and runs all its attempts. */
  TaskOperator.Case run(TaskHandler<Order> handler) throws SQLException {
    add(queue(handler), "17", ORDER);
    return afterAMinute();
  }

  /** Runs work in a new thread. The JDK's HTTP client needs the common pool for itself. */
  static void inOtherThread(Runnable work) {
    CompletableFuture.runAsync(work, Thread.ofVirtual()::start).join();
  }

  Idempotency idempotency() {
    return Idempotency.over(store);
  }

  TaskOperator.Case afterAMinute() {
    time.advance(Duration.ofMinutes(1));
    return task();
  }

  TaskOperator.Case task() {
    return queues.operator().find("charges", "17").orElseThrow();
  }

  TaskOperator.Case retryAsOperator() {
    assertThat(queues.operator().retry(task(), "ann")).isTrue();
    return afterAMinute();
  }

  <T> Sagas<T> sagas(Saga<T> saga) {
    SagaOptions options = SagaOptions.DEFAULT.onAnyStore().withAttempts(5);
    return new Sagas<>(Leases.over(store), options, queues, saga, List.of());
  }

  void start(Sagas<Order> sagas) throws SQLException {
    try (Connection connection = database.getConnection()) {
      sagas.start(connection, "17", ORDER);
    }
  }

  /** Starts the saga of order 17, and returns its outcome after a minute. */
  SagaOutcome<Order> run(Sagas<Order> sagas) throws SQLException, InterruptedException {
    start(sagas);
    time.advance(Duration.ofMinutes(1));
    return sagas.find("17").orElseThrow();
  }

  /** Retries the parked saga of order 17, and returns the outcome at which it stops. */
  SagaOutcome<Order> retryAsOperator(Sagas<Order> sagas) throws InterruptedException {
    SagaOperator operator = SagaOperator.over(store).withQueues(queues);
    var parked = operator.find("saga/" + sagas.name() + "/17").orElseThrow();
    assertThat(operator.retry(parked, "ann")).isTrue();
    return sagas.await("17", Duration.ofMinutes(1)).orElseThrow();
  }

  @Override
  public void close() {
    time.close();
    table.close();
    provider.close();
    new JdbcTemplate(database).execute("shutdown");
  }
}
