package dev.synod.spring.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.Applications;
import dev.synod.stores.h2.H2Store;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SagaAutoConfigurationTest {

  record Order(String item) {}

  /** A saga whose only step ends its process, the first time. */
  private static Saga<Order> saga(Runnable step, Runnable undo) {
    return Saga.of("checkout", Order.class)
        .step(
            "reserve",
            (order, key) -> {
              step.run();
              return order;
            },
            (order, key) -> undo.run());
  }

  @Configuration(proxyBeanMethods = false)
  static class Shop {

    @Bean
    CountDownLatch undone() {
      return new CountDownLatch(1);
    }

    @Bean
    Sagas<Order> checkouts(Leases leases, SagaOptions options, CountDownLatch undone) {
      return new Sagas<>(leases, options, saga(() -> {}, undone::countDown), List.of());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Refunds {

    @Bean
    Sagas<Order> refunds(Leases leases, SagaOptions options) {
      return new Sagas<>(
          leases,
          options,
          Saga.of("checkout", Order.class).then("refund", (order, key) -> order),
          List.of());
    }
  }

  @Test
  @Large
  void twoSagasWithOneNameFailTheStartup() {
    Applications.withDatabase()
        .withUserConfiguration(Shop.class, Refunds.class)
        .run(shop ->
            assertThat(shop)
                .getFailure()
                .hasStackTraceContaining("'checkouts' and 'refunds' have different steps"));
  }

  @Test
  @Large
  void aSagaIsRunToItsEnd() {
    Applications.withDatabase()
        .withUserConfiguration(Shop.class)
        .run(shop -> {
          @SuppressWarnings("unchecked") // the only bean of this type
          Sagas<Order> checkouts = shop.getBean(Sagas.class);
          assertThat(checkouts.run("17", new Order("hat")))
              .isEqualTo(new SagaOutcome.Completed<>(new Order("hat")));
        });
  }

  @Test
  @Large
  void whatAnInstanceLeftHalfDoneIsUndoneByTheNext() {
    ApplicationContextRunner instances =
        Applications.withDatabase().withPropertyValues("synod.saga.recover-every=10ms");
    instances.run(first -> leaveHalfDone(first.getBean(DataSource.class)));
    instances
        .withUserConfiguration(Shop.class)
        .run(second -> second.getBean(CountDownLatch.class).await());
  }

  /** As if the process had ended within the step. */
  private static void leaveHalfDone(DataSource database) {
    CoordinationStore store = H2Store.over(database, Durability.MEMORY);
    SagaOptions options = SagaOptions.DEFAULT.withLease(Duration.ofMillis(100)).onAnyStore();
    Sagas<Order> dying =
        new Sagas<>(Leases.over(store), options, saga(store::close, () -> {}), List.of());
    assertThatThrownBy(() -> dying.run("17", new Order("hat"))).isNotNull();
  }
}
