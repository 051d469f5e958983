package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.HAT;
import static dev.synod.patterns.saga.Orders.PAYMENT;
import static dev.synod.patterns.saga.Orders.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Orders.Order;
import dev.synod.patterns.saga.Orders.Payment;
import dev.synod.patterns.saga.SagaOutcome.Compensated;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import dev.synod.patterns.saga.SagaOutcome.Parked;
import dev.synod.patterns.saga.SagaOutcome.UnderWay;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.StoreException;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SagaSignalTest {

  private final Orders orders = new Orders();

  @Test
  void aWaitingSagaHoldsNoThreadWritesNothingAndContinuesWithItsSignal() {
    orders.threads.run(() -> {
      Orders.Process process = orders.process();
      Sagas<Order> sagas = process.running(orders.prepaid);
      var waiting = new UnderWay<Order>("waiting for signal 'paid' until 1970-01-04T00:00:00Z");
      assertThat(sagas.run("17", HAT)).isEqualTo(waiting);
      int calls = process.writes + process.reads;
      orders.skip(Duration.ofDays(2));
      orders.recover();
      assertThat(process.writes + process.reads).isEqualTo(calls);
      assertThat(sagas.running()).isZero();
      assertThat(sagas.run("17", HAT)).isEqualTo(waiting);

      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.ACCEPTED);
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.DUPLICATE);
      orders.settle();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.effects).containsExactly("reserve", "pack", "ship");
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.DUPLICATE);
      assertThat(orders.tasks(TaskState.WAITING)).as("the timer is canceled").isEmpty();
      assertThat(orders.events).noneMatch(TransactionEvent.SagaTakenOver.class::isInstance);
    });
  }

  @Test
  void aTimeoutCompensatesAndALaterSignalIsTooLate() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      sagas.run("17", HAT);
      orders.skip(TIMEOUT);
      assertThat(sagas.find("17"))
          .contains(new Compensated<>(HAT, "paid: timed out waiting for signal 'paid'"));
      assertThat(orders.effects).containsExactly("reserve", "-reserve");
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.TOO_LATE);
    });
  }

  @Test
  void aSignalThatIsRolledBackDoesNotCount() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      sagas.run("17", HAT);
      try (Connection connection = orders.connect(false)) {
        sagas.signal(connection, "17", "paid", PAYMENT);
        connection.rollback();
      }
      orders.skip(TIMEOUT);
      assertThat(orders.effects).containsExactly("reserve", "-reserve");
    });
  }

  @Test
  void anAcceptedSignalWinsEvenIfItCommitsAfterTheTimerHasFired() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      sagas.run("17", HAT);
      try (Connection connection = orders.connect(false)) {
        assertThat(sagas.signal(connection, "17", "paid", PAYMENT))
            .isEqualTo(SignalResult.ACCEPTED);
        orders.skip(TIMEOUT);
        connection.commit();
      }
      orders.settle();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  @Test
  void aSignalWinsAlthoughNoWorkerRanUntilAfterTheDeadline() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(orders.prepaid);
      sagas.run("17", HAT);
      orders.pay(sagas, "17");
      orders.skip(Duration.ofDays(30));
      orders.running(orders.prepaid);
      orders.settle();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.deadLetters()).isEmpty();
    });
  }

  @Test
  void anEarlySignalIsRarelyPolledAndIsReceivedAsSoonAsTheSagaReachesItsStep() {
    orders.threads.run(() -> {
      Orders.Process process = orders.process();
      Sagas<Order> sagas = process.running(orders.prepaid);
      orders.slow("reserve", Duration.ofSeconds(100));
      orders.pay(sagas, "17");
      orders.settle();
      orders.start(sagas, "17");
      orders.threads.sleep(Duration.ofSeconds(99));
      assertThat(process.reads).as("the sender, and looks at 0, 30 and 60 s").isEqualTo(4);
      orders.settle();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.tasks(TaskState.WAITING)).isEmpty();
    });
  }

  @Test
  void aSignalWithoutASagaBecomesADeadLetterThatALaterSagaStillReceives() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      orders.pay(sagas, "17");
      orders.skip(Duration.ofMinutes(59));
      assertThat(orders.deadLetters()).isEmpty();
      orders.skip(Duration.ofMinutes(1));
      assertThat(orders.deadLetters())
          .singleElement()
          .asString()
          .contains("signal 'paid' has no saga: 'saga/order/17' was not started");
      assertThat(sagas.run("17", HAT)).isEqualTo(new Completed<>(HAT.with(PAYMENT)));
      orders.settle();
      assertThat(orders.deadLetters()).isEmpty();
    });
  }

  @Test
  void aSagaThatIsCompensatedBeforeItsWaitDeadLettersAnEarlySignalAndRefusesALaterOne() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      orders.hooks.put(
          "reserve",
          () -> {
            throw new StepRefusedException("sold out");
          });
      orders.pay(sagas, "early");
      orders.settle();
      sagas.run("early", HAT);
      sagas.run("late", HAT);
      assertThat(orders.pay(sagas, "late")).isEqualTo(SignalResult.TOO_LATE);
      orders.settle();
      assertThat(orders.deadLetters())
          .singleElement()
          .asString()
          .endsWith(
              "saga 'saga/order/early' did not receive signal 'paid', because it was compensated:"
                  + " reserve: sold out");
    });
  }

  @Test
  void afterTheRetentionOfItsTaskTheSagaStillTellsADuplicateFromALateSignal() {
    orders.threads.run(() -> {
      Sagas<Order> sagas =
          orders.running(
              orders
                  .reserved
                  .await("paid", Payment.class, TIMEOUT, Order::with, order -> order)
                  .sleep("month", Duration.ofDays(30)));
      sagas.run("paid", HAT);
      sagas.run("unpaid", HAT);
      orders.pay(sagas, "paid");
      orders.skip(TIMEOUT);
      orders.skip(Duration.ofDays(8));
      orders.threads.sleep(Duration.ofMinutes(1));
      assertThat(orders.tasks(TaskState.COMPLETED)).isEmpty();
      assertThat(orders.pay(sagas, "paid")).isEqualTo(SignalResult.DUPLICATE);
      assertThat(orders.pay(sagas, "unpaid")).isEqualTo(SignalResult.TOO_LATE);
      orders.settle();
      orders.skip(Duration.ofDays(23));
      assertThat(sagas.find("paid")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.deadLetters()).isEmpty();
    });
  }

  @Test
  void aSignalIsTooLateForASagaThatWasCanceledWithoutQueuesUnlessOneWasAccepted() {
    orders.threads.run(() -> {
      Orders.Process process = orders.process();
      Sagas<Order> sagas = process.idle(orders.prepaid, List.of());
      sagas.run("paid", HAT);
      sagas.run("unpaid", HAT);
      orders.pay(sagas, "paid");
      SagaOperator operator = new SagaOperator(process.leases, Shop.OPTIONS);
      for (SagaOperator.Case open : operator.listOpen("", 2).cases()) {
        operator.cancel(open, "Ada");
      }
      assertThat(orders.pay(sagas, "paid")).isEqualTo(SignalResult.DUPLICATE);
      assertThat(orders.pay(sagas, "unpaid")).isEqualTo(SignalResult.TOO_LATE);
    });
  }

  @Test
  void aStoreWithoutAFreeConnectionDelaysOneSignalByASecondAndIsReported() {
    orders.threads.run(() -> {
      CoordinationStore exhausted =
          Orders.intercepted(
              CoordinationStore.class,
              orders.entries,
              (method, call) -> {
                if (method.equals("read")) {
                  orders.threads.sleep(Duration.ofSeconds(20));
                }
                return call.call();
              });
      List<String> calls = new ArrayList<>();
      Host host =
          Orders.intercepted(
              Host.class,
              orders.host,
              (method, call) -> method.equals("report") ? calls.add(method) : call.call());
      Sagas<Order> sagas =
          Sagas.producer(
              Leases.over(exhausted, host), Shop.OPTIONS, orders.process().queues, orders.prepaid);
      Instant start = orders.now();
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.ACCEPTED);
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.DUPLICATE);
      assertThat(orders.now()).isEqualTo(start.plusSeconds(1));
      assertThat(calls).containsExactly("report");
    });
  }

  @ParameterizedTest
  @CsvSource({"2, false", "2, true", "3, true", "4, true"})
  void anEarlySignalLeavesTheBacklogSoonAfterACrash(int write, boolean takesEffect) {
    orders.threads.run(() -> {
      Saga<Order> saga = orders.prepaid.withForwardRecovery(3);
      Sagas<Order> sagas = orders.running(saga);
      orders.pay(sagas, "17");
      orders.settle();
      Orders.Process mortal = orders.process();
      mortal.diesAtWrite = write;
      mortal.lastWriteTakesEffect = takesEffect;
      assertThatThrownBy(() -> mortal.idle(saga, List.of()).run("17", HAT))
          .isInstanceOf(StoreException.class);
      assertThat(mortal.dead).isTrue();
      orders.recover();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.tasks.statistics("saga/order").backlog()).isZero();
    });
  }

  @ParameterizedTest
  @CsvSource({
    "0, 2000, reserve ship",
    "1, 2000, reserve remind ship",
    "3, 0, reserve remind -remind -reserve"
  })
  void aSagaCanRemindAndWaitForTheSameSignalAgain(int days, int paid, String effects) {
    orders.threads.run(() -> {
      Sagas<Order> sagas =
          orders.running(
              orders
                  .reserved
                  .await("paid", Payment.class, Duration.ofDays(1), Order::with, order -> order)
                  .step("remind", (o, key) -> o.paid() > 0 ? o : orders.act(o, key), orders::undo)
                  .await("paid", Payment.class, Duration.ofDays(2), Order::with)
                  .pivot("ship", orders::act));
      sagas.run("17", HAT);
      for (int day = 0; day < days; day++) {
        orders.skip(Duration.ofDays(1));
      }
      assertThat(orders.pay(sagas, "17"))
          .isEqualTo(paid > 0 ? SignalResult.ACCEPTED : SignalResult.TOO_LATE);
      orders.settle();
      assertThat(String.join(" ", orders.effects)).isEqualTo(effects);
    });
  }

  @Test
  void anUnknownSignalAWrongPayloadAndAnInvalidIdFailAtTheCall() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      Connection connection = orders.connect(true);
      assertThatIllegalArgumentException()
          .isThrownBy(() -> sagas.signal(connection, "17", "payed", PAYMENT))
          .withMessage("saga 'order' has no signal 'payed', expected one of [paid]");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> sagas.signal(connection, "17", "paid", HAT))
          .withMessageContaining("expected " + Payment.class.getName());
      for (String id : List.of("", "x".repeat(512), "a\nb")) {
        assertThatIllegalArgumentException().isThrownBy(() -> orders.pay(sagas, id));
        assertThatIllegalArgumentException().isThrownBy(() -> orders.start(sagas, id));
      }
      assertThat(orders.tasks.queues()).isEmpty();
    });
  }

  @Test
  void aFailingMergeParksTheSagaAndKeepsTheSignalForARetry() {
    orders.threads.run(() -> {
      List<String> bugs = new ArrayList<>(List.of("no such account"));
      Sagas<Order> sagas =
          orders.running(
              orders.reserved.await(
                  "paid",
                  Payment.class,
                  TIMEOUT,
                  (order, payment) -> {
                    if (!bugs.isEmpty()) {
                      throw new IllegalStateException(bugs.getFirst());
                    }
                    return order.with(payment);
                  }));
      sagas.run("17", HAT);
      orders.pay(sagas, "17");
      orders.settle();
      orders.skip(Duration.ofDays(20));
      assertThat(sagas.find("17").orElseThrow())
          .isInstanceOfSatisfying(
              Parked.class, parked -> assertThat(parked.reason()).contains("no such account"));
      bugs.clear();
      SagaOperator operator = orders.operator();
      operator.retry(operator.parked().getFirst(), "Ada");
      orders.recover();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  record Voucher(String cents) {}

  @Test
  void aPayloadThatAnInstanceCannotReadIsLeftToAnother() {
    orders.threads.run(() -> {
      orders.running(orders.reserved.await("paid", Payment.class, TIMEOUT, Order::with));
      Saga<Order> newer = orders.reserved.await("paid", Voucher.class, TIMEOUT, (o, v) -> o);
      Sagas<Order> sagas = orders.idle(newer);
      sagas.run("17", HAT);
      sagas.signal(orders.connect(true), "17", "paid", new Voucher("free"));
      orders.settle();
      assertThat(orders.events).singleElement().isInstanceOf(TransactionEvent.SagaUnreadable.class);
      orders.running(newer);
      assertThat(sagas.await("17", Duration.ofMinutes(10))).contains(new Completed<>(HAT));
    });
  }

  @Test
  void aReusedIdGetsNeitherTheSignalNorTheTimerOfTheEarlierSaga() {
    orders.threads.run(() -> {
      Saga<Order> saga =
          orders.reserved.await("paid", Payment.class, Duration.ofDays(10), Order::with);
      Orders.Process process = orders.process();
      Sagas<Order> sagas = process.running(saga);
      sagas.run("paid", HAT);
      sagas.run("canceled", HAT);
      orders.pay(sagas, "paid");
      // Without queues, an operator cannot cancel the timer.
      SagaOperator operator = new SagaOperator(process.leases, Shop.OPTIONS);
      operator.cancel(operator.findOpen("saga/order/canceled").orElseThrow(), "Ada");
      orders.recover();
      orders.skip(Duration.ofDays(8));

      sagas.run("paid", HAT);
      sagas.run("canceled", HAT);
      orders.skip(Duration.ofDays(3));
      for (String id : List.of("paid", "canceled")) {
        assertThat(sagas.find(id).orElseThrow()).isInstanceOf(UnderWay.class);
        assertThat(orders.pay(sagas, id)).isEqualTo(SignalResult.ACCEPTED);
        orders.settle();
        assertThat(sagas.find(id)).contains(new Completed<>(HAT.with(PAYMENT)));
      }
    });
  }

  @Test
  void anIdIsNotReusedWhileASignalOfTheEarlierSagaIsStored() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      orders.hooks.put(
          "reserve",
          () -> {
            throw new StepRefusedException("sold out");
          });
      orders.pay(sagas, "17");
      sagas.run("17", HAT);
      orders.settle();
      orders.skip(Duration.ofDays(8));
      assertThatIllegalStateException()
          .isThrownBy(() -> sagas.run("17", HAT))
          .withMessageContaining("while task 'signal/paid/17' of the earlier saga is stored");
      orders.start(sagas, "17");
      orders.settle();
      assertThat(sagas.find("17").orElseThrow()).isInstanceOf(Parked.class);
    });
  }
}
