package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** A task in every state and a waiting saga, as this version writes them. */
public final class StoredTasks {

  static final String QUEUE = "mail";
  static final String REASON = "no such address" + StoredData.UNUSUAL;

  private StoredTasks() {}

  /** The payload of each task, which repeats its ID. */
  record Mail(String text) {}

  /** The data of the saga. */
  record Order(String customer, int paidCents) {}

  /** The payload of the saga's signal. */
  record Payment(int cents) {}

  /** Writes into empty stores. Every delay and lease is at least a day long. */
  public static void write(CoordinationStore store, TaskStore tasks) throws Exception {
    try (TaskQueues queues = TaskQueues.over(tasks)) {
      queues.stop(Duration.ZERO);
      Tasks<Mail> mail = queues.of(QUEUE, Mail.class);
      add(tasks, mail.inOrderOf("blocked"), "dead", "after the dead");
      ClaimedTask dead = claim(tasks);
      Settlement settlement = new Settlement.Dead(dead.lease(), true, REASON);
      tasks.poll(new Poll(QUEUE, List.of(settlement), List.of(), Duration.ofDays(1), 0, 0));
      add(tasks, mail, "running");
      claim(tasks);
      add(tasks, mail, "pending");
      add(tasks, mail.inOrderOf(StoredData.UNUSUAL), "first", "second");
      add(tasks, mail.after(StoredData.YEAR), "delayed");
      orders(store, queues).run("17", new Order("Åsa", 0));
    }
  }

  static void add(TaskStore tasks, Tasks<Mail> view, String... ids) throws Exception {
    for (String id : ids) {
      boolean added = tasks.transaction(connection -> view.in(connection).add(id, new Mail(id)));
      assertThat(added).isTrue();
    }
  }

  private static ClaimedTask claim(TaskStore tasks) {
    Poll poll = new Poll(QUEUE, List.of(), List.of(), Duration.ofDays(1), 1, 0);
    return tasks.poll(poll).claimed().getFirst();
  }

  /** Moves what is due in more than an hour to the year 2200, in the tables of MariaDB and H2. */
  public static void moveToTheFuture(Connection connection) throws SQLException {
    StoredData.moveToTheFuture(connection);
    try (Statement statement = connection.createStatement()) {
      for (String column : List.of("due_at", "wake_at", "since")) {
        statement.execute(
            "update synod_task set %1$s = %2$s where %1$s > added_at + 3600000000"
                .formatted(column, StoredData.FAR));
      }
    }
  }

  static Sagas<Order> orders(CoordinationStore store, TaskQueues queues) {
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .await(
                "paid",
                Payment.class,
                StoredData.YEAR,
                (order, payment) -> new Order(order.customer(), payment.cents()));
    SagaOptions options = SagaOptions.DEFAULT.onAnyStore();
    return new Sagas<>(Leases.over(store), options, queues, saga, List.of());
  }
}
