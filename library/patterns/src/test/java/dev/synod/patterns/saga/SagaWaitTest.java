package dev.synod.patterns.saga;

import static dev.synod.patterns.saga.Orders.HAT;
import static dev.synod.patterns.saga.Orders.PAYMENT;
import static dev.synod.patterns.saga.Orders.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Orders.Order;
import dev.synod.patterns.saga.Orders.Payment;
import dev.synod.patterns.saga.SagaOutcome.Compensated;
import dev.synod.patterns.saga.SagaOutcome.Completed;
import dev.synod.patterns.saga.SagaOutcome.Parked;
import dev.synod.patterns.saga.SagaOutcome.UnderWay;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Capabilities.Revisions;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SagaWaitTest {

  private final Orders orders = new Orders();

  @Test
  void aSagaSleepsUntilATimeInItsDataEvenBeyondTheLongestLease() {
    orders.threads.run(() -> {
      Saga<Order> saga =
          Saga.of("order", Order.class).sleep("until-due", Order::shipAt).then("ship", orders::act);
      Sagas<Order> sagas = orders.running(saga);
      Order later = new Order("hat", 0, Instant.parse("1975-01-01T00:00:00Z"));
      assertThat(sagas.run("past", HAT)).isEqualTo(new Completed<>(HAT));
      sagas.run("17", later);
      for (int year = 0; year < 4; year++) {
        orders.skip(Duration.ofDays(400));
        orders.recover();
        assertThat(sagas.find("17"))
            .contains(new UnderWay<>("sleeping until 1975-01-01T00:00:00Z"));
        assertThat(orders.entries.read("saga/order/17").orElseThrow().held()).isTrue();
      }
      orders.skip(Duration.between(orders.now(), later.shipAt()));
      assertThat(sagas.find("17")).contains(new Completed<>(later));
    });
  }

  @Test
  void afterThePivotATimeoutMustContinue() {
    Saga<Order> shipped = orders.reserved.pivot("ship", orders::act);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shipped.await("paid", Payment.class, TIMEOUT, Order::with))
        .withMessageContaining("a timeout of 'paid' cannot compensate the saga after step 'ship'");
    orders.threads.run(() -> {
      Order unpaid = new Order("unpaid", 0, Instant.EPOCH);
      Sagas<Order> sagas =
          orders.running(shipped.await("paid", Payment.class, TIMEOUT, Order::with, o -> unpaid));
      sagas.run("17", HAT);
      orders.skip(TIMEOUT);
      assertThat(sagas.find("17")).contains(new Completed<>(unpaid));
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.TOO_LATE);
    });
  }

  @Test
  void invalidWaitsAreRejected() {
    Saga<Order> once = orders.reserved.await("paid", Payment.class, TIMEOUT, Order::with);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> once.await("paid", Payment.class, TIMEOUT, Order::with))
        .withMessageContaining("the earlier wait continues after its timeout");
    assertThatIllegalArgumentException().isThrownBy(() -> once.sleep("reserve", TIMEOUT));
    assertThatIllegalArgumentException().isThrownBy(() -> once.sleep("a?", TIMEOUT));
    assertThatIllegalArgumentException().isThrownBy(() -> once.sleep("a", TIMEOUT.negated()));
    assertThatIllegalArgumentException().isThrownBy(() -> once.sleep("a", Duration.ofDays(3661)));
  }

  @Test
  void waitsThatWouldOutlastTheMemoryOfParticipantsAreRejectedOrParked() {
    Saga<Order> fixed =
        orders.reserved.sleep("a", Duration.ofDays(40)).sleep("b", Duration.ofDays(21));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> orders.idle(fixed))
        .withMessageContaining("StepGuard forgets a step after 90 days");
    orders.idle(fixed.withCompensationWindow(Duration.ofDays(61)));
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.running(orders.reserved.sleep("until-due", Order::shipAt));
      Order soon = new Order("hat", 0, orders.now().plus(Duration.ofDays(60)));
      Order late = new Order("hat", 0, orders.now().plus(Duration.ofDays(61)));
      assertThat(sagas.run("soon", soon)).isInstanceOf(UnderWay.class);
      assertThat(sagas.run("late", late))
          .isInstanceOfSatisfying(
              Parked.class, parked -> assertThat(parked.reason()).contains("StepGuard forgets"));
    });
  }

  @Test
  void aSemanticLockIsHeldAcrossAWait() {
    orders.threads.run(() -> {
      SemanticLocks locks = new SemanticLocks(orders.process().leases);
      Sagas<Order> sagas =
          orders.running(
              Saga.of("order", Order.class)
                  .step("hold", locks.take(Order::item), locks.none())
                  .await("paid", Payment.class, TIMEOUT, Order::with));
      sagas.run("17", HAT);
      orders.skip(Duration.ofDays(2));
      assertThat(sagas.run("18", HAT)).isInstanceOf(Compensated.class);
      orders.skip(Duration.ofDays(1));
      assertThat(locks.holder("hat")).isEmpty();
    });
  }

  @Test
  void aWaitingSagaContinuesWithItsEarlierDefinitionOrIsMigrated() {
    orders.threads.run(() -> {
      Sagas<Order> old = orders.idle(orders.prepaid);
      old.run("kept", HAT);
      old.run("migrated", HAT);
      Saga<Order> newer =
          orders
              .reserved
              .await("paid", Payment.class, TIMEOUT, Order::with)
              .pivot("post", orders::act);
      Orders.Process keeping = orders.process();
      orders.pay(keeping.idle(newer, List.of(orders.prepaid)), "kept");
      keeping.queues.start();
      orders.settle();
      keeping.queues.close();
      assertThat(orders.effects).endsWith("pack", "ship");

      Sagas<Order> sagas =
          orders.running(newer.replacing("reserve,paid?,pack,ship!", Order.class, at -> at));
      orders.pay(sagas, "migrated");
      orders.settle();
      assertThat(sagas.find("migrated")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.effects).endsWith("ship", "post");
    });
  }

  @Test
  void aMigrationAwayFromTheWaitIsReportedAndLosesNothing() {
    orders.threads.run(() -> {
      Sagas<Order> old = orders.idle(orders.prepaid);
      old.run("17", HAT);
      orders.pay(old, "17");
      orders.running(
          orders
              .reserved
              .step("pack", orders::act, orders::undo)
              .replacing(
                  "reserve,paid?,pack,ship!",
                  Order.class,
                  at -> new Saga.Position<>("pack", at.data())));
      orders.skip(TIMEOUT);
      assertThat(orders.events.toString()).contains("expected a wait for the same signal");
      assertThat(orders.effects).containsExactly("reserve");
      orders.running(orders.prepaid);
      assertThat(old.await("17", Duration.ofMinutes(10)))
          .contains(new Completed<>(HAT.with(PAYMENT)));
    });
  }

  /** A store that can skip the sync, and notes the step of each write that does. */
  private CoordinationStore relaxed(Durability durability, List<String> unsynced) {
    return Orders.intercepted(
        CoordinationStore.class,
        orders.entries,
        (method, call) -> {
          if (method.equals("capabilities")) {
            return new Capabilities(
                Replication.SINGLE_NODE, Revisions.CLOCK_SEEDED, durability, Limits.STANDARD);
          }
          Object result =
              method.equals("unforced") ? relaxed(Durability.MEMORY, unsynced) : call.call();
          if (durability == Durability.MEMORY && result instanceof Result.Applied(Entry entry)) {
            Progress progress = Progress.decode(entry.key(), entry.value());
            unsynced.add(progress.isRunnable() ? progress.step() : "waiting");
          }
          return result;
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theBeginningAndTheEndOfAWaitAreSynced(boolean early) {
    orders.threads.run(() -> {
      List<String> unsynced = new ArrayList<>();
      Leases leases = Leases.over(relaxed(Durability.POWER_LOSS, unsynced), orders.host);
      Orders.Process process = orders.process();
      Sagas<Order> sagas =
          new Sagas<>(leases, Shop.OPTIONS, process.queues, orders.prepaid, List.of());
      if (early) {
        orders.pay(sagas, "17");
      }
      sagas.run("17", HAT);
      orders.pay(sagas, "17");
      process.queues.start();
      orders.settle();
      assertThat(orders.effects).containsExactly("reserve", "pack", "ship");
      assertThat(unsynced).as("only the arrival at the wait").containsExactly("paid");
    });
  }

  private static Stream<Arguments> deaths(int writes) {
    return IntStream.rangeClosed(1, writes)
        .boxed()
        .flatMap(write -> Stream.of(Arguments.of(write, false), Arguments.of(write, true)));
  }

  private static Stream<Arguments> deathsWhileArriving() {
    return deaths(3);
  }

  private static Stream<Arguments> deathsWhileWaking() {
    return deaths(2);
  }

  private static Stream<Arguments> deathsWhileTimingOut() {
    return deaths(5);
  }

  private Orders.Process mortal(int write, boolean takesEffect) {
    Orders.Process process = orders.process();
    process.diesAtWrite = write;
    process.lastWriteTakesEffect = takesEffect;
    return process;
  }

  /** The writes create the entry, add the timer, and record the wait. */
  @ParameterizedTest
  @MethodSource("deathsWhileArriving")
  void aCrashOnTheWayToAWaitNeitherStrandsNorCompensatesTheSaga(int write, boolean takesEffect) {
    orders.threads.run(() -> {
      Saga<Order> saga =
          Saga.of("order", Order.class).sleep("days", TIMEOUT).then("ship", orders::act);
      Orders.Process mortal = mortal(write, takesEffect);
      orders.start(mortal.running(saga), "17");
      orders.settle();
      assertThat(mortal.dead).isTrue();
      Sagas<Order> sagas = orders.running(saga);
      orders.recover();
      assertThat(orders.effects).isEmpty();
      orders.skip(TIMEOUT);
      assertThat(sagas.find("17")).contains(new Completed<>(HAT));
      assertThat(orders.tasks(TaskState.WAITING)).isEmpty();
    });
  }

  /** The writes record the signal, and cancel the timer. */
  @ParameterizedTest
  @MethodSource("deathsWhileWaking")
  void aCrashWhileWakingDoesNotCompensateTheSaga(int write, boolean takesEffect) {
    orders.threads.run(() -> {
      orders.idle(orders.prepaid).run("17", HAT);
      Orders.Process mortal = mortal(write, takesEffect);
      orders.slow("pack", Duration.ofSeconds(1));
      orders.pay(mortal.running(orders.prepaid), "17");
      orders.settle();
      assertThat(mortal.dead).isTrue();
      Sagas<Order> sagas = orders.running(orders.prepaid);
      orders.recover();
      assertThat(sagas.find("17")).contains(new Completed<>(HAT.with(PAYMENT)));
      assertThat(orders.effects).containsExactly("reserve", "pack", "ship");
      assertThat(orders.deadLetters()).isEmpty();
    });
  }

  @ParameterizedTest
  @MethodSource("deathsWhileTimingOut")
  void afterACrashInATimeoutTheSagaDoesWhatTheSenderOfTheSignalIsTold(
      int write, boolean takesEffect) {
    orders.threads.run(() -> {
      Sagas<Order> sagas = orders.idle(orders.prepaid);
      sagas.run("17", HAT);
      Orders.Process mortal = mortal(write, takesEffect);
      mortal.running(orders.prepaid);
      orders.skip(TIMEOUT);
      assertThat(mortal.dead).isTrue();
      assertThat(orders.pay(sagas, "17")).isEqualTo(SignalResult.TOO_LATE);
      orders.running(orders.prepaid);
      orders.recover();
      assertThat(orders.effects).containsExactly("reserve", "-reserve");
    });
  }
}
