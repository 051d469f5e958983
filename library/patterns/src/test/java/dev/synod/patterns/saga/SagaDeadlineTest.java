package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.HAT;
import static dev.synod.patterns.saga.Orders.PAYMENT;
import static dev.synod.patterns.saga.Orders.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Orders.Order;
import dev.synod.patterns.saga.Orders.Payment;
import dev.synod.patterns.saga.SagaOutcome.Compensated;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signals around a deadline that no worker has handled yet. */
class SagaDeadlineTest {

  private final Orders orders = new Orders();

  @Test
  void aSignalAfterTheDeadlineIsTooLateAndAnEarlierOneStillWins() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(orders.prepaid);
      sagas.run("early", HAT);
      sagas.run("late", HAT);
      orders.skip(TIMEOUT.minusSeconds(5));
      assertThat(orders.pay(sagas, "early")).isEqualTo(SignalResult.ACCEPTED);
      orders.skip(Duration.ofSeconds(5));
      assertThat(orders.pay(sagas, "early")).isEqualTo(SignalResult.DUPLICATE);
      assertThat(orders.pay(sagas, "late")).isEqualTo(SignalResult.TOO_LATE);
      assertThat(orders.pay(skewed(Duration.ofDays(-1)), "late"))
          .as("a sender that does not check the deadline")
          .isEqualTo(SignalResult.TOO_LATE);
      orders.running(orders.prepaid);
      orders.settle();
      assertThat(sagas.find("early")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(sagas.find("late").orElseThrow()).isInstanceOf(Compensated.class);
      assertThat(orders.deadLetters()).isEmpty();
    });
  }

  @Test
  void anOperatorsSignalAfterTheDeadlineIsTooLate() {
    orders.threads.run(() -> {
      orders.idle(orders.prepaid).run("17", HAT);
      orders.skip(TIMEOUT);
      SagaOperator operator = orders.operator();
      SagaOperator.Case open = operator.findOpen("saga/order/17").orElseThrow();
      assertThat(operator.signal(open, Map.of("cents", "1"), "Ada"))
          .contains(SignalResult.TOO_LATE);
      orders.running(orders.prepaid);
      orders.settle();
      assertThat(orders.effects).containsExactly("reserve", "-reserve");
    });
  }

  @ParameterizedTest
  @CsvSource({"-60, 240, ACCEPTED", "60, -240, TOO_LATE"})
  void theDatabasesClockDecides(int secondsLate, int skew, SignalResult expected) {
    orders.threads.run(() -> {
      orders.idle(orders.prepaid).run("17", HAT);
      orders.skip(TIMEOUT.plusSeconds(secondsLate));
      assertThat(orders.pay(skewed(Duration.ofSeconds(skew)), "17")).isEqualTo(expected);
    });
  }

  @Test
  void aTimerThatAWorkerHasPostponedStillCountsAsDue() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(orders.prepaid);
      sagas.run("17", HAT);
      orders.running(orders.reserved.sleep("other", TIMEOUT));
      orders.skip(TIMEOUT);
      assertThat(orders.tasks(TaskState.WAITING).getFirst().dueIn()).isPositive();
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.TOO_LATE);
    });
  }

  @Test
  void theTimerIsReadOnlyNearTheDeadlineAndTheSendersClockDecidesIfItIsInvisible() {
    orders.threads.run(() -> {
      List<String> finds = new ArrayList<>();
      TaskStore blind =
          Orders.intercepted(
              TaskStore.class,
              orders.tasks,
              (method, call) ->
                  method.equals("find") && finds.add(method) ? Optional.empty() : call.call());
      TaskRuntime runtime =
          new TaskRuntime(
              blind,
              TaskTransactions.explicit(blind),
              orders.host,
              orders,
              TaskRuntime.Settings.NONE);
      Sagas<Order> sender =
          Sagas.producer(
              orders.process().leases, Shop.OPTIONS, new TaskQueues(runtime), orders.prepaid);
      for (String id : List.of("far", "near", "late")) {
        orders.idle(orders.prepaid).run(id, HAT);
      }
      assertThat(orders.pay(sender, "far")).isEqualTo(SignalResult.ACCEPTED);
      assertThat(finds).isEmpty();
      orders.skip(TIMEOUT.minusMinutes(1));
      assertThat(orders.pay(sender, "near")).isEqualTo(SignalResult.ACCEPTED);
      assertThat(finds).hasSize(1);
      orders.skip(Duration.ofMinutes(1));
      assertThat(orders.pay(sender, "late")).isEqualTo(SignalResult.TOO_LATE);
    });
  }

  @Test
  void theDeadlineOfTheFirstOfTwoWaitsDoesNotRefuseTheSignal() {
    assertReceivedAfterTimeout(
        orders
            .reserved
            .await("paid", Payment.class, TIMEOUT, Order::with, order -> order)
            .await("paid", Payment.class, TIMEOUT, Order::with));
  }

  @Test
  void theDeadlineOfAnotherStepDoesNotRefuseTheSignal() {
    assertReceivedAfterTimeout(
        orders.reserved.sleep("nap", TIMEOUT).await("paid", Payment.class, TIMEOUT, Order::with));
  }

  @Test
  void aSignalIsReceivedIfItsInstantPassesBeforeTheWaitBegins() {
    assertReceivedAfterTimeout(
        orders
            .reserved
            .sleep("nap", TIMEOUT)
            .await("paid", Payment.class, Order::shipAt, Order::with));
  }

  private void assertReceivedAfterTimeout(Saga<Order> saga) {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(saga);
      sagas.run("17", HAT);
      orders.skip(TIMEOUT);
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.ACCEPTED);
      orders.running(saga);
      orders.settle();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  private Sagas<Order> skewed(Duration skew) {
    Host host =
        Orders.intercepted(
            Host.class,
            orders.host,
            (method, call) ->
                method.equals("timeOfDay") ? Optional.of(orders.now().plus(skew)) : call.call());
    return Sagas.producer(
        Leases.over(orders.entries, host), Shop.OPTIONS, orders.process().queues, orders.prepaid);
  }
}
