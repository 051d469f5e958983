package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.call.Calls;
import dev.synod.patterns.call.Deadlines;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.lease.Leases;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A caller gives its saga two seconds. A call to a participant may take five. */
class CallersDeadlineTest {

  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final Duration SLACK = Duration.ofMillis(50);

  private record Order(String id) {}

  private final Shop shop = new Shop();
  private final VirtualHost host = shop.host;
  private final Deadlines deadlines = new Deadlines(host);
  private final Saga<Order> checkout = Saga.of("checkout", Order.class);
  private final List<String> sent = new ArrayList<>();
  private final List<String> finished = new ArrayList<>();
  private final List<Host.Task> threads = new ArrayList<>();
  private Duration waited = Duration.ZERO;

  private StepAction<Order> calling(String name, long millis) {
    return (order, key) -> {
      threads.add(host.current());
      Calls.to(name)
          .deadlines(deadlines)
          .timeoutDuration(Duration.ofSeconds(5))
          .clientRetriesDisabled()
          .build()
          .once(() -> {
            sent.add(name);
            host.signal().awaitUntil(host.nanoTime() + Duration.ofMillis(millis).toNanos());
            return finished.add(name);
          });
      return order;
    };
  }

  private Compensation<Order> undoing(String name, long millis) {
    return calling(name, millis)::run;
  }

  private Sagas<Order> sagas(Saga<Order> saga, SagaOptions options) {
    return new Sagas<>(Leases.over(shop.memory, host), options.onAnyStore(), saga, List.of());
  }

  private Sagas<Order> sagas(Saga<Order> saga) {
    return sagas(saga, SagaOptions.DEFAULT);
  }

  private SagaOutcome<Order> run(Sagas<Order> sagas, String id) throws InterruptedException {
    long began = host.nanoTime();
    SagaOutcome<Order> outcome = deadlines.limitCalls(DEADLINE, () -> sagas.run(id, new Order(id)));
    waited = Duration.ofNanos(host.nanoTime() - began);
    return outcome;
  }

  private void assertUnderWayAtTheDeadline(Sagas<Order> sagas, String id)
      throws InterruptedException {
    assertThat(run(sagas, id)).isInstanceOf(SagaOutcome.UnderWay.class);
    assertThat(waited).isCloseTo(DEADLINE, SLACK);
  }

  @Test
  void aStepThatTheDeadlineCutsShortIsCompensatedAtOnce() {
    host.run(() -> {
      var sagas = sagas(checkout.step("pay", calling("pay", 3_000), undoing("refund", 4_000)));
      assertUnderWayAtTheDeadline(sagas, "1");
      host.sleep(SLACK);
      assertThat(sent).containsExactly("pay", "refund");

      host.sleep(Duration.ofSeconds(4));
      assertThat(finished).containsExactly("refund");
      assertThat(sagas.find("1").orElseThrow()).isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(sagas.running()).isZero();
    });
  }

  @Test
  void aSagaThatHasTimeStaysInTheCallingThread() {
    StepAction<Order> refuse =
        (order, key) -> {
          throw new StepRefusedException("sold out");
        };
    host.run(() -> {
      var paid = checkout.step("pay", calling("pay", 100), undoing("refund", 100));
      assertThat(run(sagas(paid.pivot("ship", refuse)), "1"))
          .isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(
              run(
                  sagas(
                      paid.pivot("ship", calling("ship", 100)).then("mail", calling("mail", 100))),
                  "2"))
          .isInstanceOf(SagaOutcome.Completed.class);
      assertThat(threads).hasSize(5).containsOnly(host.current());
    });
  }

  private Order failSlowly(Order order, StepKey key) throws Exception {
    calling("pay", 1_200).run(order, key);
    throw new IOException("connection reset");
  }

  @Test
  void theCompensationOfASlowFailureDoesNotHoldTheCaller() {
    host.run(() -> {
      var sagas = sagas(checkout.step("pay", this::failSlowly, undoing("refund", 3_000)));
      assertUnderWayAtTheDeadline(sagas, "1");
      host.sleep(Duration.ofSeconds(3));
      assertThat(finished).containsExactly("pay", "refund").isEqualTo(sent);
    });
  }

