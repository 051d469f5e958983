package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.conformance.MortalStore;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.saga.Shop.Order;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A saga that cannot be read, of a later version for instance, among others that can. */
class SagaRecoveryTest {

  private static final String BROKEN = "saga/checkout/16";
  private static final Duration LEAST = Limits.STANDARD.leastLease();

  private final Shop shop = new Shop();

  /** The broken one is the first that is due. */
  private void leaveABrokenOneAndAnother() {
    Duration lease = Duration.ofSeconds(1);
    shop.memory.apply(
        Operation.claim(BROKEN, new Nonce(1, 1), Bytes.utf8("\7"), lease, Duration.ofDays(1)));
    shop.memory.apply(TakeOver.begin("17", shop.checkout, Shop.HAT));
    shop.sleepPastLease();
  }

  @Test
  void oneThatCannotBeReadIsToldAndDoesNotKeepOthersFromTheirEnd() {
    shop.host.run(() -> {
      leaveABrokenOneAndAnother();

      assertThatIllegalArgumentException()
          .isThrownBy(() -> shop.sagas().recover())
          .withMessage(
              "unreadable sagas: 1; first error: saga '%s' has format 7, expected 1", BROKEN);
      assertThat(shop.sagas().find("17")).get().isInstanceOf(SagaOutcome.Compensated.class);
    });
  }

  @Test
  void aStoreThatDoesNotFindWhatIsDueIsRefusedAtOnce() {
    CoordinationStore plain = new MortalStore(shop.memory, 1, false);
    assertThatIllegalStateException()
        .isThrownBy(() -> shop.sagas(plain).recoverEvery(Duration.ofSeconds(1)))
        .withMessage("saga recovery requires a store that supports expiry scans");
  }

  @Test
  void whoeverRecoversInTurnDoesNotGiveUpBecauseOfIt() {
    shop.host.run(() -> {
      leaveABrokenOneAndAnother();
      try (SagaRecovery recovery = shop.sagas().recoverEvery(Duration.ofSeconds(1))) {
        shop.host.sleep(Duration.ofSeconds(2));
        shop.memory.apply(TakeOver.begin("18", shop.checkout, new Order("cap", 1, "")));
        shop.sleepPastLease();
        shop.host.sleep(Duration.ofSeconds(2));

        assertThat(recovery).isNotNull();
        assertThat(shop.sagas().find("18")).get().isInstanceOf(SagaOutcome.Compensated.class);
      }
    });
  }

  /** A whole answer of the store, which this process has to leave alone. */
  @Test
  void manyOfOtherStepsHideNone() {
    Saga<Order> other = Saga.of("checkout", Order.class).then("other", (order, key) -> order);
    shop.host.run(() -> {
      for (int number = 0; number < Limits.STANDARD.rows(); number++) {
        shop.memory.apply(TakeOver.begin("other-" + number, other, Shop.HAT));
      }
      shop.host.sleep(Duration.ofSeconds(1));
      shop.memory.apply(TakeOver.begin("17", shop.checkout, Shop.HAT));
      shop.sleepPastLease();

      assertThat(shop.sagas().recover()).isOne();
    });
  }

  @Test
  void whatIsOverIsForgottenHoweverMuchItIs() {
    shop.host.run(() -> {
      for (int number = 0; number < 2 * Limits.STANDARD.rows(); number++) {
        shop.memory.apply(
            Operation.claim(
                "over/" + number, new Nonce(1, number), Bytes.EMPTY, LEAST, Duration.ZERO));
      }
      shop.host.sleep(Duration.ofSeconds(1));
      shop.sagas().recover();

      assertThat(shop.memory.byKey("over/", "", 1)).isEmpty();
    });
  }

  private Sagas<Order> forgetful() {
    SagaOptions usual = Shop.OPTIONS;
    SagaOptions options =
        new SagaOptions(
            usual.lease(), Duration.ofHours(1), usual.attempts(), usual.backoff(), true);
    return new Sagas<>(Leases.over(shop.memory, shop.host), options, shop.checkout, List.of());
  }

  /** Participants still know the steps of the first one. */
  @Test
  void anIdThatIsUsedAgainAfterTheRetentionStandsForANewSaga() {
    shop.host.run(() -> {
      for (boolean recovered : new boolean[] {false, true}) {
        forgetful().run("17", Shop.HAT);
        assertThat(forgetful().run("17", Shop.HAT)).isInstanceOf(SagaOutcome.Completed.class);
        assertThat(shop.effects).containsExactly("stock", "card", "parcel", "letter");
        shop.effects.clear();

        shop.host.sleep(Duration.ofHours(2));
        if (recovered) {
          forgetful().recover();
        }
        assertThat(forgetful().find("17")).isEmpty();
      }
      forgetful().run("17", Shop.HAT);
      assertThat(shop.effects).containsExactly("stock", "card", "parcel", "letter");
    });
  }

