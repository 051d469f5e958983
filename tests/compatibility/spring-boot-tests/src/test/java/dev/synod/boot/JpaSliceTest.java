package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.testing.Large;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;

/** Each test runs in a transaction that the slice rolls back. */
@Line.JpaSlice
@Import({Stock.class, Deliveries.class})
@TestPropertySource(
    properties = {
      "synod.store.url=redis://127.0.0.1:1",
      "logging.level.root=error",
      "spring.main.banner-mode=off"
    })
@Large
class JpaSliceTest {

  @Autowired DistributedLock lock;
  @Autowired TransactionalStepGuard guard;
  @Autowired Stock stock;
  @Autowired Tasks<Deliveries.Delivery> deliveries;

  @RepeatedTest(2)
  void aTaskIsVisibleInItsTestAndIsThenRolledBack() {
    assertThat(deliveries.add("1", new Deliveries.Delivery("hat"))).isTrue();

    assertThat(deliveries.find("1").map(deliveries::payload))
        .contains(new Deliveries.Delivery("hat"));
  }

  @Test
  void aServiceCanTakeALock() throws Exception {
    lock.run("stock", () -> stock.add("locked"));

    assertThat(stock.items("locked")).hasSize(1);
  }

  @Test
  void aSagaStepTakesEffectOnce() throws Exception {
    guard.once("key", () -> stock.add("step 1"));
    guard.once("key", () -> stock.add("step 2"));

    assertThat(stock.items("step")).containsExactly("step 1");
  }
}
