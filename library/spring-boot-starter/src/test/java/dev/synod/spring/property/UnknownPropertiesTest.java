package dev.synod.spring.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.Applications;
import dev.synod.spring.call.CallProperties;
import dev.synod.spring.saga.SagaProperties;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@ExtendWith(OutputCaptureExtension.class)
@Large
class UnknownPropertiesTest {

  @Test
  void aRollbackStartsAndNamesTheNewerPropertiesWithoutTheirValues(CapturedOutput log) {
    List<String> newer =
        List.of(
            "synod.store.password",
            "synod.store.urls",
            "synod.store.timeout.read",
            "synod.saga.lease-renewal",
            "synod.lock.fair",
            "synod.election.zones[0]",
            "synod.idempotency.max-response-size",
            "synod.operations.roles",
            "synod.kafka.linger",
            "synod.tasks.queues.mail.weight",
            "synod.calls.stock.max-retry-attempts",
            "synod.calls.prices.breaker.window",
            "synod.store.file.sync",
            "synod.lock.purpose.orders",
            "synod.tasks.concurrency.max",
            "synod.cache.size",
            "synod.saga.least");

    Applications.withDatabase()
        .withPropertyValues(newer.stream().map(name -> name + "=hunter2").toArray(String[]::new))
        .withPropertyValues("synod.saga.lease=7s")
        .run(application ->
            assertThat(application.getBean(SagaProperties.class).lease())
                .isEqualTo(Duration.ofSeconds(7)));

    assertThat(newer)
        .allSatisfy(name -> assertThat(log).containsOnlyOnce("Ignoring " + name + ","));
    assertThat(log).contains("Did you mean synod.store.url?").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "synod.store.shema, synod.store.schema",
    "synod.store.ulr, synod.store.url",
    "synod.store.uri, synod.store.url",
    "synod.saga.leas, synod.saga.lease",
    "synod.calls.stock.max-atttempts, synod.calls.stock.max-attempts"
  })
  void aTypingErrorThatLeavesAPropertyUnsetFailsTheStartup(String typed, String intended) {
    Applications.bare()
        .withPropertyValues(typed + "=5")
        .run(application ->
            assertThat(application)
                .getFailure()
                .hasStackTraceContaining(typed)
                .hasStackTraceContaining("Did you mean " + intended + "?"));
  }

  @Test
  void relaxedNamesAndMapKeysAreKnown(CapturedOutput log) {
    Applications.bare()
        .withPropertyValues(
            "synod.store.cleanUpEvery=2m",
            "synod.saga.recover_every=3s",
            "synod.kafka.enabled=false",
            "synod.kafka.properties.linger.ms=5",
            "synod.tasks.queues[a.b/c].attempts=2",
            "synod.calls.stock.in-own-threads=true",
            "synod.lock=")
        .withSystemProperties("synod.seeds=3")
        .run(application -> assertThat(application).hasNotFailed());

    assertThat(log).doesNotContain("Ignoring synod");
  }

  @Test
  void environmentVariablesAndSystemPropertiesNeverFailTheStartup(CapturedOutput log) {
    Map<String, Object> variables =
        Map.of("SYNOD_STORE_ULR", "a", "SYNOD_STORE_CLEAN_UP_EVERY", "2m", "SYNOD_JAVA_HOME", "b");

    Applications.bare()
        .withSystemProperties("synod.saga.leas=5")
        .withInitializer(context -> addVariables(context, variables))
        .run(application -> assertThat(application).hasNotFailed());

    assertThat(log)
        .contains("Ignoring synod.store.ulr,", "Ignoring synod.saga.leas,")
        .doesNotContain("synod.store.clean", "synod.java");
  }

  @Test
  void aVariableInAMapIsReportedUnlessItIsBound(CapturedOutput log) {
    Map<String, Object> variables =
        Map.of(
            "SYNOD_CALLS_STOCK_MAX_ATTEMPTS", "5",
            "SYNOD_CALLS_PRICE_LIST_MAX_ATTEMPTS", "6",
            "SYNOD_CALLS_TAX_OFFICE_MAX_ATTEMPTS", "7",
            "SYNOD_TASKS_QUEUES_MAIL_SHUTDOWN_TIMEOUT", "1m",
            "SYNOD_KAFKA_PROPERTIES_LINGER_MS", "5");

    Applications.bare()
        .withPropertyValues("synod.calls.price-list.deadline=9s")
        .withInitializer(context -> addVariables(context, variables))
        .run(application ->
            assertThat(application.getBean(CallProperties.class).calls().values())
                .map(CallProperties.Service::maxAttempts)
                .containsExactlyInAnyOrder(5, 6));

    assertThat(log)
        .contains("Ignoring synod.calls.tax.office.", "Ignoring synod.tasks.queues.mail.shutdown.")
        .doesNotContain(
            "Ignoring synod.calls.stock", "Ignoring synod.calls.price", "Ignoring synod.kafka");
  }

  private static void addVariables(
      ConfigurableApplicationContext context, Map<String, Object> variables) {
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
  }
}
