package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.examples.orders.DeliveryNotes.Note;
import dev.synod.examples.orders.DeliveryNotes.Notes;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.Tasks;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.client.RestClient;

@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Large
@Essential
class OrderServiceTest {

  private static ConfigurableApplicationContext application;

  @BeforeAll
  static void start() {
    application =
        new SpringApplication(OrderService.class)
            .run(
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--spring.datasource.url=jdbc:h2:mem:orders");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static int post(String path, String key, Record body) {
    String port = application.getEnvironment().getProperty("local.server.port");
    return RestClient.builder()
        .requestFactory(new SimpleClientHttpRequestFactory())
        .build()
        .post()
        .uri("http://127.0.0.1:" + port + path)
        .header("Idempotency-Key", key)
        .contentType(MediaType.APPLICATION_JSON)
        .body(body)
        .exchangeForRequiredValue((request, response) -> response.getStatusCode().value());
  }

  private static int pay(String id) {
    return post("/orders/" + id + "/payment", id, new Checkout.Payment("card-" + id));
  }

  private static void place(String id, int number, String street) {
    assertThat(post("/orders", id, new Order("hat", number, street))).isEqualTo(202);
  }

  /** Waits for the checkout, and returns the order's state and the reason for a cancellation. */
  private static String result(String id) throws InterruptedException {
    Sagas<?> checkouts = application.getBean(Sagas.class);
    SagaOutcome<?> outcome;
    do {
      outcome = checkouts.await(id, Duration.ofSeconds(1)).orElseThrow();
    } while (outcome instanceof SagaOutcome.UnderWay);
    String state =
        application
            .getBean(JdbcClient.class)
            .sql("select state from orders where id = ?")
            .param(id)
            .query(String.class)
            .single();
    return outcome instanceof SagaOutcome.Compensated<?> undone
        ? state + ": " + undone.reason()
        : state;
  }

  private static String order(String id, int number, String street) throws InterruptedException {
    place(id, number, street);
    assertThat(pay(id)).isEqualTo(204);
    return result(id);
  }

  private static List<Long> books() {
    JdbcClient database = application.getBean(JdbcClient.class);
    return database
        .sql("select free, reserved, sent, cents from stock, account")
        .query(
            (row, index) -> List.of(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)))
        .single();
  }

  @Test
  void aRepeatedOrderAndPaymentShipOnceAndSendOneMail() throws Exception {
    Tasks<?> mails = application.getBean(Tasks.class);
    List<Long> before = books();
    place("1", 2, "7 Hat Lane");
    assertThat(mails.find("shipped-1")).isEmpty();

    assertThat(order("1", 2, "7 Hat Lane")).isEqualTo("shipped");
    assertThat(pay("1")).isEqualTo(204);

    assertThat(books())
        .containsExactly(
            before.get(0) - 2, before.get(1), before.get(2) + 2, before.get(3) + 4_000);
    while (mails.find("shipped-1").orElseThrow().state() != TaskState.COMPLETED) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  @Test
  void aCanceledOrderLeavesTheBooksAsTheyWere() throws Exception {
    List<Long> before = books();

    assertThat(order("2", 2, "")).isEqualTo("canceled: label: the delivery address is missing");
    place("3", 1_000_000, "7 Hat Lane");
    assertThat(result("3")).isEqualTo("canceled: stock: out of stock");

    assertThat(books()).isEqualTo(before);
    assertThat(pay("unknown")).isEqualTo(404);
  }

  @Test
  void whatTwoDevicesWroteIsKeptUntilSomebodyHasSeenBoth() throws Exception {
    order("4", 1, "7 Hat Lane");
    DeliveryNotes notes = application.getBean(DeliveryNotes.class);
    notes.write("4", new Note("ring twice", ""));
    notes.write("4", new Note("give it to the neighbour", ""));
    Notes both = notes.read("4");
    assertThat(both.texts()).containsExactlyInAnyOrder("ring twice", "give it to the neighbour");

    notes.write("4", new Note("ring twice, then the neighbour", both.version()));
    assertThat(notes.read("4").texts()).containsExactly("ring twice, then the neighbour");
  }

  @Test
  void theShelfIsFilledOnceHoweverManyAsk() throws Exception {
    order("5", 3, "7 Hat Lane");
    Stock stock = application.getBean(Stock.class);
    try (ExecutorService clerks = Executors.newFixedThreadPool(4)) {
      Callable<Integer> refill = () -> stock.refill("hat");
      int sent = 0;
      for (Future<Integer> answer : clerks.invokeAll(List.of(refill, refill, refill, refill))) {
        sent += answer.get();
      }
      assertThat(sent).isPositive();
    }
    assertThat(books().getFirst()).isEqualTo(1_000);
  }

  @Test
  void customersSeeTheirOrdersWhileTheCarrierIsAway() throws Exception {
    order("6", 1, "7 Hat Lane");
    ResponseEntity<Orders.Status> status = application.getBean(Orders.class).status("6");
    Orders.Status found = Objects.requireNonNull(status.getBody());
    assertThat(found.state()).isEqualTo("shipped");
    assertThat(found.days()).isPositive();
  }
}
