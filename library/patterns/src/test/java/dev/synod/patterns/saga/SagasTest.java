package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.patterns.conformance.FaultyStore;
import dev.synod.patterns.conformance.FaultyStore.Fault;
import dev.synod.patterns.conformance.MortalStore;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.saga.Shop.Order;
import dev.synod.patterns.store.Guard;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SagasTest {

  private static final Order SENT = new Order("hat", 2_000, "parcel of 17");

  private final Shop shop = new Shop();

  @Test
  void allStepsSucceedInTheirOrderAndHandOnTheirData() {
    shop.host.run(() -> {
      assertThat(shop.sagas().run("17", Shop.HAT)).isEqualTo(new SagaOutcome.Completed<>(SENT));
      assertThat(shop.effects).containsExactly("stock", "card", "parcel", "letter");
    });
  }

  @Test
  void aSagaThatIsOverIsNotBegunAgain() {
    shop.host.run(() -> {
      shop.sagas().run("17", Shop.HAT);

      assertThat(shop.sagas().run("17", new Order("two hats", 1, "")))
          .isEqualTo(new SagaOutcome.Completed<>(SENT));
      assertThat(shop.sagas().find("17")).contains(new SagaOutcome.Completed<>(SENT));
      assertThat(shop.sagas().find("18")).isEmpty();
      assertThat(shop.effects).hasSize(4);
    });
  }

  /** A timeout does not tell whether the card was charged. */
  @Test
  void whateverAStepThrowsItIsUndoneWithAllBeforeItInReverseOrder() {
    shop.hooks.put(
        "after card",
        () -> {
          throw new IOException("timed out");
        });
    shop.host.run(() -> {
      assertThat(shop.sagas().run("17", Shop.HAT))
          .isEqualTo(
              new SagaOutcome.Compensated<>(Shop.HAT, "card: java.io.IOException: timed out"));
      assertThat(shop.effects).containsExactly("stock", "card", "-card", "-stock");
    });
  }

  @Test
  void dataThatCannotBeStoredParkTheSagaAndAreShownToNobody() {
    Order large = new Order("hat".repeat(1 << 20), 2_000, "");
    Saga<Order> tailor =
        Saga.of("checkout", Order.class)
            .step("stock", (order, key) -> large, (order, key) -> shop.effects.add(order.item()));
    shop.host.run(() -> {
      Leases leases = Leases.over(shop.memory, shop.host);
      Sagas<Order> sagas = new Sagas<>(leases, Shop.OPTIONS, tailor, List.of());
      SagaOutcome<Order> told = sagas.run("17", Shop.HAT);

      assertThat(told).isInstanceOf(SagaOutcome.Parked.class).isEqualTo(sagas.find("17").get());
      assertThat(shop.effects).isEmpty();

      shop.operator().cancel(shop.operator().parked().getFirst(), "ann");
      assertThat(sagas.await("17", Duration.ofMinutes(1)))
          .contains(new SagaOutcome.Compensated<>(Shop.HAT, "cancelled by ann"));
      assertThat(shop.effects).containsExactly("hat");
    });
  }

  @Test
  void aPivotThatRefusesIsNotUndone() {
    shop.hooks.put(
        "parcel",
        () -> {
          throw new StepRefusedException("no such street");
        });
    shop.host.run(() -> {
      assertThat(shop.sagas().run("17", Shop.HAT)).isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(shop.effects).containsExactly("stock", "card", "-card", "-stock");
    });
  }

  @Test
  void aPivotOfUnknownOutcomeIsTriedUntilItIsKnown() {
    int[] failures = {3};
    shop.hooks.put(
        "after parcel",
        () -> {
          throw new IOException("timed out");
        });
    shop.hooks.put(
        "parcel",
        () -> {
          if (--failures[0] > 0) {
            throw new IOException("away");
          }
        });
    shop.host.run(() -> {
      assertThat(shop.sagas().run("17", Shop.HAT)).isEqualTo(new SagaOutcome.Completed<>(SENT));
      assertThat(shop.effects).containsExactly("stock", "card", "parcel", "letter");
    });
  }

  private void failAlways(String step) {
    shop.hooks.put(
        step,
        () -> {
          throw new IOException("away");
        });
  }

  private Case parked() {
    List<Case> cases = shop.operator().list("", 10).cases();
    assertThat(cases).hasSize(1);
    return cases.getFirst();
  }

  @Test
  void aStepThatHasToSucceedAndDoesNotWaitsForAnOperator() {
    failAlways("letter");
    shop.host.run(() -> {
      SagaOutcome<Order> parked =
          new SagaOutcome.Parked<>("letter", "letter: java.io.IOException: away");
      assertThat(shop.sagas().run("17", Shop.HAT)).isEqualTo(parked);
      shop.sleepPastLease();
      assertThat(shop.sagas().recover()).as("nobody takes it over").isZero();
      assertThat(shop.sagas().run("17", Shop.HAT)).isEqualTo(parked);

      assertThat(shop.operator().retry(parked(), "ann: the printer is mended")).isTrue();
      shop.hooks.clear();
      shop.host.sleep(Duration.ofSeconds(2));
      assertThat(shop.sagas().recover()).isOne();
      assertThat(shop.sagas().find("17")).contains(new SagaOutcome.Completed<>(SENT));
    });
  }

  @Test
  void whatNobodyCanReadIsListedBesideTheOthers() {
    failAlways("letter");
    shop.host.run(() -> {
      shop.sagas().run("17", Shop.HAT);
      shop.memory.apply(
          StoreUnderTest.put("saga/checkout/16", 1, Guard.absent(), "of a later version"));

      SagaOperator.Page page = shop.operator().list("", 10);

      assertThat(page.cases()).extracting(Case::key).containsExactly("saga/checkout/17");
      assertThat(page.unreadable()).containsExactly("saga/checkout/16");
    });
  }

  @Test
  void anOperatorCanTakeACompensationForDoneAndThatIsRemembered() {
    failAlways("card");
    failAlways("-card");
    failAlways("-stock");
    shop.host.run(() -> {
      assertThat(shop.sagas().run("17", Shop.HAT)).isInstanceOf(SagaOutcome.Parked.class);
      Case card = parked();
      assertThat(card.compensating()).isTrue();
      assertThat(shop.operator().skip(card, "ann: paid back in cash")).isTrue();
      assertThat(shop.operator().skip(card, "bob")).as("seen too late").isFalse();
      shop.host.sleep(Duration.ofSeconds(2));
      assertThat(shop.sagas().recover()).isOne();

      Case stock = parked();
      assertThat(stock.step()).isEqualTo("stock");
      assertThat(stock.interventions()).containsExactly("skip card: ann: paid back in cash");
      assertThat(shop.operator().force(stock, "ann: counted")).isTrue();
      assertThat(shop.sagas().find("17")).get().isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(shop.operator().list("", 10).cases()).isEmpty();
    });
  }

  @Test
  void aCallerWhoGivesUpDoesNotStopIt() {
    shop.host.run(() -> {
      shop.hooks.put(
          "card", () -> shop.host.signal().awaitUntil(shop.host.nanoTime() + 5_000_000_000L));
      Host.Task caller =
          shop.host.start(
              "caller",
              () ->
                  assertThatExceptionOfType(InterruptedException.class)
                      .isThrownBy(() -> shop.sagas().run("17", Shop.HAT)));
      shop.host.sleep(Duration.ofSeconds(1));
      caller.interrupt();
      shop.host.sleep(Duration.ofSeconds(20));

      assertThat(shop.sagas().find("17")).get().isInstanceOf(SagaOutcome.Compensated.class);
      assertThat(shop.effects).containsExactly("stock", "-stock");
    });
  }

  /** Its step takes longer than its lease, which nobody renews while the process is paused. */
  @Test
  void whoeverWasTakenOverWritesNothingMore() {
    shop.host.run(() -> {
      shop.hooks.put("after stock", () -> shop.memory.apply(TakeOver.of(shop.memory, "17")));

      assertThat(shop.sagas().run("17", Shop.HAT))
          .isEqualTo(new SagaOutcome.UnderWay<>("another process has taken over the saga"));
      assertThat(shop.effects).containsExactly("stock");
    });
  }

  /** What is half done has to be undone, whoever has not heard that it is his. */
  @Test
  void aTakeOverWithoutAnAnswerForgetsNothing() {
    MortalStore mortal = new MortalStore(shop.memory, Integer.MAX_VALUE, false);
    shop.hooks.put("card", mortal::die);
    shop.host.run(() -> {
      shop.sagas(mortal).run("17", Shop.HAT);
      shop.sleepPastLease();
      Sagas<Order> deaf = shop.sagas(new FaultyStore(shop.memory, () -> Fault.LOST_REPLY));
      assertThat(deaf.recover()).isZero();

      shop.sleepPastLease();
      assertThat(shop.sagas().recover()).isOne();
      assertThat(shop.effects).containsExactly("stock", "card", "-card", "-stock");
    });
  }

  @Test
  void aSagaOfOtherStepsIsLeftToThoseWhoHaveThem() {
    Saga<Order> earlier =
        Saga.of("checkout", Order.class)
            .then("letter", (order, key) -> new Order(order.item(), order.cents(), "by the old"));
    shop.host.run(() -> {
      Leases leases = Leases.over(shop.memory, shop.host);
      shop.memory.apply(TakeOver.begin("17", earlier, Shop.HAT));
      shop.sleepPastLease();
      assertThat(shop.sagas().recover()).isZero();
      assertThat(shop.sagas().run("17", Shop.HAT))
          .isEqualTo(
              new SagaOutcome.UnderWay<>("this process has no definition with the steps letter+"));

      Sagas<Order> both = new Sagas<>(leases, Shop.OPTIONS, shop.checkout, List.of(earlier));
      assertThat(both.recover()).isOne();
      assertThat(both.find("17"))
          .contains(new SagaOutcome.Completed<>(new Order("hat", 2_000, "by the old")));
    });
  }

  @Test
  void stepsInAnOrderThatCannotBeUndoneAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shop.checkout.step("more", (order, key) -> order, (order, key) -> {}))
        .withMessageContaining("follows 'letter', which cannot be compensated");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shop.checkout.then("card", (order, key) -> order))
        .withMessageContaining("step names must be unique");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Saga.of("a/b", Order.class))
        .withMessageContaining("saga name 'a/b'");
  }

  @Test
  void aStoreThatMayForgetASagaIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Sagas.over(shop.memory, shop.checkout))
        .withMessageContaining("SINGLE_NODE replication and MEMORY durability");
  }
}
