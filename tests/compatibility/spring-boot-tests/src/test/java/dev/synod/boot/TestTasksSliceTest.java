package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.task.TestTasks;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.spring.test.AutoConfigureTestTasks;
import dev.synod.testing.Large;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Line.JpaSlice
@AutoConfigureTestTasks
@Import({Stock.class, Deliveries.class})
@TestPropertySource(properties = {"logging.level.root=error", "spring.main.banner-mode=off"})
@Line.Tier
@Large
class TestTasksSliceTest {
  private static final ZoneId ZONE = ZoneId.of("Asia/Tokyo");

  @Autowired TestTasks tasks;
  @Autowired Clock clock;
  @Autowired Stock stock;
  @Autowired Tasks<Deliveries.Delivery> deliveries;
  @Autowired Sagas<Offer> offers;
  @Autowired AtomicInteger reminders;

  record Offer(String item) {}

  @TestConfiguration(proxyBeanMethods = false)
  static class Offers {
    @Bean
    Clock clock() {
      return Clock.system(ZONE);
    }

    @Bean
    AtomicInteger reminders() {
      return new AtomicInteger();
    }

    @Bean
    Sagas<Offer> offers(
        Leases leases, SagaOptions options, TransactionalStepGuard guard, AtomicInteger reminders) {
      Saga<Offer> saga =
          Saga.of("offer", Offer.class)
              .sleep("day", Duration.ofDays(1))
              .step("remind", guard.action(offer -> reminders.incrementAndGet()), (o, key) -> {})
              .await("accepted", Offer.class, Duration.ofDays(2), (offer, signal) -> signal);
      return new Sagas<>(leases, options, saga, List.of());
    }
  }

  /** The repetition reuses the saga's ID, in the same context. */
  @RepeatedTest(2)
  @Transactional(propagation = Propagation.NOT_SUPPORTED)
  void eachTestStartsInThePresentAndCanSkipThreeDays() throws Exception {
    reminders.set(0);
    assertThat(clock.instant()).isBeforeOrEqualTo(Instant.now());
    assertThat(offers.start("17", new Offer("hat"))).isTrue();

    tasks.advance(Duration.ofHours(71));
    assertThat(reminders).hasValue(1);
    assertThat(offers.find("17")).containsInstanceOf(SagaOutcome.UnderWay.class);

    tasks.advance(Duration.ofHours(1));
    assertThat(offers.find("17")).containsInstanceOf(SagaOutcome.Compensated.class);
    assertThat(clock.instant()).isAfter(Instant.now().plus(Duration.ofHours(71)));
    assertThat(clock.getZone()).isEqualTo(ZONE);
  }

  @Test
  void tasksRunOnlyAfterTheTestHasCommitted() {
    deliveries.add("1", new Deliveries.Delivery("committed"));

    assertThatIllegalStateException()
        .isThrownBy(tasks::runDue)
        .withMessageContaining("cannot be used in a transaction");

    TestTransaction.flagForCommit();
    TestTransaction.end();
    assertThat(tasks.runDue()).extracting(TestTasks.Attempt::id).containsExactly("1");
    assertThat(stock.items("committed")).hasSize(1);
  }

  @RepeatedTest(2)
  void aTestThatRollsBackNeedsNothingElse() {
    assertThat(deliveries.add("1", new Deliveries.Delivery("rolled back"))).isTrue();
  }
}
