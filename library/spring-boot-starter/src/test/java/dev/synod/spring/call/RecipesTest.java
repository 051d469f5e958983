package dev.synod.spring.call;

import static dev.synod.spring.call.PaymentProvider.Behavior.DECLINED;
import static dev.synod.spring.call.PaymentProvider.Behavior.HEALTHY;
import static dev.synod.spring.call.PaymentProvider.Behavior.LOST_RESPONSE;
import static dev.synod.spring.call.PaymentProvider.Behavior.SLOW;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAUTHORIZED;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.ActionContext;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.CancelResult;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.SignalResult;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.call.PaymentProvider.Behavior;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** The recipes of the library guides, against a provider that fails as real ones do. */
@Timeout(120)
@ParameterizedClass
@EnumSource(Dialect.class)
@Large
@Essential
class RecipesTest {

  record Item(String id, long cents) {}

  record Checkout(String id, @Nullable String charge) {}

  record Round(String order, int number) {}

  private final Shop shop;
  private final TaskQueues queues;
  private final RestClient bank;
  private final List<String> released = new CopyOnWriteArrayList<>();

  private Scope strict = Scope.NONE;

  @BeforeEach
  void enableStrictMode() {
    strict = StrictMode.enable();
  }

  @AfterEach
  void disableStrictMode() {
    strict.close();
  }

  RecipesTest(Dialect dialect) throws IOException {
    shop = new Shop(dialect, "bank.max-attempts=2", "bank.idempotency-key=false");
    queues = shop.queues;
    var interceptors = new CallInterceptors(shop.bank.policies());
    bank = bank(shop.bank.plain().mutate(), interceptors, shop.provider.url());
  }

  RestClient bank(RestClient.Builder builder, CallInterceptors interceptors, String url) {
    return builder.baseUrl(url).requestInterceptor(interceptors.to("bank")).build();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  Order charge(Order order, StepKey key) throws StepRefusedException {
    try {
      bank.post()
          .uri("/charges")
          .header("Idempotency-Key", key.keyFor("charge").toString())
          .body(order)
          .retrieve()
          .toBodilessEntity();
      return order;
    } catch (HttpClientErrorException error) {
      if (error.getStatusCode().value() == 402) {
        throw key.declined("charge", "the card was declined");
      }
      throw error;
    }
  }

  private Saga<Order> reserving() {
    return Saga.of("checkout", Order.class)
        .step("stock", (order, key) -> order, (order, key) -> released.add(order.id()));
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "HEALTHY",
        "DECLINED",
        "LOST_RESPONSE",
        "SLOW",
        "RATE_LIMITED",
        "DUPLICATED",
        "MOVED"
      })
  void aChargeIsThePivot(Behavior behavior) throws Exception {
    shop.provider.next(behavior);

    SagaOutcome<Order> outcome = shop.run(shop.sagas(reserving().pivot("charge", this::charge)));

    boolean paid = behavior != DECLINED;
    assertThat(outcome)
        .isInstanceOf(paid ? SagaOutcome.Completed.class : SagaOutcome.Compensated.class);
    assertThat(shop.provider.ledger()).hasSize(paid ? 1 : 0);
    assertThat(released).hasSize(paid ? 0 : 1);
  }

  Checkout pay(Checkout checkout, StepKey key) {
    return new Checkout(checkout.id(), post("/charges", key.keyFor("charge"), checkout.id()));
  }

  void refund(Checkout checkout, StepKey key) {
    String charge;
    try {
      charge = checkout.charge() != null ? checkout.charge() : pay(checkout, key).charge();
    } catch (HttpClientErrorException error) {
      if (error.getStatusCode().value() == 402) {
        return; // The card was declined, so there is nothing to refund.
      }
      throw error;
    }
    post("/refunds", key.compensationKeyFor("refund"), charge);
  }

