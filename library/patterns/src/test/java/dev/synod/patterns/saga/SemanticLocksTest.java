package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.MortalStore;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Shop.Order;
import dev.synod.patterns.store.CoordinationStore;
import java.util.List;
import org.junit.jupiter.api.Test;

class SemanticLocksTest {

  private final Shop shop = new Shop();
  private final SemanticLocks locks = new SemanticLocks(Leases.over(shop.memory, shop.host));

  /** Holds an item, and then does something. */
  private Sagas<Order> sagas(StepAction<Order> change) {
    return sagas(shop.memory, change);
  }

  private Sagas<Order> sagas(CoordinationStore store, StepAction<Order> change) {
    Saga<Order> saga =
        Saga.of("change", Order.class)
            .step("hold", locks.take(Order::item), locks.none())
            .step("change", change, (order, key) -> {});
    return new Sagas<>(Leases.over(store, shop.host), Shop.OPTIONS, saga, List.of());
  }

  @Test
  void whatASagaHoldsNoOtherTakesUntilItIsOver() {
    shop.host.run(() -> {
      Sagas<Order> plain = sagas((order, key) -> order);
      Sagas<Order> meeting =
          sagas((order, key) -> {
            assertThat(locks.holder("hat")).contains("saga/change/1");
            assertThat(plain.run("2", Shop.HAT))
                .isEqualTo(
                    new SagaOutcome.Compensated<>(
                        Shop.HAT, "hold: 'hat' is held by saga/change/1"));
            return order;
          });

      assertThat(meeting.run("1", Shop.HAT)).isInstanceOf(SagaOutcome.Completed.class);

      assertThat(locks.holder("hat")).isEmpty();
      assertThat(plain.run("3", Shop.HAT)).isInstanceOf(SagaOutcome.Completed.class);
    });
  }

  @Test
  void whatASagaHoldsStaysHeldWhileNobodyIsAtWorkOnIt() {
    shop.host.run(() -> {
      MortalStore mortal = new MortalStore(shop.memory, Integer.MAX_VALUE, false);
      sagas(
              mortal,
              (order, key) -> {
                mortal.die();
                return order;
              })
          .run("1", Shop.HAT);
      shop.sleepPastLease();
      assertThat(locks.holder("hat")).contains("saga/change/1");

      assertThat(sagas((order, key) -> order).recover()).isOne();

      assertThat(locks.holder("hat")).isEmpty();
    });
  }

  /** A process that was taken over, and takes the resource when its saga is over. */
  @Test
  void whoeverTakesTooLateHoldsNothing() {
    shop.host.run(() -> {
      assertThat(sagas((order, key) -> order).run("1", Shop.HAT))
          .isInstanceOf(SagaOutcome.Completed.class);

      locks.<Order>take(Order::item).run(Shop.HAT, new StepKey("change", "1", "hold"));

      assertThat(locks.holder("hat")).isEmpty();
    });
  }
}
