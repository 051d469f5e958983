package dev.synod.kafka;

import dev.synod.kafka.Member.Work;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepGuard;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.SplittableRandom;
import javax.sql.DataSource;

/** The crash test's saga, whose payment arrives at about the time at which the wait times out. */
final class OrderSaga {
  private static final int TIMEOUT_MILLIS = 500;

  record Order(String receipt) {}

  record Payment(String receipt) {}

  private OrderSaga() {}

  static Saga<Order> definition(DataSource database) {
    return Saga.of("order", Order.class)
        .step(
            "reserve",
            (order, key) -> {
              StepGuard.once(database::getConnection, key, effect(key.id(), "reserved"));
              return order;
            },
            (order, key) -> StepGuard.undo(database::getConnection, key, effect(key.id(), "freed")))
        .await(
            "paid",
            Payment.class,
            Duration.ofMillis(TIMEOUT_MILLIS),
            (order, payment) -> new Order(payment.receipt()))
        .pivot(
            "ship",
            (order, key) -> {
              StepGuard.once(
                  database::getConnection, key, effect(key.id(), "shipped " + order.receipt()));
              return order;
            })
        // Only a timeout then compensates, so the signal's result determines the outcome.
        .withForwardRecovery(1_000);
  }

  private static StepGuard.Effect effect(String id, String what) {
    return connection -> {
      Runnable end = MemberProgram.begin(Work.STEP);
      try {
        Books.query(connection, "insert into step (id, what) values (?, ?)", id, what);
        Books.linger(connection, 5);
      } finally {
        end.run();
      }
    };
  }

  /** Starts a saga in the producer's transaction, and schedules its payment. */
  static void start(Sagas<Order> sagas, Connection connection, String id, SplittableRandom random)
      throws SQLException {
    sagas.start(connection, id, new Order("unpaid"));
    Books.query(
        connection,
        "insert into saga (id, pay_at) values (?, clock_timestamp() + ? * interval '1 ms')",
        id,
        random.nextInt(3 * TIMEOUT_MILLIS));
  }

  /** Sends a payment that is due, and stores the answer in the same transaction. */
  static void pay(Sagas<Order> sagas, Connection connection) throws SQLException {
    for (String id :
        Books.query(
            connection,
            """
            select id from saga where answer is null and pay_at < clock_timestamp()
            order by pay_at limit 1 for update skip locked
            """)) {
      String answer = sagas.signal(connection, id, "paid", new Payment(id)).name();
      Books.query(connection, "update saga set answer = ? where id = ?", answer, id);
    }
  }
}