  String post(String path, UUID key, Object body) {
    return bank.post()
        .uri(path)
        .header("Idempotency-Key", key.toString())
        .body(body)
        .retrieve()
        .body(String.class);
  }

  /** Starts a saga that charges, waits for two days, and is then rejected. */
  private Sagas<Checkout> startRejected(Saga<Checkout> charging) throws Exception {
    Sagas<Checkout> checkouts =
        shop.sagas(
            charging
                .sleep("wait", Duration.ofDays(2))
                .pivot(
                    "ship",
                    (checkout, key) -> {
                      throw new StepRefusedException("no address");
                    }));
    try (Connection connection = shop.database.getConnection()) {
      checkouts.start(connection, "17", new Checkout("17", null));
    }
    shop.time.advance(Duration.ofDays(6));
    return checkouts;
  }

  @ParameterizedTest
  @EnumSource(names = {"HEALTHY", "DECLINED", "LOST_RESPONSE", "SLOW", "UNAVAILABLE", "DUPLICATED"})
  void aCompensationRefundsExactlyWhatWasCharged(Behavior behavior) throws Exception {
    shop.provider.next(behavior, UNAUTHORIZED, UNAUTHORIZED, HEALTHY, LOST_RESPONSE);

    Sagas<Checkout> checkouts =
        startRejected(
            Saga.of("checkout", Checkout.class)
                .sleep("delay", Duration.ofDays(2))
                .step("charge", this::pay, this::refund));

    assertThat(checkouts.find("17")).containsInstanceOf(SagaOutcome.Compensated.class);
    assertThat(shop.provider.ledger())
        .isEqualTo(behavior == DECLINED ? List.of() : List.of("/charges 17", "/refunds id of 17"));
  }

  @Test
  void aCompensationDoesNotRepeatAChargeWhoseKeyHasExpired() throws Exception {
    Sagas<Checkout> checkouts =
        startRejected(
            Saga.of("checkout", Checkout.class)
                .step(
                    "charge",
                    (checkout, key) -> new Checkout(pay(checkout, key).id(), null),
                    this::refund));

    assertThat(checkouts.find("17").orElseThrow())
        .isInstanceOf(SagaOutcome.Parked.class)
        .asString()
        .contains("may have expired", "as new.", "needs compensationKeyFor.");
    assertThat(shop.provider.ledger()).containsExactly("/charges 17");

    SagaOperator operator = SagaOperator.over(shop.store).withQueues(queues);
    operator.retry(operator.find("saga/checkout/17").orElseThrow(), "ann");
    assertThat(checkouts.await("17", Duration.ofMinutes(1)))
        .containsInstanceOf(SagaOutcome.Compensated.class);
  }

  void refund(List<Item> items, Task task) {
    for (Item item : items) {
      bank.post()
          .uri("/refunds")
          .header("Idempotency-Key", task.keyFor("refund " + item.id()).toString())
          .body(item.cents())
          .retrieve()
          .toBodilessEntity();
    }
  }

  @Test
  void equalRequestsHaveNames() throws Exception {
    shop.provider.next(HEALTHY, SLOW);

    TaskOperator.Case task =
        shop.run((order, attempt) -> {
          List<Item> items = List.of(new Item("hat", 500), new Item("cap", 500));
          refund(attempt.attempt() == 1 ? items : items.reversed(), attempt);
        });

    assertThat(task.state()).isEqualTo(TaskState.COMPLETED);
    assertThat(shop.provider.ledger()).containsExactly("/refunds 500", "/refunds 500");
  }

  private static void chargeWithOtherHeader(
      CallPolicies policies, RestClient plain, Order order, Task task) {
    policies
        .to("bank")
        .keyed(
            new IdempotencyKey(task.keyFor("charge").toString()),
            key ->
                plain
                    .post()
                    .uri("/charges")
                    .header("PayPal-Request-Id", key.value())
                    .body(order)
                    .retrieve()
                    .toBodilessEntity());
  }

