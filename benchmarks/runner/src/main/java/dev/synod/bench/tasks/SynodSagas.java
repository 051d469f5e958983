package dev.synod.bench.tasks;

import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** Sagas that wait for a payment and then ship, with the default options. */
final class SynodSagas implements LatencyBenchmark.Waiters {
  private static final int BATCH = 500;

  private final Database database;
  private final PostgresStore store;
  private final PostgresTasks tasks;
  private final TaskQueues queues;
  private final Sagas<Order> sagas;

  /** The data of a saga, and the payload of its signal. */
  public record Order(int number) {}

  SynodSagas(Database database, Ledger ledger) {
    this.database = database;
    PostgresSchema.create(database.pool());
    PostgresTaskSchema.create(database.pool());
    store = PostgresStore.over(database.pool(), PostgresOptions.DEFAULT);
    tasks = PostgresTasks.over(database.pool());
    queues = TaskQueues.over(tasks);
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .await("paid", Order.class, Duration.ofDays(7), (order, payment) -> payment)
            .step(
                "ship",
                (order, key) -> {
                  ledger.ran(order.number());
                  return order;
                },
                (order, key) -> {});
    sagas = Sagas.over(store, queues, saga);
  }

  @Override
  public void start(int number) throws SQLException {
    try (Connection connection = database.pool().getConnection()) {
      sagas.start(connection, Integer.toString(number), new Order(number));
    }
  }

  /** Starts sagas, and returns when all of them wait with a timer. */
  void startAll(int count) throws Exception {
    for (int from = 0; from < count; from += BATCH) {
      int first = from;
      database.transaction(connection -> {
        for (int number = first; number < Math.min(count, first + BATCH); number++) {
          sagas.start(connection, Integer.toString(number), new Order(number));
        }
      });
    }
    String timers = "select count(*) from synod_task where listed and due_at > now() + '1 day'";
    long waiting = 0;
    for (int stalled = 0; waiting < count; stalled++) {
      Pause.millis(1_000);
      long before = waiting;
      waiting = database.number(timers);
      if (waiting > before) {
        stalled = 0;
      } else if (stalled == 60) {
        throw new IllegalStateException("only %d of %d sagas wait".formatted(waiting, count));
      }
    }
  }

  @Override
  public void signal(int number) throws SQLException {
    try (Connection connection = database.pool().getConnection()) {
      sagas.signal(connection, Integer.toString(number), "paid", new Order(number));
    }
  }

  @Override
  public void close() {
    queues.close();
    tasks.close();
    store.close();
  }
}
