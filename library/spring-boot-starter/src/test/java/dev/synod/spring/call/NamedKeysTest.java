package dev.synod.spring.call;

import static dev.synod.spring.call.PaymentProvider.Behavior.LOST_RESPONSE;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAUTHORIZED;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAVAILABLE;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNKNOWN_CUSTOMER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.ActionContext;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepAction;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.RunIdWarning;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.testing.Large;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys that a run gives out by name, and the lifetime that counts from their first use. */
@Timeout(120)
@Large
class NamedKeysTest {

  private static final Duration WEEKEND = Duration.ofDays(2);

  private final Shop shop =
      new Shop(Dialect.IETF_DRAFT, "bank.max-attempts=1", "bank.idempotency-key=false");
  private final AtomicBoolean isBroken = new AtomicBoolean(true);
  private Scope strict = StrictMode.enable();

  NamedKeysTest() throws IOException {}

  @AfterEach
  void close() {
    strict.close();
    shop.close();
  }

  private void leaveStrictMode() {
    strict.close();
    strict = Scope.NONE;
  }

  private void charge(UUID key) {
    shop.bank.post("/charges", key, "5").toBodilessEntity();
  }

  private void failIfBroken() {
    if (isBroken.get()) {
      throw new IllegalStateException("a bug");
    }
  }

  private Outcome<String> request(Callable<String> action) throws InterruptedException {
    var options = IdempotencyOptions.DEFAULT.withRecovery(Recovery.RUN_AGAIN);
    return new Idempotency(Leases.over(shop.store), options, FailureClassifier.cautious())
        .run(new IdempotencyScope("", "pay"), new IdempotencyKey("17"), "", action);
  }

  @Test
  void aKeyDoesNotDependOnTheThreadOrThePath() throws Exception {
    TaskOperator.Case task =
        shop.run((order, it) -> {
          for (String to : List.of("ann", "bob")) {
            String path = "/v" + it.attempt() + "/payouts";
            Shop.inOtherThread(() -> shop.bank.post(path, it.keyFor(to), to).toBodilessEntity());
          }
          if (it.attempt() == 1) {
            throw new IOException("a later statement fails");
          }
        });

    assertThat(task.state()).isEqualTo(TaskState.COMPLETED);
    assertThat(shop.provider.ledger()).containsExactly("/v1/payouts ann", "/v1/payouts bob");
  }

