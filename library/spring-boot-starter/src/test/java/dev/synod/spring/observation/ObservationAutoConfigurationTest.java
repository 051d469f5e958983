package dev.synod.spring.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.micrometer.ObservedSteps;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationTextPublisher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Large
class ObservationAutoConfigurationTest {

  @Test
  void locksAreMeasured() {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    Applications.withDatabase()
        .withBean(MeterRegistry.class, () -> meters)
        .run(application -> {
          application.getBean(DistributedLock.class).run("stock", () -> {});
          assertThat(meters.get("synod.lock.held").tag("name", "stock").timer().count())
              .isEqualTo(1);
        });
  }

  @Test
  void theHealthOfTheApplicationTellsWhetherTheStoreAnswers() {
    Applications.withDatabase()
        .run(application -> {
          HealthIndicator health = application.getBean(HealthIndicator.class);
          assertThat(health.health().getStatus()).isEqualTo(Status.UP);
          assertThat(health.health().getDetails()).containsEntry("engine", "H2");
          application.getBean(CoordinationStore.class).close();
          assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
        });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theLogSaysWhatSomebodyHasToLookInto(CapturedOutput output) {
    Applications.withDatabase()
        .run(application -> {
          Observer observer = application.getBean(Leases.class).observer();
          observer.happened(new TransactionEvent.SagaParked("checkout", "ship"));
          observer.happened(new TaskEvent.DeadLettered("mail", "17", false, "no such address"));
        });
    assertThat(output)
        .contains("Saga 'checkout' is parked at step 'ship'")
        .contains("Task '17' in queue 'mail' is a dead letter: no such address");
  }

  @Test
  void anApplicationWithoutHealthAndMetricsNeedsNeither() {
    Applications.withDatabase()
        .withClassLoader(new FilteredClassLoader("org.springframework.boot.health"))
        .run(application -> assertThat(application).hasNotFailed());
  }

  record Order(String item) {}

  @Configuration(proxyBeanMethods = false)
  static class Shop {

    @Bean
    Sagas<Order> orderSagas(Leases leases, SagaOptions options, ObservedSteps steps) {
      Saga<Order> saga =
          Saga.of("order", Order.class)
              .step("stock", steps.action(this::reserve), steps.compensation(this::free))
              .pivot("shipping", steps.action(this::ship));
      return new Sagas<>(leases, options, saga, List.of());
    }

    private Order reserve(Order order, StepKey key) {
      return order;
    }

    private void free(Order order, StepKey key) {}

    private Order ship(Order order, StepKey key) {
      return order;
    }
  }

  @Test
  void stepsOfSagasAreObserved() {
    List<String> ended = new ArrayList<>();
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(
            new ObservationTextPublisher(
                ended::add, context -> true, context -> context.getLowCardinalityKeyValues() + ""));
    Applications.withDatabase()
        .withBean(ObservationRegistry.class, () -> observations)
        .withUserConfiguration(Shop.class)
        .run(application -> {
          @SuppressWarnings("unchecked") // the only bean of this type
          Sagas<Order> sagas = application.getBean(Sagas.class);
          sagas.run("17", new Order("hat"));
          assertThat(ended)
              .filteredOn(line -> line.contains("STOP"))
              .hasSize(2)
              .first()
              .asString()
              .contains("order", "stock", "action");
        });
  }
}