  @Test
  void anotherHeaderHasTheSameKeyInEveryAttempt() throws Exception {
    shop.provider.next(UNAVAILABLE, UNAVAILABLE, UNAUTHORIZED);

    TaskOperator.Case task =
        shop.run((order, it) ->
            chargeWithOtherHeader(shop.bank.policies(), shop.bank.plain(), order, it));

    assertThat(task.state()).isEqualTo(TaskState.COMPLETED);
    List<String> keys = shop.provider.sent("PayPal-Request-Id");
    assertThat(keys).hasSize(4).containsOnly(UUID.fromString(keys.getFirst()).toString());
  }

  @Test
  void theTasksOfEachTenantReachASharedReceiverOnce() throws Exception {
    shop.provider.next(LOST_RESPONSE, UNAVAILABLE, HEALTHY, SLOW);
    try (var other = new Shop(Dialect.IETF_DRAFT)) {
      for (Shop tenant : List.of(shop, other)) {
        Tasks<Order> webhooks =
            tenant.queue((order, task) -> post("/webhook", task.keyFor("webhook"), order));
        tenant.add(webhooks.inOrderOf("customer"), "17", Shop.ORDER);

        assertThat(tenant.afterAMinute().state()).isEqualTo(TaskState.COMPLETED);
      }
    }
    assertThat(shop.provider.ledger()).hasSize(2);
  }

  Tasks<Round> reminders() {
    Tasks<Round> rounds = queues.of("reminders", Round.class);
    return rounds.handleInTransaction((round, task, connection) -> {
      if (remindIfUnpaid(round.order(), task)) {
        Round next = new Round(round.order(), round.number() + 1);
        String id = next.order() + "/" + next.number();
        rounds.in(connection).after(Duration.ofDays(3)).add(id, next);
      }
    });
  }

  private boolean remindIfUnpaid(String order, Task task) {
    post("/reminders", task.keyFor("reminder"), order);
    return shop.provider.ledger().size() < 6;
  }

  @Test
  void eachRoundOfAFixedDelayHasItsOwnKeyAndAttempts() throws Exception {
    for (int round = 0; round < 6; round++) {
      shop.provider.next(LOST_RESPONSE, UNAVAILABLE, HEALTHY);
    }
    shop.add(reminders(), "17/1", new Round("17", 1));

    assertThat(shop.time.advance(Duration.ofDays(30)))
        .hasSize(2 * 6)
        .allMatch(attempt -> attempt.number() <= 2);
    assertThat(shop.provider.ledger()).hasSize(6);
  }

  Tasks<Order> timeLimits(Sagas<Order> checkouts) {
    return queues.of("checkout-limit", Order.class, (order, task) -> checkouts.cancel(order.id()));
  }

  @ParameterizedTest
  @CsvSource({"queued, 0, 0", "waiting, 1, 0", "slow, 0, 1", "charged, 0, 1"})
  void aTimeLimitCancelsASagaOnlyBeforeItsPivot(String state, int releases, int charges)
      throws Exception {
    Duration wait = Duration.ofHours(state.equals("waiting") ? 2 : 0);
    Sagas<Order> checkouts =
        shop.sagas(reserving().sleep("wait", wait.plusMillis(1)).pivot("charge", this::charge));
    if (state.equals("queued")) {
      queues.operator().pause("saga/checkout", "stands for a backlog");
    }
    shop.provider.next(state.equals("slow") ? SLOW : HEALTHY);
    shop.start(checkouts);
    shop.add(timeLimits(checkouts).after(Duration.ofHours(1)), "17", Shop.ORDER);

    shop.time.advance(Duration.ofMinutes(61));
    queues.operator().resume("saga/checkout");
    shop.time.advance(Duration.ofHours(2));

    assertThat(queues.operator().find("checkout-limit", "17").orElseThrow().state())
        .isEqualTo(TaskState.COMPLETED);
    assertThat(checkouts.find("17"))
        .containsInstanceOf(
            charges == 0 ? SagaOutcome.Compensated.class : SagaOutcome.Completed.class);
    assertThat(released).hasSize(releases);
    assertThat(shop.provider.ledger()).hasSize(charges);
    assertThat(checkouts.cancel("17"))
        .isEqualTo(charges == 0 ? CancelResult.ALREADY_CANCELED : CancelResult.TOO_LATE);
    assertThat(checkouts.cancel("18")).isEqualTo(CancelResult.NOT_FOUND);
  }

