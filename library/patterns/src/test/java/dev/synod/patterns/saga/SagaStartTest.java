package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.HAT;
import static dev.synod.patterns.saga.Orders.PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Orders.Order;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import dev.synod.patterns.saga.SagaOutcome.UnderWay;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SagaStartTest {

  private final Orders orders = new Orders();
  private final Saga<Order> plain = orders.reserved.pivot("ship", orders::act);

  @Test
  void aStartCommitsWithItsCaller() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(plain);
      try (Connection connection = orders.connect(false)) {
        assertThat(sagas.start(connection, "lost", HAT)).isTrue();
        connection.rollback();
        sagas.start(connection, "17", HAT);
        orders.settle();
        assertThat(orders.effects).isEmpty();
        connection.commit();
      }
      assertThat(sagas.await("17", Duration.ofMinutes(1))).contains(new Completed<>(HAT));
      assertThat(sagas.find("lost")).isEmpty();
      assertThat(orders.start(sagas, "17")).isFalse();
    });
  }

  @Test
  void aProducerStartsSignalsAndFindsASagaButRunsNothing() {
    orders.threads.run(() -> {
      Orders.Process process = orders.process();
      process.queues.start();
      Sagas<Order> producer =
          Sagas.producer(process.leases, Shop.OPTIONS, process.queues, orders.prepaid);
      orders.start(producer, "17");
      orders.pay(producer, "17");
      assertThat(producer.await("17", Duration.ofSeconds(5)))
          .contains(new UnderWay<>("waiting for a worker"));
      assertThatIllegalStateException().isThrownBy(() -> producer.run("18", HAT));
      assertThatIllegalStateException().isThrownBy(producer::recover);
      orders.running(orders.prepaid);
      assertThat(producer.await("17", Duration.ofMinutes(1)))
          .contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  @Test
  void aStartAndARunWithOneIdAreOneSaga() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(plain);
      orders.start(sagas, "17");
      sagas.run("17", HAT);
      orders.running(plain);
      orders.settle();
      assertThat(orders.effects).containsExactly("reserve", "ship");
      assertThat(orders.tasks(TaskState.COMPLETED)).hasSize(1);
    });
  }

  @Test
  void aStartIsNotLostIfTheEntryThatItFindsIsWithdrawn() {
    orders.threads.run(() -> {
      Leases leases = orders.process().leases;
      Mutation first = SagaRunner.put(Limits.STANDARD, Shop.OPTIONS, Progress.begin(plain, HAT));
      orders.entries.apply(new Operation("saga/order/17", leases.nonce(), Guard.absent(), first));
      Sagas<Order> sagas = orders.running(plain);
      orders.start(sagas, "17");
      orders.settle();
      Entry unconfirmed = orders.entries.read("saga/order/17").orElseThrow();
      orders.entries.apply(Operation.release(unconfirmed, leases.nonce()));
      assertThat(sagas.await("17", Duration.ofMinutes(1))).contains(new Completed<>(HAT));
    });
  }

  @Test
  void aStartThatOutlivesItsSagaRunsItAgainOnlyIfAnOperatorSaysSo() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(plain);
      orders.start(sagas, "17");
      sagas.run("17", HAT);
      orders.skip(Duration.ofDays(8));
      orders.running(plain);
      orders.settle();
      assertThat(orders.effects).containsExactly("reserve", "ship");
      assertThat(orders.deadLetters()).singleElement().asString().contains("may have run");
      StoredTask dead = orders.tasks(TaskState.DEAD).getFirst();
      orders.tasks.resolve(dead, TaskStore.Resolution.RETRY, "retry by Ada");
      orders.settle();
      assertThat(orders.effects).hasSize(4);
    });
  }

  @Test
  void aStartThatAWorkerDoesNotKnowIsReportedAndLeftToAnother() {
    orders.threads.run(() -> {
      orders.running(plain);
      Sagas<Order> newer = orders.idle(orders.prepaid);
      orders.start(newer, "17");
      orders.pay(newer, "17");
      orders.settle();
      orders.skip(Duration.ofDays(2));
      assertThat(orders.deadLetters()).isEmpty();
      assertThat(orders.events)
          .containsExactly(
              new TransactionEvent.SagaUnreadable(
                  "order",
                  "saga/order/17",
                  "this process has no definition with the steps reserve,paid?,pack,ship!"));
      orders.running(orders.prepaid);
      assertThat(newer.await("17", Duration.ofMinutes(10)))
          .contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  @Test
  void slowStepsOccupyABoundedNumberOfThreadsAndLeaveRoomForSignals() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      sagas.run("waiting", HAT);
      orders.slow("reserve", Duration.ofHours(1));
      for (int id = 0; id < SagaWorker.MAX_STARTED + 30; id++) {
        orders.start(sagas, "slow-" + id);
      }
      orders.threads.sleep(Duration.ofSeconds(5));
      assertThat(sagas.running()).isBetween(SagaWorker.MAX_STARTED, SagaWorker.MAX_STARTED + 8);
      orders.pay(sagas, "waiting");
      orders.threads.sleep(Duration.ofMillis(100));
      assertThat(sagas.find("waiting")).contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  @Test
  void stoppingTheQueuesWaitsForStartedSagas() {
    orders.threads.run(() -> {
      Orders.Process process = orders.process();
      Sagas<Order> sagas = process.running(plain);
      orders.slow("reserve", Duration.ofSeconds(20));
      orders.start(sagas, "17");
      orders.settle();
      assertThat(process.queues.stop(Duration.ofSeconds(1))).isFalse();
      process.queues.start();
      assertThat(process.queues.stop(Duration.ofSeconds(30))).isTrue();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT));
    });
  }

  @Test
  void startsAndWaitsRequireQueues() {
    Orders.Process process = orders.process();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Sagas<>(process.leases, Shop.OPTIONS, plain, List.of(orders.prepaid)))
        .withMessageContaining("has a step that waits, which requires task queues");
    Sagas<Order> sagas = new Sagas<>(process.leases, Shop.OPTIONS, plain, List.of());
    assertThatIllegalStateException()
        .isThrownBy(() -> sagas.start("17", HAT))
        .withMessageContaining("use Sagas.over(store, queues, saga)");
  }
}
