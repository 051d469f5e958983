package dev.synod.spring.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.Applications;
import dev.synod.spring.call.CallPolicies;
import dev.synod.spring.call.CallProperties;
import dev.synod.spring.request.RequestProperties;
import dev.synod.spring.task.TaskProperties;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

@ExtendWith(OutputCaptureExtension.class)
@Large
class DottedKeysTest {

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {}

  private static final String YAML =
      """
      synod:
        tasks.queues:
          Jobs.unnamed: {attempts: 2, concurrency: 3, maxBackoff: "${pause:7m}"}
          "[Jobs.other]": {attempts: 4}
          Jobs: {attempts: 5}
        calls:
          api.example.com:
            max-attempts: 6
            endpoints.v1.orders.max-attempts: 1
      """;

  @Test
  void aQueueAndAServiceGetTheirSettingsInEachNotationAndByPrecedence(
      @TempDir Path directory, CapturedOutput log) throws IOException {
    Path file = Files.writeString(directory.resolve("shop.yaml"), YAML);
    SpringApplication shop = new SpringApplication(Shop.class);
    shop.setWebApplicationType(WebApplicationType.NONE);

    try (ConfigurableApplicationContext application =
        shop.run(
            "--spring.config.location=" + file.toUri(),
            "--synod.tasks.queues[Jobs.unnamed].concurrency=8",
            "--synod.tasks.queues.Jobs.other.attempts=9")) {
      var queues = application.getBean(TaskProperties.class).queues();
      assertThat(queues).containsOnlyKeys("Jobs", "Jobs.unnamed", "Jobs.other");
      assertThat(queues.get("Jobs.unnamed"))
          .extracting("attempts", "concurrency", "maxBackoff")
          .containsExactly(2, 8, Duration.ofMinutes(7));
      assertThat(queues.get("Jobs.other")).extracting("attempts").isEqualTo(9);
      assertThat(queues.get("Jobs")).extracting("attempts").isEqualTo(5);
      assertThat(application.getBean(CallProperties.class).calls().get("api.example.com"))
          .extracting("maxAttempts")
          .isEqualTo(6);
      assertThat(application.getBean(CallPolicies.class).to("api.example.com", "v1.orders"))
          .isNotNull();
    }
    assertThat(log).doesNotContain("Ignoring synod");
  }

  @Test
  void anEndpointWithADotEnablesTheRequestFilter() {
    new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(Applications.configurationsAnd()))
        .withPropertyValues(
            "synod.requests.endpoints.v1.orders.route=/orders",
            "synod.requests.endpoints.v1.orders.deadline=2s")
        .run(application ->
            assertThat(application.getBean(RequestProperties.class).endpoints())
                .containsOnlyKeys("v1.orders"));
  }

  @Test
  void anInventedSectionOfAConfiguredServiceOrEndpointIsReported(CapturedOutput log) {
    Applications.bare()
        .withPropertyValues(
            "synod.calls.bank.endpoints.pay.max-attempts=2",
            "synod.calls.bank.endpoints.pay.retry.max-attempts=3",
            "synod.calls.bank.bulkhead.max-concurrent-calls=2",
            "synod.calls.api.example.max-attempts=2",
            "synod.calls.api.example.timeout-duration=2s")
        .run(application -> assertThat(application).hasNotFailed());

    assertThat(log)
        .contains("not apply to synod.calls.bank. ", "not apply to synod.calls.bank.endpoints.pay.")
        .doesNotContain("not apply to synod.calls.api");
  }

  @Test
  void aMistakeBelowAServiceDefinesNoOtherService(CapturedOutput log) {
    Applications.bare()
        .withPropertyValues(
            "synod.calls.stock.endpoints.find.deadline=1s",
            "synod.calls.stock.endpoint.find.max-attempts=1")
        .run(
            application -> assertThat(application.getBean(CallProperties.class).calls()).isEmpty());

    assertThat(log)
        .contains(
            "Ignoring synod.calls.stock.endpoints.find", "Ignoring synod.calls.stock.endpoint.");
  }
}