  @Test
  void aSagaWhoseChargeIsInDoubtCannotBeCanceled() throws Exception {
    shop.provider.next(LOST_RESPONSE);
    shop.provider.next(Collections.nCopies(9, UNAUTHORIZED).toArray(Behavior[]::new));
    Sagas<Order> checkouts = shop.sagas(reserving().pivot("charge", this::charge));
    assertThat(shop.run(checkouts)).isInstanceOf(SagaOutcome.Parked.class);

    assertThat(checkouts.cancel("17")).isEqualTo(CancelResult.TOO_LATE);
    assertThat(shop.retryAsOperator(checkouts)).isInstanceOf(SagaOutcome.Completed.class);
    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @Test
  void aLateSignalIsRefundedOnce() throws Exception {
    Sagas<Order> checkouts =
        shop.sagas(
            reserving().await("paid", Item.class, Duration.ofHours(1), (order, item) -> order));
    Tasks<Order> refunds = shop.queue((order, task) -> refund(List.of(new Item("hat", 500)), task));
    shop.provider.next(SLOW);
    shop.start(checkouts);
    shop.time.runDue();
    assertThat(checkouts.cancel("17")).isEqualTo(CancelResult.CANCELED);

    for (int delivery = 0; delivery < 2; delivery++) {
      try (Connection connection = shop.database.getConnection()) {
        assertThat(checkouts.signal(connection, "17", "paid", new Item("hat", 500)))
            .isEqualTo(SignalResult.TOO_LATE);
        refunds.in(connection).add("17", Shop.ORDER);
      }
      assertThat(shop.afterAMinute().state()).isEqualTo(TaskState.COMPLETED);
    }
    assertThat(shop.provider.ledger()).containsExactly("/refunds 500");
  }

  @Test
  void aRescheduledTaskRunsOnceAndItsCanceledIdIsRejected() throws Exception {
    Tasks<Order> reminders = shop.queue((order, task) -> remindIfUnpaid(order.id(), task));
    shop.provider.next(LOST_RESPONSE);
    try (Connection connection = shop.database.getConnection()) {
      Tasks<Order> later = reminders.in(connection).after(Duration.ofHours(1));
      later.add("17-v1", Shop.ORDER);
      later.cancel("17-v1");
      assertThatThrownBy(() -> later.add("17-v1", Shop.ORDER)).hasMessageContaining("use a new ID");
      later.add("17-v2", Shop.ORDER);
    }

    shop.time.advance(Duration.ofHours(2));

    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @Test
  void anUnresolvedRequestIsReconciledWithTheProvider() throws Exception {
    var idempotency = shop.idempotency();
    Callable<Outcome<String>> request =
        () ->
            idempotency.run(
                new IdempotencyScope("", "pay"),
                new IdempotencyKey("17"),
                "",
                () -> post("/charges", ActionContext.current().keyFor("charge"), Shop.ORDER));
    shop.provider.next(SLOW);
    assertThat(List.of(request.call(), request.call()))
        .hasOnlyElementsOfType(Outcome.Unresolved.class);

    assertThat(shop.provider.ledger()).hasSize(1);
    var open = idempotency.reconciliation().list("", 9).cases().getFirst();
    idempotency.reconciliation().completed(open, "paid", ResultCodec.text());

    assertThat(request.call()).isEqualTo(new Outcome.Completed<>("paid", true));
    assertThat(shop.provider.ledger()).hasSize(1);
  }
}