  @Test
  void aRequestOfAnotherThreadHasTheLifetimeOfItsRun() throws Exception {
    shop.provider.next(LOST_RESPONSE, UNAVAILABLE, UNAVAILABLE);
    shop.run((order, it) -> Shop.inOtherThread(() -> charge(it.keyFor("charge"))));
    shop.time.advance(WEEKEND);

    assertThat(shop.retryAsOperator().note()).startsWith("The idempotency key may have expired");
    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @Test
  void aRedirectIsNoResultOutsideStrictModeEither() throws Exception {
    leaveStrictMode();
    shop.provider.next(PaymentProvider.Behavior.MOVED);

    assertThat(shop.run((order, it) -> charge(it.keyFor("charge"))).attempts()).isEqualTo(2);
    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @Test
  void oneNameServesOneRequest() throws Exception {
    TaskOperator.Case task =
        shop.run((order, it) -> List.of("hat", "cap").forEach(item -> charge(it.keyFor("item"))));

    assertThat(task.note()).contains("its own name in keyFor");
    assertThat(shop.provider.sent("Idempotency-Key")).hasSize(1);
  }

  @Test
  void aReusedIdCollidesOnlyWithoutARunIdAndAStrictWorkerSaysSo() throws Exception {
    List<UUID> keys = new ArrayList<>();
    Tasks<Order> charges = shop.queue((order, task) -> keys.add(task.keyFor("charge")));
    try (var log = LibraryLog.of(RunIdWarning.class)) {
      for (int use = 0; use < 4; use++) {
        if (use >= 2) {
          assertThat(log.text().isEmpty()).isEqualTo(use == 2);
          leaveStrictMode();
        }
        shop.add(charges, "17", Shop.ORDER);
        strict.close();
        strict = StrictMode.enable();
        shop.time.runDue();
        assertThat(shop.table.cleanUp("charges", Duration.ZERO, 1)).isOne();
      }

      assertThat(keys.subList(0, 3)).doesNotHaveDuplicates();
      assertThat(keys.get(3)).isEqualTo(keys.get(2));
      assertThat(log.text()).containsOnlyOnce("A task in queue 'charges' was stored without");
    }
  }

  @Test
  void theKeyOfARequestDoesNotDependOnTheModeOfItsInstance() throws Exception {
    List<UUID> keys = new ArrayList<>();
    var releasing =
        new Idempotency(
            Leases.over(shop.store),
            IdempotencyOptions.DEFAULT,
            failure -> FailureClassifier.Meaning.RETRYABLE);
    for (int attempt = 0; attempt < 2; attempt++) {
      releasing.run(
          new IdempotencyScope("", "pay"),
          new IdempotencyKey("17"),
          "",
          () -> {
            keys.add(ActionContext.current().keyFor("charge"));
            throw new IOException("rolled back");
          });
      leaveStrictMode();
    }

    assertThat(keys).hasSize(2).containsOnly(keys.getFirst());
    assertThatIllegalStateException()
        .isThrownBy(ActionContext::current)
        .withMessageContaining("runs no @Idempotent method");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLifetimeOfAPausedTaskBeginsWithItsFirstRequest(boolean sendsFirst) throws Exception {
    shop.queues.operator().pause("charges", "ann");
    shop.provider.next(LOST_RESPONSE);
    TaskHandler<Order> handler =
        (order, task) -> {
          if (task.attempt() == 1 && !sendsFirst) {
            throw new IOException("not ready");
          }
          charge(task.keyFor("charge"));
        };
    shop.add(shop.queue(handler), "17", Shop.ORDER);
    shop.time.advance(WEEKEND);
    shop.queues.operator().resume("charges");

    assertThat(shop.afterAMinute().state()).isEqualTo(TaskState.COMPLETED);
    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "key", "whole key", "call"})
  void aLateRetryOfADeadLetterIsSentOnlyIfNoAttemptMayHaveSent(String used) throws Exception {
    TaskOperator.Case dead =
        shop.run((order, task) -> {
          switch (used) {
            case "key" -> task.keyFor("charge");
            case "whole key" -> task.uniqueKey();
            case "call" -> shop.bank.policies().to("outer").once(() -> true);
            default -> {}
          }
          failIfBroken();
          charge(task.keyFor("charge"));
        });
    assertThat(dead.note()).isEqualTo("java.lang.IllegalStateException: a bug");
    shop.time.advance(WEEKEND);
    isBroken.set(false);

    assertThat(shop.retryAsOperator().state())
        .isEqualTo(used.equals("nothing") ? TaskState.COMPLETED : TaskState.DEAD);
  }

  @Test
  void theRecordOfALateFirstRequestStillExpires() throws Exception {
    shop.run((order, task) -> {
      failIfBroken();
      charge(task.keyFor("charge"));
    });
    shop.time.advance(WEEKEND);
    isBroken.set(false);
    shop.provider.next(LOST_RESPONSE, UNAUTHORIZED, UNAUTHORIZED);
    assertThat(shop.retryAsOperator().note()).contains("does not show whether");
    shop.time.advance(WEEKEND);

    assertThat(shop.retryAsOperator().note()).startsWith("The idempotency key may have expired");
    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pivot", "step", "branch"})
  void theLifetimeOfAParkedStepBeginsWithItsFirstRequest(String kind) throws Exception {
    StepAction<Order> pay =
        (order, key) -> {
          failIfBroken();
          charge(key.keyFor("charge"));
          return order;
        };
    Saga<Order> empty = Saga.of("checkout", Order.class);
    Saga<Order> shipped = empty.pivot("ship", (order, key) -> order);
    Sagas<Order> sagas =
        shop.sagas(
            switch (kind) {
              case "pivot" -> empty.pivot("charge", pay);
              case "step" -> shipped.then("charge", pay);
              default -> shipped.parallel(both -> both.then("a", pay).then("b", pay));
            });
    assertThat(shop.run(sagas)).isInstanceOf(SagaOutcome.Parked.class);
    shop.time.advance(WEEKEND);
    isBroken.set(false);

    assertThat(shop.retryAsOperator(sagas)).isInstanceOf(SagaOutcome.Completed.class);
    assertThat(shop.provider.ledger()).hasSize(kind.equals("branch") ? 2 : 1);
  }

  @Test
  void aReleasedRequestStaysInDoubtOutsideStrictModeAndAnUnresolvedOneNamesItsKey()
      throws Exception {
    leaveStrictMode();
    var releasing =
        new Idempotency(
            Leases.over(shop.store),
            IdempotencyOptions.DEFAULT,
            failure ->
                isBroken.get()
                    ? FailureClassifier.Meaning.RETRYABLE
                    : FailureClassifier.Meaning.UNKNOWN);
    Callable<String> action =
        () -> {
          charge(ActionContext.current().keyFor("charge"));
          throw new IOException("a later statement fails");
        };
    releasing.run(new IdempotencyScope("", "pay"), new IdempotencyKey("17"), "", action);
    isBroken.set(false);
    shop.provider.next(UNAUTHORIZED);

    releasing.run(new IdempotencyScope("", "pay"), new IdempotencyKey("17"), "", action);

    assertThat(releasing.reconciliation().list("", 9).cases().getFirst().reason())
        .startsWith("idempotency keys " + shop.provider.sent("Idempotency-Key").getFirst())
        .contains("status 401 does not show");
  }

  @Test
  void aCompensationChecksTheLifetimeOfItsActionsKeyOutsideStrictMode() throws Exception {
    leaveStrictMode();
    BankClient bank = BankClient.of(shop.provider, "bank.key-lifetime=1d");
    StepAction<Order> pay =
        (order, key) -> {
          bank.post("/charges", key.keyFor("charge"), "5").toBodilessEntity();
          return order;
        };
    Sagas<Order> sagas =
        shop.sagas(
            Saga.of("checkout", Order.class)
                .step("charge", pay, pay::run)
                .sleep("wait", WEEKEND)
                .pivot(
                    "ship",
                    (order, key) -> {
                      throw new StepRefusedException("no address");
                    }));
    shop.start(sagas);
    shop.time.advance(WEEKEND.plusDays(1));

    assertThat(sagas.find("17")).asString().contains("may have expired");
    assertThat(shop.provider.ledger()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRequestGetsItsClientErrorOnlyIfEarlierAttemptsSentNothing(boolean tookKey)
      throws Exception {
    Callable<String> action =
        () -> {
          if (tookKey) {
            ActionContext.current().keyFor("charge");
          }
          failIfBroken();
          charge(ActionContext.current().keyFor("charge"));
          return "paid";
        };
    request(action);
    isBroken.set(false);
    shop.provider.next(UNKNOWN_CUSTOMER);

    assertThat(request(action).toString().contains("does not show whether")).isEqualTo(tookKey);
    assertThat(request(action)).asString().contains("does not show whether");
  }
}
