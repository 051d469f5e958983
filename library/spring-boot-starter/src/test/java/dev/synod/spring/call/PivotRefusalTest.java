package dev.synod.spring.call;

import static dev.synod.spring.call.PaymentProvider.Behavior.DECLINED;
import static dev.synod.spring.call.PaymentProvider.Behavior.HEALTHY;
import static dev.synod.spring.call.PaymentProvider.Behavior.LOST_RESPONSE;
import static dev.synod.spring.call.PaymentProvider.Behavior.RATE_LIMITED;
import static dev.synod.spring.call.PaymentProvider.Behavior.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.call.KeyedAttempt;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.call.PaymentProvider.Behavior;
import dev.synod.spring.call.PaymentProvider.Dialect;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/**
 * A pivot's refusal compensates a saga only if no request contradicts it. A script lists the events
 * of each attempt. All attempts but the last then fail, and the last one refuses.
 */
@Timeout(120)
@Large
class PivotRefusalTest {

  private final Shop shop = new Shop(Dialect.IETF_DRAFT, "bank.max-attempts=1");
  private final List<String> released = new CopyOnWriteArrayList<>();

  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  PivotRefusalTest() throws IOException {}

  @AfterEach
  void close() {
    ended.complete(true);
    shop.close();
  }

  private Sagas<Order> scripted(String script) {
    Deque<String> attempts = new ArrayDeque<>(List.of(script.split("; ")));
    return shop.sagas(
        Saga.of("checkout", Order.class)
            .step("stock", (order, key) -> order, (order, key) -> released.add(order.id()))
            .pivot(
                "charge",
                (order, key) -> {
                  for (String event : Objects.requireNonNullElse(attempts.poll(), "-").split(" ")) {
                    try {
                      happen(event, key);
                    } catch (CallFailedException
                        | RestClientException
                        | DeclinedException
                        | UncheckedIOException seen) {
                      // The end of the attempt follows.
                    }
                  }
                  if (attempts.isEmpty()) {
                    throw new StepRefusedException("the offer has expired");
                  }
                  throw new IOException("a later statement fails");
                }));
  }

  /** What an SDK throws for a decline, without a status. */
  private static final class DeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private void happen(String event, StepKey key) {
    switch (event) {
      case "paid" -> charge(HEALTHY, key).toBodilessEntity();
      case "read" -> charge(HEALTHY, key).body(String.class);
      case "lost" -> charge(LOST_RESPONSE, key).toBodilessEntity();
      case "503" -> charge(UNAVAILABLE, key).toBodilessEntity();
      case "429" -> charge(RATE_LIMITED, key).toBodilessEntity();
      case "402" -> charge(DECLINED, key).toBodilessEntity();
      case "thread" -> Shop.inOtherThread(() -> happen("paid", key));
      case "voucher" -> shop.bank.post("/vouchers", key.keyFor("voucher"), "5").body(String.class);
      case "stated" -> assertThat(key.declined("charge", "refused")).hasMessage("refused");
      case "running" -> beginWithoutEnd(key);
      case "unreachable" ->
          keyed("bank", key.keyFor("charge"), same -> fail(new ConnectException()));
      case "backup" ->
          keyed("outer", key.keyFor("charge"), same -> ResponseEntity.status(402).build());
      case "wrapped" ->
          keyed("outer", key.keyFor("charge"), same -> charge(DECLINED, key).body(String.class));
      case "value" -> keyed("bank", key.keyFor("charge"), same -> "paid or declined");
      case "derived" -> shop.bank.charge("5");
      case "derived-read" -> readWithDerivedKey();
      case "derived-wrapped" -> keyed("outer", new UUID(0, 0), same -> readWithDerivedKey());
      case "derived-value" -> keyed("bank", new UUID(0, 0), same -> "paid or declined");
      case "unseen" -> key.keyFor("charge");
      case "sdk" ->
          keyed(
              "bank",
              key.keyFor("charge"),
              same -> {
                throw new DeclinedException();
              });
      default -> assertThat(event).isEqualTo("-");
    }
  }

