package dev.synod.examples.orders;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * A failover demonstration. An instance is killed while it is charging some orders and others are
 * waiting for their payments. A second instance completes them all.
 */
public final class Survival {

  private static final int ORDERS = 12;
  private static final int PAID_BEFORE = 4;
  private static final Order HAT = new Order("hat", 1, "7 Hat Lane");
  private static final Duration MOMENT = Duration.ofMillis(20);

  private static final String CHARGED = "select cents / %d from account".formatted(HAT.cents());
  private static final String RESERVED = "select reserved from stock";

  private Survival() {}

  /** Runs the demonstration on a database in a temporary directory, and prints each step. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createTempDirectory("orders");
    System.exit(run(folder, System.out::println) ? 0 : 1);
  }

  /**
   * Runs the demonstration once.
   *
   * @param folder the directory for the database
   * @param told receives progress messages
   * @return whether stock and payments are consistent
   */
  static boolean run(Path folder, Consumer<String> told) throws Exception {
    try (SharedDatabase database = SharedDatabase.open(folder)) {
      told.accept("Starting an instance whose calls to the bank hang.");
      try (Instance first = Instance.start(database.url(), Duration.ofHours(1))) {
        order(first);
        await(database, RESERVED, ORDERS);
        pay(first, PAID_BEFORE);
        await(database, CHARGED, PAID_BEFORE);
      }
      told.accept(
          "Killed it with %d hats reserved and %d charged. Starting a second instance."
              .formatted(database.number(RESERVED), database.number(CHARGED)));
      try (Instance second = Instance.start(database.url(), Duration.ZERO)) {
        told.accept("Sending all orders again, and all payments.");
        order(second);
        pay(second, ORDERS);
        await(database, "select count(*) from orders where state <> 'open'", ORDERS);
        return balance(database, told);
      }
    }
  }

  private static void order(Instance instance) {
    for (int number = 1; number <= ORDERS; number++) {
      post(instance, "/orders", "order-" + number, HAT);
    }
  }

  private static void pay(Instance instance, int orders) {
    for (int number = 1; number <= orders; number++) {
      String id = "order-" + number;
      post(instance, "/orders/" + id + "/payment", id, new Checkout.Payment("card-" + number));
    }
  }

  private static void post(Instance instance, String path, String key, Record body) {
    RestClient.builder()
        .baseUrl("http://127.0.0.1:" + instance.awaitPort())
        .requestFactory(new SimpleClientHttpRequestFactory())
        .build()
        .post()
        .uri(path)
        .header("Idempotency-Key", key)
        .contentType(MediaType.APPLICATION_JSON)
        .body(body)
        .retrieve()
        .toBodilessEntity();
  }

  private static void await(SharedDatabase database, String query, int least) throws SQLException {
    while (database.number(query) < least) {
      LockSupport.parkNanos(MOMENT.toNanos());
    }
  }

  private static boolean balance(SharedDatabase database, Consumer<String> told)
      throws SQLException {
    long sent = database.number("select sent from stock");
    long reserved = database.number(RESERVED);
    long charged = database.number(CHARGED);
    boolean balanced = sent == ORDERS && reserved == 0 && charged == ORDERS;
    told.accept(
        "Ordered %d hats: %d shipped, %d reserved, %d charged. The books %s."
            .formatted(ORDERS, sent, reserved, charged, balanced ? "balance" : "do not balance"));
    return balanced;
  }
}
