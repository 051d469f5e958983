package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.HAT;
import static dev.synod.patterns.saga.Orders.PAYMENT;
import static dev.synod.patterns.saga.Orders.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.saga.Orders.Order;
import dev.synod.patterns.saga.Orders.Payment;
import dev.synod.patterns.saga.SagaOutcome.Compensated;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances of this version and of earlier releases share a store, as during a deployment. */
class SagaDeploymentTest {

  private static final String KEY = "saga/order/17";

  private final Orders orders = new Orders();
  private final Saga<Order> plain = orders.reserved.pivot("ship", orders::act);

  private ReleasedInstance released(String commit) throws ReflectiveOperationException {
    return ReleasedInstance.of(commit, orders.entries, orders.host, orders.effects);
  }

  @ParameterizedTest
  @ValueSource(strings = {"af4c9a05", "4b79ef9e"})
  void aReleasedInstanceReadsAWaitingSagaAndLeavesItAlone(String commit) {
    orders.threads.run(() -> {
      // Apart from the mark of its wait, this is the definition that the released instance has.
      Saga<Order> waiting =
          Saga.of("order", Order.class)
              .await("reserve", Payment.class, Duration.ofDays(900), Order::with)
              .pivot("ship", orders::act);
      Sagas<Order> sagas = orders.idle(waiting);
      sagas.run("17", HAT);
      Entry before = orders.entries.read(KEY).orElseThrow();
      ReleasedInstance released = released(commit);
      for (int years = 0; years < 2; years++) {
        assertThat(released.recover()).isZero();
        assertThat(released.find("17")).startsWith("UnderWay").contains("reserve?,ship!");
        assertThat(released.problems()).isEmpty();
        orders.skip(Duration.ofDays(400));
      }
      assertThat(orders.entries.read(KEY).orElseThrow().revision()).isEqualTo(before.revision());

      sagas.signal(orders.connect(true), "17", "reserve", PAYMENT);
      orders.running(waiting);
      orders.settle();
      assertThat(orders.effects).containsExactly("ship");
      assertThat(released.find("17")).startsWith("Completed").contains("paid=2000");
    });
  }

  @Test
  void theOperatorOfAReleaseListsAndCancelsAWaitingSagaButCannotSkipItsWait() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.prepaid);
      sagas.run("17", HAT);
      ReleasedInstance released = released("4b79ef9e");
      assertThat(released.open()).containsExactly(KEY);
      assertThatIllegalArgumentException().isThrownBy(() -> released.skip(KEY));
      assertThat(released.cancel(KEY)).isTrue();
      assertThat(orders.operator().findOpen(KEY).orElseThrow().interventions()).hasSize(1);
      orders.recover();
      assertThat(sagas.find("17").orElseThrow()).isInstanceOf(Compensated.class);
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.TOO_LATE);
      orders.skip(TIMEOUT);
      assertThat(orders.effects).containsExactly("reserve", "-reserve");
    });
  }

  /** Stores a group in which one branch has changed the data, and the other waits for a retry. */
  private Sagas<Order> halfwayThroughAGroup() throws InterruptedException {
    orders.hooks.put(
        "pack",
        () -> {
          throw new IOException("no boxes");
        });
    Saga<Order> saga =
        orders
            .reserved
            .parallel(group ->
                group
                    .step("charge", (o, key) -> orders.act(o, key).with(PAYMENT), orders::undo)
                    .step("pack", orders::act, orders::undo))
            .pivot("ship", orders::act)
            .withForwardRecovery(1_000);
    Orders.Process mortal = orders.process();
    mortal.diesAtWrite = 4;
    assertThatThrownBy(() -> mortal.idle(saga, List.of()).run("17", HAT))
        .isInstanceOf(StoreException.class);
    orders.recover();
    orders.hooks.clear();
    GroupProgress stored =
        Progress.decode(KEY, orders.entries.read(KEY).orElseThrow().value()).group();
    assertThat(stored.done()).containsExactly(0);
    assertThat(stored.before()).isPresent();
    return orders.idle(saga);
  }

  @ParameterizedTest
  @ValueSource(strings = {"af4c9a05", "4b79ef9e"})
  void aReleasedInstanceReadsAHalfFinishedGroupAndLeavesItAlone(String commit) {
    orders.threads.run(() -> {
      Sagas<Order> sagas = halfwayThroughAGroup();
      ReleasedInstance released = released(commit);
      assertThat(released.recover()).isZero();
      assertThat(released.find("17")).startsWith("UnderWay").contains("reserve,charge&pack,ship!");
      assertThat(released.problems()).isEmpty();
      assertThat(sagas.recover()).isOne();
      assertThat(orders.effects).containsExactly("reserve", "charge", "pack", "ship");
      assertThat(released.find("17")).startsWith("Completed").contains("paid=2000");
    });
  }

  @Test
  void allBranchesAreCompensatedAfterTheOperatorOfAReleaseCancelsAHalfFinishedGroup() {
    orders.threads.run(() -> {
      Sagas<Order> sagas = halfwayThroughAGroup();
      ReleasedInstance released = released("4b79ef9e");
      assertThat(released.cancel(KEY)).isTrue();
      orders.recover();
      assertThat(sagas.recover()).isOne();
      assertThat(orders.effects).containsExactly("reserve", "charge", "-charge", "-reserve");
      assertThat(released.find("17")).startsWith("Compensated").contains("paid=2000");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"af4c9a05", "4b79ef9e"})
  void aReleasedInstanceFinishesAStartedSagaWithoutWaits(String commit) {
    orders.threads.run(() -> {
      Orders.Process mortal = orders.process();
      mortal.diesAtWrite = 2;
      mortal.lastWriteTakesEffect = true;
      orders.start(mortal.running(plain), "17");
      orders.recover();
      assertThat(released(commit).recover()).isOne();
      Sagas<Order> sagas = orders.running(plain);
      orders.settle();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT));
      assertThat(orders.effects).containsExactly("reserve", "released ship");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"af4c9a05", "4b79ef9e"})
  void aSagaOfAReleaseContinuesAndCanBeMigratedToADefinitionThatWaits(String commit) {
    orders.threads.run(() -> {
      released(commit).park("17");
      SagaOperator operator = orders.operator();
      operator.retry(operator.parked().getFirst(), "Ada");
      Sagas<Order> sagas =
          orders.running(
              plain
                  .await("paid", Payment.class, TIMEOUT, Order::with, order -> order)
                  .replacing("reserve,ship!", Order.class, at -> at));
      orders.pay(sagas, "17");
      orders.recover();
      assertThat(sagas.find("17")).contains(new Completed<>(new Order("", 2_000, Instant.EPOCH)));
      assertThat(orders.effects).containsExactly("released reserve", "ship");
    });
  }
}