  private static Object fail(IOException failure) {
    throw new UncheckedIOException(failure);
  }

  private void keyed(String service, UUID key, KeyedAttempt<Object, RuntimeException> attempt) {
    shop.bank.policies().to(service).keyed(new IdempotencyKey(key.toString()), attempt);
  }

  private void beginWithoutEnd(StepKey key) {
    var begun = new CompletableFuture<Boolean>();
    UUID voucher = key.keyFor("voucher");
    Thread.startVirtualThread(
        () -> keyed("bank", voucher, same -> begun.complete(true) && ended.join()));
    begun.join();
  }

  private Object readWithDerivedKey() {
    return shop.bank.intercepted().post().uri("/charges").body("5").retrieve().body(String.class);
  }

  private RestClient.ResponseSpec charge(Behavior behavior, StepKey key) {
    shop.provider.next(behavior);
    return shop.bank.post("/charges", key.keyFor("charge"), "5");
  }

  @ParameterizedTest
  @CsvSource({
    "paid, has succeeded",
    "paid; -, has succeeded",
    "paid; -; -, has succeeded",
    "paid; read, has succeeded",
    "paid; 503, has succeeded",
    "thread; -, has succeeded",
    "derived; -, has succeeded",
    "derived, has succeeded",
    "derived-read; derived-read, has succeeded",
    "read, has succeeded",
    "value, has succeeded",
    "paid; stated, has succeeded",
    "voucher 402, has succeeded",
    "402 voucher stated, has succeeded",
    "lost stated, may have taken effect",
    "lost backup, to 'bank' with the key",
    "running 402, may have taken effect",
    "unreachable; -, may have taken effect",
    "voucher lost, and 1 more may have",
    "lost, may have taken effect",
    "lost; -, may have taken effect",
    "lost; 429, may have taken effect",
    "503; -, may have taken effect",
    "unseen; unseen, may have taken effect",
    "-, ",
    "-; -, ",
    "402, ",
    "429; -, ",
    "503; 402, ",
    "402; -, ",
    "unseen, ",
    "unseen; 402, ",
    "read stated, ",
    "lost; read stated, ",
    "read; read stated, ",
    "value stated, ",
    "unseen; stated, ",
    "503; wrapped, ",
    "derived-read, ",
    "derived-wrapped, ",
    "derived-value; derived-value, ",
    "sdk, ",
    "503; sdk, "
  })
  void aRefusalParksTheSagaIfARequestContradictsIt(String script, String reason) throws Exception {
    SagaOutcome<Order> outcome = shop.run(scripted(script));

    if (reason == null) {
      assertThat(outcome).isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(released).hasSize(1);
    } else {
      assertThat(outcome).isInstanceOf(SagaOutcome.Parked.class).asString().contains(reason);
      assertThat(released).isEmpty();
    }
  }

  @Test
  @Essential
  void theOperatorGetsTheKeyAndKeepsThePaymentBySkippingTheStep() throws Exception {
    Scope strict = StrictMode.enable();
    try (strict) {
      Sagas<Order> sagas = scripted("paid; -");
      assertThat(shop.run(sagas).toString())
          .contains(shop.provider.sent("Idempotency-Key").getFirst(), "the offer has expired");

      SagaOperator operator = SagaOperator.over(shop.store);
      operator.skip(operator.parked().getFirst(), "ann");

      assertThat(sagas.await("17", Duration.ofMinutes(1)))
          .containsInstanceOf(SagaOutcome.Completed.class);
    }
  }

  @Test
  void aRetryCompensatesOnlyAfterTheOperatorHasBeenTold() throws Exception {
    Scope strict = StrictMode.enable();
    try (strict) {
      Sagas<Order> sagas = scripted("lost; -; -; -; -; -");
      assertThat(shop.run(sagas)).asString().contains("a later statement fails");

      assertThat(shop.retryAsOperator(sagas)).asString().contains("The pivot has refused, but");
      assertThat(shop.retryAsOperator(sagas)).isInstanceOf(SagaOutcome.Compensated.class);
    }
  }
}
