package dev.synod.spring.call;

import static dev.synod.spring.call.PaymentProvider.Behavior.HEALTHY;
import static dev.synod.spring.call.PaymentProvider.Behavior.LOST_RESPONSE;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.HttpCalls;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.CancelResult;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepAction;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;

/** The keys of strict mode derive from the identity of a run, and not from a request's body. */
@Timeout(120)
class StrictKeysTest {

  private static final IdempotencyScope SCOPE = new IdempotencyScope("", "pay");
  private static final IdempotencyKey KEY = new IdempotencyKey("17");

  private Scope strict = Scope.NONE;

  @BeforeEach
  void enableStrictMode() {
    strict = StrictMode.enable();
  }

  @AfterEach
  void disableStrictMode() {
    strict.close();
  }

  private static Idempotency runningAgain(CoordinationStore store) {
    IdempotencyOptions options = IdempotencyOptions.DEFAULT.withRecovery(Recovery.RUN_AGAIN);
    return new Idempotency(Leases.over(store), options, FailureClassifier.cautious());
  }

  private static Outcome<String> request(Idempotency idempotency, Runnable action)
      throws InterruptedException {
    return idempotency.run(
        SCOPE,
        KEY,
        "",
        () -> {
          action.run();
          return "paid";
        });
  }

  @ParameterizedTest
  @EnumSource(Dialect.class)
  @Large
  void aRetryWithAGeneratedIdChargesNothingMoreAndEndsUnknown(Dialect dialect) throws Exception {
    try (var shop = new Shop(dialect, "bank.max-attempts=1")) {
      shop.provider.next(LOST_RESPONSE);

      TaskOperator.Case task = shop.run((order, it) -> shop.bank.charge("payment " + it.attempt()));

      assertThat(shop.provider.ledger()).containsExactly("/charges payment 1");
      assertThat(task.state()).isEqualTo(TaskState.DEAD);
      assertThat(task.note()).contains("does not show whether an earlier request");
    }
  }

  @Test
  @Large
  void aSecondRequestStaysUnsentUntilTheCodeNamesIt() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      List<String> paid = new CopyOnWriteArrayList<>();
      AtomicReference<String> version = new AtomicReference<>("unnamed");
      TaskOperator.Case task =
          shop.run((order, attempt) -> {
            for (String item : List.of("hat", "cap")) {
              if (!paid.contains(item)) {
                switch (version.get()) {
                  case "unnamed" -> shop.bank.charge("5");
                  case "named" -> shop.bank.charge(item, "5");
                  default -> throw new TaskRejectedException("another failure replaces the note");
                }
                paid.add(item);
              }
            }
          });
      assertThat(task.attempts()).isOne();
      assertThat(task.note()).contains("Synod-Request-Name", "POST /charges, without a name");

      for (String next : List.of("unnamed", "broken", "unnamed")) {
        version.set(next);
        assertThat(shop.retryAsOperator().state()).isEqualTo(TaskState.DEAD);
      }
      assertThat(shop.provider.sent("Idempotency-Key")).hasSize(1);