  @Test
  @Large
  void manyThatHaveEndedHideNone() {
    shop.host.run(() -> {
      for (int number = 0; number <= Limits.STANDARD.rows(); number++) {
        forgetful().run("order-" + number, Shop.HAT);
      }
      shop.host.sleep(Duration.ofHours(2));
      shop.memory.apply(TakeOver.begin("17", shop.checkout, Shop.HAT));
      shop.sleepPastLease();

      assertThat(forgetful().recover()).isOne();
      assertThat(shop.memory.due("saga/", 10)).isEmpty();
    });
  }

  /** Their compensations take a minute each, as long as their participant is away. */
  @Test
  void severalAreAtWorkAtATime() {
    shop.hooks.put("-stock", () -> shop.host.sleep(Duration.ofMinutes(1)));
    shop.host.run(() -> {
      for (int number = 0; number < 20; number++) {
        shop.memory.apply(TakeOver.begin("order-" + number, shop.checkout, Shop.HAT));
      }
      shop.sleepPastLease();
      long began = shop.host.nanoTime();

      assertThat(shop.sagas().recover()).isEqualTo(20);
      assertThat(Duration.ofNanos(shop.host.nanoTime() - began)).isLessThan(Duration.ofMinutes(2));
    });
  }

  @Test
  void onlyAClosedStoreEndsTheRecovery() {
    shop.host.run(() -> {
      RefusingStore store = new RefusingStore(shop.memory);
      store.refuse(new StoreException("password authentication failed", false, null));
      shop.memory.apply(TakeOver.begin("17", shop.checkout, Shop.HAT));
      shop.sleepPastLease();
      shop.sagas(store).recoverEvery(Duration.ofSeconds(1));
      shop.host.sleep(Duration.ofMinutes(10));
      assertThat(shop.sagas().find("17")).get().isInstanceOf(SagaOutcome.UnderWay.class);

      store.answer();
      shop.host.sleep(Duration.ofMinutes(2));
      assertThat(shop.sagas().find("17")).get().isInstanceOf(SagaOutcome.Compensated.class);

      store.refuse(StoreException.closed());
      shop.host.sleep(Duration.ofMinutes(2));
      int asked = store.refusals();
      shop.host.sleep(Duration.ofHours(1));
      assertThat(asked).isEqualTo(store.refusals()).isOne();
    });
  }

  /** More of them than are at work at once. */
  @Test
  void compensationsThatHangKeepNoOtherSagaWaiting() {
    shop.hooks.put("-stock", () -> shop.host.signal().awaitUntil(inAnHour()));
    shop.host.run(() -> {
      for (int number = 0; number < 50; number++) {
        shop.memory.apply(TakeOver.begin("order-" + number, shop.checkout, Shop.HAT));
      }
      shop.sleepPastLease();
      shop.sagas().recoverEvery(Duration.ofSeconds(1));
      shop.host.sleep(Duration.ofMinutes(1));
      shop.hooks.clear();
      shop.memory.apply(TakeOver.begin("17", shop.checkout, Shop.HAT));
      shop.sleepPastLease();
      shop.host.sleep(Duration.ofSeconds(10));

      assertThat(shop.sagas().find("17")).get().isInstanceOf(SagaOutcome.Compensated.class);
    });
  }

  private long inAnHour() {
    return shop.host.nanoTime() + Duration.ofHours(1).toNanos();
  }

  @Test
  @Large
  void sagasOfUnknownStepsAreToldOnceADay() {
    Saga<Order> earlier = Saga.of("checkout", Order.class).then("other", (order, key) -> order);
    List<TransactionEvent> told = new ArrayList<>();
    shop.host.run(() -> {
      shop.memory.apply(TakeOver.begin("17", earlier, Shop.HAT));
      shop.sleepPastLease();
      new Sagas<>(shop.leases(told::add), Shop.OPTIONS, shop.checkout, List.of())
          .recoverEvery(Duration.ofSeconds(10));
      shop.host.sleep(Duration.ofHours(30));

      TransactionEvent unknown =
          new TransactionEvent.SagaUnreadable(
              "checkout",
              "saga/checkout/17",
              "this process has no definition with the steps other+");
      assertThat(told).containsExactly(unknown, unknown);
    });
  }

  /** Also by processes that run for less than a day. */
  @Test
  void parkedSagasAreToldAgainEachDay() {
    shop.hooks.put(
        "letter",
        () -> {
          throw new StepRefusedException("no paper");
        });
    List<TransactionEvent> told = new ArrayList<>();
    shop.host.run(() -> {
      shop.sagas().run("17", Shop.HAT);
      new Sagas<>(shop.leases(told::add), Shop.OPTIONS, shop.checkout, List.of())
          .recoverEvery(Duration.ofSeconds(10));
      TransactionEvent parked = new TransactionEvent.SagaParked("checkout", "letter");
      shop.host.sleep(Duration.ofHours(20));
      assertThat(told).containsExactly(parked);
      shop.host.sleep(Duration.ofHours(10));
      assertThat(told).containsExactly(parked, parked);
    });
  }
}
