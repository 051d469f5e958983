package dev.synod.spring.observation;

import static dev.synod.spring.Tracing.traceId;
import static dev.synod.spring.Tracing.tracer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class TaskObservationTest {

  record Mail(String to) {}

  @Configuration(proxyBeanMethods = false)
  static class Worker {

    private final CompletableFuture<String> seen = new CompletableFuture<>();

    @Bean
    Tasks<Mail> mails(TaskQueues queues, Tracer tracer, ObservationRegistry observations) {
      return queues.of(
          "mail",
          Mail.class,
          (mail, task) ->
              seen.complete(
                  String.join(
                      ", ",
                      MDC.get("request"),
                      traceId(tracer),
                      observations.getCurrentObservation().getContext().getName())));
    }
  }

  @Test
  void aHandlerInAnotherInstanceContinuesTheTraceAndIsMeasured() {
    ObservationRegistry observations = ObservationRegistry.create();
    Tracer tracer = tracer(observations);
    AtomicReference<String> trace = new AtomicReference<>();
    ApplicationContextRunner instances =
        Applications.withDatabase().withBean(ObservationRegistry.class, () -> observations);
    instances.run(producer ->
        Observation.createNotStarted("request", observations)
            .observe(() -> {
              trace.set(traceId(tracer));
              try (MDC.MDCCloseable request = MDC.putCloseable("request", "17")) {
                producer.getBean(TaskQueues.class).of("mail", Mail.class).add("1", new Mail("ann"));
              }
            }));

    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    CompletableFuture<String> gauge = new CompletableFuture<>();
    meters
        .config()
        .onMeterAdded(meter -> {
          if (meter.getId().getName().equals("synod.task.backlog")) {
            gauge.complete(meter.getId().getTag("name"));
          }
        });
    instances
        .withBean(MeterRegistry.class, () -> meters)
        .withBean(Tracer.class, () -> tracer)
        .withUserConfiguration(Worker.class)
        .run(worker -> {
          assertThat(worker.getBean(Worker.class).seen.get())
              .isEqualTo("17, " + trace + ", synod.task.attempt");
          assertThat(gauge.get()).isEqualTo("mail");
        });
    assertThat(meters.get("synod.task").tag("outcome", "succeeded").timer().count()).isEqualTo(1);
  }

  @Test
  void tasksAndTheQueuesOfSagasFollowTheirOwnSettings() {
    for (String off : new String[] {"tasks", "saga"}) {
      Applications.withDatabase()
          .withPropertyValues("synod." + off + ".store-context=false")
          .run(application -> {
            try (MDC.MDCCloseable user = MDC.putCloseable("user", "ann")) {
              DiagnosticContext context = DiagnosticContext.INSTALLED;
              assertThat(context.captureForTask("mail").isEmpty()).isEqualTo(off.equals("tasks"));
              assertThat(context.captureForTask("saga/order").isEmpty())
                  .isEqualTo(off.equals("saga"));
            }
          });
    }
  }
}