      version.set("named");
      assertThat(shop.retryAsOperator().state()).isEqualTo(TaskState.COMPLETED);
      assertThat(shop.provider.ledger()).hasSize(2);
      assertThat(shop.provider.sent(CallInterceptors.REQUEST_NAME)).containsOnly("");
    }
  }

  private static void chargeTwiceAndCatch(Shop shop, List<String> paid) {
    for (String item : List.of("hat", "cap")) {
      try {
        if (!paid.contains(item)) {
          shop.bank.charge("5");
          paid.add(item);
        }
      } catch (RuntimeException ignored) {
        // The application continues with the next item.
      }
    }
  }

  @Test
  void aHandlerThatCatchesTheErrorStillFails() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      assertThat(shop.run((order, task) -> chargeTwiceAndCatch(shop, new ArrayList<>())).state())
          .isEqualTo(TaskState.DEAD);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"step", "branch", "pivot"})
  @Large
  void aSagaIsParkedAndARetryDoesNotReuseTheKey(String kind) throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      List<String> paid = new CopyOnWriteArrayList<>();
      StepAction<Order> charge =
          (order, key) -> {
            chargeTwiceAndCatch(shop, paid);
            return order;
          };
      Saga<Order> empty = Saga.of("checkout", Order.class);
      Sagas<Order> sagas =
          shop.sagas(
              switch (kind) {
                case "step" -> empty.step("charge", charge, (order, key) -> {});
                case "pivot" -> empty.pivot("charge", charge);
                default ->
                    empty.parallel(both ->
                        both.step("mail", (order, key) -> order, (order, key) -> {})
                            .step("charge", charge, (order, key) -> {}));
              });

      assertThat(shop.run(sagas))
          .isInstanceOfSatisfying(
              SagaOutcome.Parked.class,
              parked -> assertThat(parked.reason()).contains("POST /charges, without a name"));
      assertThat(shop.retryAsOperator(sagas)).isInstanceOf(SagaOutcome.Parked.class);
      assertThat(shop.provider.sent("Idempotency-Key")).hasSize(1);
    }
  }

  @Test
  void aRequestThatRunsAgainWaitsForAnOperatorInstead() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      List<String> paid = new CopyOnWriteArrayList<>();
      for (int retry = 0; retry < 2; retry++) {
        assertThat(request(runningAgain(shop.store), () -> chargeTwiceAndCatch(shop, paid)))
            .isInstanceOf(Outcome.Unresolved.class);
      }

      assertThat(paid).containsExactly("hat");
      assertThat(runningAgain(shop.store).reconciliation().list("", 9).cases()).hasSize(1);
    }
  }

  @Test
  void theApplicationMayRepeatANamedRequestOnlyUnchangedAndAfterAFailure() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT, "bank.max-attempts=1")) {
      shop.provider.next(LOST_RESPONSE);
      TaskOperator.Case task =
          shop.run((order, attempt) -> {
            assertThatThrownBy(() -> shop.bank.charge("hat", "5"))
                .isInstanceOf(CallFailedException.class);
            shop.bank.charge("hat", "5");
            shop.bank.charge("hat", "5");
          });

      assertThat(shop.provider.sent("Idempotency-Key")).hasSize(2);
      assertThat(task.note()).endsWith("named 'hat'");
      assertThatThrownBy(() -> shop.bank.charge("hat", "5")).hasMessageContaining("runs no task");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Large
  void theKeyOfAWholeTaskServesOneRequest(boolean intercepted) throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      List<String> paid = new CopyOnWriteArrayList<>();
      TaskOperator.Case task =
          shop.run((order, attempt) -> {
            while (paid.size() < 2) {
              if (intercepted) {
                shop.bank
                    .intercepted()
                    .post()
                    .uri("/charges")
                    .header("Idempotency-Key", attempt.uniqueKey())
                    .retrieve()
                    .toBodilessEntity();
              } else {
                shop.bank.chargeWithKey(attempt.uniqueKey(), "5");
              }
              paid.add("item");
            }
          });

      assertThat(task.note()).contains("its own name in keyFor");
      assertThat(shop.retryAsOperator().state()).isEqualTo(TaskState.DEAD);
      assertThat(shop.provider.sent("Idempotency-Key")).hasSize(1);
    }
  }

  @Test
  void aSuffixSendsTheSecondRequestOfADeadLetter() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      List<String> paid = new CopyOnWriteArrayList<>();
      AtomicBoolean isCorrected = new AtomicBoolean();
      shop.run((order, attempt) -> {
        while (paid.size() < 2) {
          shop.bank.chargeWithKey(
              attempt.uniqueKey() + (isCorrected.get() ? paid.size() : ""), "5");
          paid.add("item");
        }
      });
      isCorrected.set(true);

      assertThat(shop.retryAsOperator().state()).isEqualTo(TaskState.COMPLETED);
      assertThat(shop.provider.ledger()).hasSize(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theExceptionOfAnSdkEndsTheDoubtOnlyWithItsStatus(boolean passesStatus) {
    Calls bank = Calls.to("bank").waitDuration(Duration.ZERO).build();
    AtomicBoolean isFirst = new AtomicBoolean(true);

    assertThatThrownBy(() ->
            bank.keyed(
                KEY,
                key -> {
                  if (isFirst.getAndSet(false)) {
                    throw new IOException("the response was lost");
                  }
                  if (passesStatus) {
                    HttpCalls.requireAvailable(402, header -> Optional.empty());
                  }
                  throw new IllegalStateException("declined");
                }))
        .hasMessageContaining(passesStatus ? "declined" : "HttpCalls.requireAvailable");
  }

  @Test
  void aRequestThatHasReleasedItsKeyStaysInDoubtOnAnotherInstance() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      var releasing =
          new Idempotency(
              Leases.over(shop.store),
              IdempotencyOptions.DEFAULT,
              failure ->
                  failure instanceof CallFailedException
                      ? FailureClassifier.Meaning.RETRYABLE
                      : FailureClassifier.Meaning.DEFINITE);
      BankClient other = BankClient.of(shop.provider, "bank.max-attempts=1");
      shop.provider.next(LOST_RESPONSE, PaymentProvider.Behavior.UNAUTHORIZED);

      assertThat(request(releasing, () -> shop.bank.charge("5"))).isInstanceOf(Outcome.Retry.class);
      assertThat(request(releasing, () -> other.charge("5"))).isInstanceOf(Outcome.Retry.class);
      assertThat(request(releasing, () -> other.charge("5"))).isInstanceOf(Outcome.Completed.class);
      assertThat(shop.provider.ledger()).hasSize(1);
    }
  }

  @Test
  void aRequestThatWasReleasedBeforeAnyCallGetsItsClientError() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      var releasing =
          new Idempotency(
              Leases.over(shop.store),
              IdempotencyOptions.DEFAULT,
              failure -> FailureClassifier.Meaning.RETRYABLE);
      request(
          releasing,
          () -> {
            throw new IllegalStateException("not ready");
          });
      shop.provider.next(PaymentProvider.Behavior.UNKNOWN_CUSTOMER);

      assertThat(request(releasing, () -> shop.bank.charge("5")))
          .asString()
          .contains("404")
          .doesNotContain("does not show");
    }
  }

  @Test
  void anUnresolvedRequestKeepsItsKeyWhenItsRecoveryChanges() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      shop.provider.next(LOST_RESPONSE);

      assertThat(request(shop.idempotency(), () -> shop.bank.charge("5")))
          .isInstanceOf(Outcome.Unresolved.class);
      assertThat(request(runningAgain(shop.store), () -> shop.bank.charge("5")))
          .isInstanceOf(Outcome.Completed.class);
      assertThat(shop.provider.ledger()).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "500; 429; 500, status 500",
    "500; 200, returned",
    "401 504; 409; 409, does not show whether",
    "504 409; 409; 409, does not show whether",
    "401 lost; 409; 409, does not show whether",
    "lost; sdk; sdk, does not show whether",
    "500 sdk; 409; 409, does not show whether",
    "lost; 429 sdk; 504 sdk, does not show whether",
    "429 !, declined",
    "200 refused; 401 !; 401 !, does not show whether",
    "200 429; 401 !; 401 !, does not show whether",
    "200 401 !; 401 !; 401 !, does not show whether",
    "200 429 !; 401 !; 401 !, does not show whether",
    "nested200 401 !; 401 !; 401 !, does not show whether",
    "401 sdk; 409 !; 409 !, does not show whether",
    "401 401 !, declined",
    "200 200 !, declined",
    "other200 401 !, declined",
    "200 404 refused; 401 !; 401 !, does not show whether",
    "busy 409 !; 409 !; 409 !, does not show whether",
    "nested200 database; nested401 !; nested401 !, does not show whether",
    "nested200 refused; nested401 !; nested401 !, does not show whether",
    "nested503 401 !; 401 !; 401 !, does not show whether",
    "nested429 429; 401 !, declined",
    "other200 429; 401 !, declined",
    "database; 409 !; 409 !, does not show whether",
    "429 sdk; 409 !; 409 !, does not show whether",
    "lost; 409 !; 409 !, does not show whether",
    "lost; 409 paid; 409 paid, status 409",
    "refused; 404 !, declined",
    "401 refused; 404 !, declined",
    "503; 200 !, declined",
    "nested200 thrown401 !; thrown401 !; thrown401 !, does not show whether",
    "200 400 !; 400 !; 400 !, does not show whether",
    "401 404 !, declined"
  })
  void onlyAResultEndsAWrappedCall(String attempts, String outcome) {
    assertThat(ScriptedAttempts.outcomeOf(attempts)).contains(outcome);
  }

  @ParameterizedTest
  @ValueSource(ints = {409, 429, 503})
  void aReturnedResponseIsNotRetriedBeforeItsRetryAfter(int status) throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      Calls bank = shop.bank.policies().to("outer");
      List<String> sent = new ArrayList<>();

      assertThatThrownBy(() ->
              bank.keyed(
                  KEY,
                  key -> {
                    sent.add(key.value());
                    return ResponseEntity.status(status).header("Retry-After", "86400").build();
                  }))
          .hasMessageContaining("status " + status);
      assertThat(sent).hasSize(1);
    }
  }

  @Test
  void aWrappedCallGetsTheDeclineThatAnInterceptorHasJudged() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      Calls outer = shop.bank.policies().to("outer");
      AtomicBoolean isFirst = new AtomicBoolean(true);

      assertThatThrownBy(() ->
              outer.keyed(
                  KEY,
                  key -> {
                    if (isFirst.getAndSet(false)) {
                      throw new SocketException("reset");
                    }
                    shop.bank.charge("5");
                    throw new IllegalStateException("declined");
                  }))
          .hasMessage("declined");
    }
  }

  @ParameterizedTest
  @CsvSource({"payout, continue at that step", "transfer, add steps in another"})
  void aMigrationCannotContinueBeforeAStepThatMayHaveRun(String name, String remedy)
      throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      StepAction<Order> pay =
          (order, key) -> {
            shop.bank.charge("5");
            return order;
          };
      shop.provider.next(LOST_RESPONSE, UNAVAILABLE, UNAVAILABLE, UNAVAILABLE, UNAVAILABLE);
      Saga<Order> start = Saga.of("checkout", Order.class).pivot("ship", (order, key) -> order);
      shop.run(shop.sagas(start.then("payout", pay)));
      SagaOperator operator = SagaOperator.over(shop.store);
      operator.retry(operator.find("saga/checkout/17").orElseThrow(), "ann");
      Function<String, Sagas<Order>> continuingAt =
          step ->
              new Sagas<>(
                  Leases.over(shop.store),
                  SagaOptions.DEFAULT.onAnyStore(),
                  start
                      .then("verify", (order, key) -> order)
                      .then(name, pay)
                      .replacing(
                          "ship!,payout+", Order.class, at -> new Saga.Position<>(step, at.data())),
                  List.of());

      assertThatThrownBy(() -> continuingAt.apply("verify").await("17", Duration.ofMinutes(1)))
          .hasStackTraceContaining(remedy);
      assertThat(continuingAt.apply(name).await("17", Duration.ofMinutes(1)))
          .containsInstanceOf(SagaOutcome.Completed.class);
      assertThat(shop.provider.ledger()).hasSize(1);
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theLogSaysOnceWhatIsNotChecked(CapturedOutput log) throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.idempotency-key=false");
        var calls = LibraryLog.of(Calls.class)) {
      shop.run((order, attempt) -> {
        for (String item : List.of("hat", "scarf")) {
          shop.bank.charge("5");
          shop.bank.charge(item, "5");
        }
      });

      assertThat(calls.text()).containsOnlyOnce("honors each idempotency key for 24h");
      assertThat(log.getAll()).containsOnlyOnce("A POST request to 'bank' has no Idempotency-Key");
    }
  }

  @Test
  void aTaskCanPollOnePath() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      shop.run((order, task) -> {
        for (int poll = 0; poll < 2; poll++) {
          shop.bank.intercepted().get().uri("/charges/1").retrieve().toBodilessEntity();
        }
      });

      assertThat(shop.provider.sent("Idempotency-Key")).hasSize(2).doesNotHaveDuplicates();
    }
  }

  @Test
  @Large
  void runsWithEqualNamesInTwoDatabasesHaveDifferentKeys() throws Exception {
    try (var north = new Shop(Dialect.IETF_DRAFT);
        var south = new Shop(Dialect.IETF_DRAFT)) {
      BankClient bank = north.bank;
      for (Shop tenant : List.of(north, south)) {
        tenant.run((order, task) -> {
          bank.charge("derived in a task");
          bank.chargeWithKey(CompletableFuture.supplyAsync(task::uniqueKey).join(), "of a task");
        });
        tenant.run(
            tenant.sagas(
                Saga.of("checkout", Order.class)
                    .pivot(
                        "charge",
                        (order, key) -> {
                          bank.charge("derived in a step");
                          bank.chargeWithKey(key.toString(), "of a step");
                          return order;
                        })));
        Idempotency.over(tenant.store)
            .execute(
                SCOPE,
                KEY,
                Fingerprint.of(Bytes.EMPTY),
                ResultCodec.text(),
                context -> {
                  bank.charge("derived in a request");
                  bank.chargeWithKey(context.downstreamKey("charge").value(), "of a request");
                  return new ActionResult.Definite<>("paid");
                });
        RecurringTasks.of(tenant.queues)
            .declare(
                "fee",
                Schedule.every(Duration.ofDays(1))
                    .startingAt(Instant.EPOCH)
                    .endingAt(Instant.EPOCH.plusSeconds(1)))
            .handle((occurrence, task) -> bank.charge("derived in an occurrence"));
        tenant.time.runDue();
      }

      assertThat(north.provider.ledger()).hasSize(2 * 7);
    }
  }

  @Test
  void aReusedTaskIdHasAnotherKey() throws Exception {
    try (var shop = new Shop(Dialect.IETF_DRAFT)) {
      Tasks<Order> charges = shop.queue((order, task) -> shop.bank.charge("5"));
      for (int use = 0; use < 2; use++) {
        shop.add(charges, "17", Shop.ORDER);
        shop.time.runDue();
        assertThat(shop.table.cleanUp("charges", Duration.ZERO, 1)).isOne();
      }

      assertThat(shop.provider.ledger()).hasSize(2);
    }
  }

  @Test
  @Large
  void aLateRetryOfADeadLetterWaitsUntilTheOperatorHasBeenTold() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      shop.provider.next(LOST_RESPONSE, UNAVAILABLE, UNAVAILABLE);
      assertThat(shop.run((order, task) -> shop.bank.charge("5")).state())
          .isEqualTo(TaskState.DEAD);
      shop.time.advance(PaymentProvider.KEY_LIFETIME);

      assertThat(shop.retryAsOperator().note())
          .startsWith("The idempotency key may have expired")
          .contains(shop.provider.sent("Idempotency-Key").getFirst());
      assertThat(shop.provider.ledger()).hasSize(1);

      assertThat(shop.retryAsOperator().state()).isEqualTo(TaskState.COMPLETED);
    }
  }

  @Test
  @Large
  void aLongerLifetimeAllowsTheRetry() throws Exception {
    try (var shop = new Shop(Dialect.ADYEN, "bank.max-attempts=1", "bank.key-lifetime=7d")) {
      shop.provider.next(UNAVAILABLE, UNAVAILABLE, UNAVAILABLE);
      shop.run((order, task) -> shop.bank.charge("5"));
      shop.time.advance(Duration.ofDays(6));
      TaskOperator.Case task = shop.retryAsOperator();
      assertThat(task.state()).as(task.note()).isEqualTo(TaskState.COMPLETED);
    }
  }

  @Test
  @Large
  void aDelayOrAWaitDoesNotCountTowardTheLifetime() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      Duration month = Duration.ofDays(30);
      shop.provider.next(LOST_RESPONSE, HEALTHY, LOST_RESPONSE);
      shop.add(shop.queue((order, task) -> shop.bank.charge("5")).after(month), "17", Shop.ORDER);
      Sagas<Order> sagas = shop.sagas(chargeAfter(shop, month.plusDays(1)));
      shop.start(sagas);

      shop.time.advance(month.plusDays(2));

      assertThat(shop.task().state()).isEqualTo(TaskState.COMPLETED);
      assertThat(sagas.find("17")).containsInstanceOf(SagaOutcome.Completed.class);
      assertThat(shop.provider.ledger()).hasSize(2);
    }
  }

  @Test
  @Large
  void theLifetimeCountsFromAnEarlyStartOfADelayedTask() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      shop.provider.next(LOST_RESPONSE, UNAVAILABLE, UNAVAILABLE);
      shop.add(
          shop.queue((order, task) -> shop.bank.charge("5")).after(Duration.ofDays(30)),
          "17",
          Shop.ORDER);
      shop.time.advance(Duration.ofDays(10));

      assertThat(shop.retryAsOperator().note()).doesNotContain("may have expired");
      shop.time.advance(Duration.ofDays(2));

      assertThat(shop.retryAsOperator().note()).contains("may have expired");
      assertThat(shop.provider.ledger()).hasSize(1);
    }
  }

  @Test
  void aStepThatAMigrationRenamesKeepsItsKey() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      StepAction<Order> pay =
          (order, key) -> {
            shop.bank.charge("5");
            return order;
          };
      shop.provider.next(LOST_RESPONSE, UNAVAILABLE, UNAVAILABLE, UNAVAILABLE, UNAVAILABLE);
      Saga<Order> start = Saga.of("checkout", Order.class).pivot("ship", (order, key) -> order);
      assertThat(shop.run(shop.sagas(start.then("thank", pay))))
          .isInstanceOf(SagaOutcome.Parked.class);
      SagaOperator operator = SagaOperator.over(shop.store);
      operator.retry(operator.find("saga/checkout/17").orElseThrow(), "ann");

      Saga<Order> renamed =
          start
              .then("reward", pay)
              .replacing(
                  "ship!,thank+", Order.class, at -> new Saga.Position<>("reward", at.data()));

      var migrating =
          new Sagas<>(
              Leases.over(shop.store), SagaOptions.DEFAULT.onAnyStore(), renamed, List.of());

      assertThat(migrating.await("17", Duration.ofMinutes(1)))
          .containsInstanceOf(SagaOutcome.Completed.class);
      assertThat(shop.provider.ledger()).hasSize(1);
    }
  }

  @Test
  @Large
  void parallelStepsAreRenamedInOneMigrationEach() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      AtomicBoolean fails = new AtomicBoolean(true);
      StepAction<Order> pay =
          (order, key) -> {
            shop.bank.charge("5");
            if (fails.get()) {
              throw new IOException("the result was not stored");
            }
            return order;
          };
      BiFunction<String, String, Saga<Order>> named =
          (first, second) ->
              Saga.of("checkout", Order.class)
                  .pivot("ship", (order, key) -> order)
                  .parallel(group -> group.then(first, pay).then(second, pay));
      assertThat(shop.run(shop.sagas(named.apply("a", "b"))))
          .isInstanceOf(SagaOutcome.Parked.class);
      SagaOperator operator = SagaOperator.over(shop.store);
      BiFunction<String, Saga<Order>, Sagas<Order>> migrating =
          (old, next) ->
              new Sagas<>(
                  Leases.over(shop.store),
                  SagaOptions.DEFAULT.onAnyStore().withAttempts(1),
                  next.replacing(old, Order.class, at -> new Saga.Position<>("x", at.data())),
                  List.of());
      operator.retry(operator.find("saga/checkout/17").orElseThrow(), "ann");

      assertThatThrownBy(() ->
              migrating
                  .apply("ship!,a&b+", named.apply("x", "y"))
                  .await("17", Duration.ofMinutes(1)))
          .hasStackTraceContaining("rename one parallel step in each migration");
      assertThat(
              migrating
                  .apply("ship!,a&b+", named.apply("x", "b"))
                  .await("17", Duration.ofMinutes(1)))
          .containsInstanceOf(SagaOutcome.Parked.class);
      fails.set(false);
      operator.retry(operator.find("saga/checkout/17").orElseThrow(), "ann");

      assertThat(
              migrating
                  .apply("ship!,x&b+", named.apply("x", "y"))
                  .await("17", Duration.ofMinutes(1)))
          .containsInstanceOf(SagaOutcome.Completed.class);
      assertThat(shop.provider.ledger()).hasSize(2);
    }
  }

  @Test
  void aSagaThatIsCanceledInABackoffMakesNoFurtherAttempt() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      AtomicReference<Sagas<Order>> sagas = new AtomicReference<>();
      List<CancelResult> attempts = new CopyOnWriteArrayList<>();
      StepAction<Order> canceledAndFailing =
          (order, key) -> {
            attempts.add(sagas.get().cancel("17"));
            throw new IOException("lost response");
          };
      sagas.set(
          shop.sagas(
              Saga.of("checkout", Order.class)
                  .step("charge", canceledAndFailing, (order, key) -> {})
                  .withForwardRecovery(3)));

      shop.run(sagas.get());

      assertThat(attempts).containsExactly(CancelResult.CANCELED);
    }
  }

  @Test
  void aGuardDoesNotCommitAStepThatHasCaughtAnAmbiguousRequest() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE)) {
      JdbcTemplate database = new JdbcTemplate(shop.database);
      database.execute(StepGuard.DDL);
      StepAction<Order> guarded =
          (order, key) -> {
            StepGuard.once(
                shop.database::getConnection,
                key,
                connection -> chargeTwiceAndCatch(shop, new ArrayList<>()));
            return order;
          };

      assertThat(shop.run(shop.sagas(Saga.of("checkout", Order.class).pivot("charge", guarded))))
          .isInstanceOf(SagaOutcome.Parked.class);
      assertThat(database.queryForList("select * from synod_step")).isEmpty();
    }
  }

  private static Saga<Order> chargeAfter(Shop shop, Duration wait) {
    return Saga.of("checkout", Order.class)
        .sleep("wait", wait)
        .pivot(
            "charge",
            (order, key) -> {
              shop.bank.chargeWithKey(key.toString(), "5");
              return order;
            });
  }

  @Test
  @Large
  void aLateRetryOfAParkedSagaWaitsUntilTheOperatorHasBeenTold() throws Exception {
    try (var shop = new Shop(Dialect.STRIPE, "bank.max-attempts=1")) {
      shop.provider.next(LOST_RESPONSE, UNAVAILABLE, UNAVAILABLE, UNAVAILABLE, UNAVAILABLE);
      Sagas<Order> sagas = shop.sagas(chargeAfter(shop, Duration.ofSeconds(1)));
      assertThat(shop.run(sagas)).isInstanceOf(SagaOutcome.Parked.class);
      shop.time.advance(PaymentProvider.KEY_LIFETIME);

      assertThat(shop.retryAsOperator(sagas).toString()).contains("may have expired", "as new.");
      assertThat(shop.provider.ledger()).hasSize(1);

      assertThat(shop.retryAsOperator(sagas)).isInstanceOf(SagaOutcome.Completed.class);
    }
  }
}