  @Test
  void aSlowStepThatSucceedsDoesNotMoveTheNextOneToAnotherThread() {
    host.run(() -> {
      var sagas =
          sagas(checkout.pivot("pay", calling("pay", 1_200)).then("mail", calling("mail", 100)));
      assertThat(run(sagas, "1")).isInstanceOf(SagaOutcome.Completed.class);
      assertThat(threads).containsOnly(host.current());
    });
    assertThat(host.reports()).isEmpty();
  }

  @Test
  void theCallerGetsAnOutcomeThatTheBackgroundReachesInTime() {
    host.run(() -> {
      var sagas = sagas(checkout.step("pay", this::failSlowly, undoing("refund", 100)));
      assertThat(run(sagas, "1")).isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(waited).isCloseTo(Duration.ofMillis(1_300), SLACK);
    });
    assertThat(host.reports()).singleElement().asString().contains("thread-local");
  }

  @Test
  void aSlowStepAfterThePivotIsNeverCutShortAndHoldsOnlyItsFirstCaller() {
    host.run(() -> {
      var sagas =
          sagas(checkout.pivot("pay", calling("pay", 10)).then("mail", calling("mail", 3_000)));
      assertThat(run(sagas, "1")).isInstanceOf(SagaOutcome.Completed.class);
      assertUnderWayAtTheDeadline(sagas, "2");
      host.sleep(Duration.ofSeconds(2));
      assertThat(finished).containsExactly("pay", "mail", "pay", "mail").isEqualTo(sent);
    });
    assertThat(host.reports()).hasSize(2).first().asString().contains("'mail'", "deadline");
  }

  @Test
  void retriesMoveToTheBackgroundWithTheirBackoff() {
    long away = host.nanoTime() + Duration.ofSeconds(5).toNanos();
    StepAction<Order> mail =
        (order, key) -> {
          if (host.nanoTime() - away < 0) {
            throw new IOException("away");
          }
          return calling("mail", 10).run(order, key);
        };
    host.run(() -> {
      var sagas = sagas(checkout.pivot("pay", calling("pay", 10)).then("mail", mail));
      assertUnderWayAtTheDeadline(sagas, "1");
      host.sleep(Duration.ofSeconds(20));
      assertThat(finished).containsExactly("pay", "mail");
    });
  }

  @Test
  void aPivotThatTheDeadlineCutsShortIsRetriedAndNotParked() {
    host.run(() -> {
      var saga = checkout.pivot("pay", calling("pay", 3_000));
      var sagas = sagas(saga, SagaOptions.DEFAULT.withAttempts(1));
      assertUnderWayAtTheDeadline(sagas, "1");
      host.sleep(Duration.ofSeconds(5));
      assertThat(sagas.find("1").orElseThrow()).isInstanceOf(SagaOutcome.Completed.class);
    });
  }

  @Test
  void parallelBranchesOutliveTheCallersWait() {
    host.run(() -> {
      var sagas =
          sagas(
              checkout.parallel(group ->
                  group
                      .step("hotel", calling("hotel", 3_000), undoing("cancel", 10))
                      .step("car", calling("car", 10), undoing("cancel", 10))));
      assertUnderWayAtTheDeadline(sagas, "1");
      host.sleep(Duration.ofSeconds(2));
      assertThat(finished).containsExactly("car", "hotel");
      assertThat(sagas.find("1").orElseThrow()).isInstanceOf(SagaOutcome.Completed.class);
    });
  }

  @Test
  void aStepTimeoutBoundsTheCallsOfItsStep() {
    List<Duration> left = new ArrayList<>();
    StepAction<Order> look =
        (order, key) -> {
          left.add(deadlines.remaining().orElseThrow());
          return order;
        };
    host.run(() -> {
      run(
          sagas(
              checkout
                  .pivot("pay", look)
                  .then("mail", look)
                  .withStepTimeout(Duration.ofSeconds(7))),
          "1");
      assertThat(left.getFirst()).isCloseTo(DEADLINE, SLACK);
      assertThat(left.getLast()).isCloseTo(Duration.ofSeconds(7), SLACK);
    });
  }
}
