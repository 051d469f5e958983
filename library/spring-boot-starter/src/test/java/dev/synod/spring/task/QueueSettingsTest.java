package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskOptions.AfterDeadLetter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class QueueSettingsTest {

  private static QueueSettings settings(Map<String, String> properties) {
    Binder binder = new Binder(new MapConfigurationPropertySource(properties));
    return new QueueSettings(
        binder.bindOrCreate("synod.tasks", TaskProperties.class), binder, OptionalInt::empty);
  }

  @ParameterizedTest
  @CsvSource({
    ".mail.rate-limit, 100/1m, mail",
    ".mail.rateLimit, 100 / m, mail",
    ".newmail.rate.limit, 100/60s, new-mail",
    "[saga/a.b].rate-limit, 100/60000ms, saga/a.b"
  })
  void aQueueCanHaveARateLimit(String key, String value, String queue) {
    QueueSettings settings = settings(Map.of("synod.tasks.queues" + key, value));

    assertThat(settings.rateLimit(queue)).contains(new RateLimit(100, Duration.ofMinutes(1)));
    assertThat(settings.rateLimit("other")).isEmpty();
    assertThat(settings.unknown(List.of("other"))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"100", "100/60", "0/s", "100/min", "20000/s", "1/99999999999999999999d"})
  void anInvalidRateLimitIsReportedWithItsProperty(String value) {
    assertThatThrownBy(() -> settings(Map.of("synod.tasks.queues.mail.rate-limit", value)))
        .hasMessageContainingAll("synod.tasks.queues.mail.rate-limit", value);
  }

  @Test
  void theDefaultsAreThoseOfTheLibrary() {
    assertThat(settings(Map.of()).options("mail", Optional.empty())).isEqualTo(TaskOptions.DEFAULT);
  }

  @Test
  void aQueuesPropertiesOverrideTheCodeWhichOverridesTheDefaults() {
    QueueSettings settings =
        settings(
            Map.of(
                "synod.tasks.attempts", "7",
                "synod.tasks.queues.mail.concurrency", "9",
                "synod.tasks.queues.mail.max-backoff", "1m",
                "synod.tasks.queues.mail.after-dead-letter", "continue"));
    TaskOptions inCode = TaskOptions.DEFAULT.withConcurrency(2).withAttempts(3);

    assertThat(settings.options("other", Optional.empty()))
        .isEqualTo(TaskOptions.DEFAULT.withAttempts(7));
    assertThat(settings.options("other", Optional.of(inCode))).isEqualTo(inCode);
    assertThat(settings.options("mail", Optional.of(inCode)))
        .isEqualTo(
            inCode
                .withConcurrency(9)
                .withBackoff(new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1)))
                .withAfterDeadLetter(AfterDeadLetter.CONTINUE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[saga/new-order]", ".saga/new-order", ".saganeworder"})
  void aNameWithASlashCanBeWrittenInEachFormThatSpringBinds(String key) {
    QueueSettings settings = settings(Map.of("synod.tasks.queues" + key + ".concurrency", "9"));

    assertThat(settings.options("saga/new-order", Optional.empty()).concurrency()).isEqualTo(9);
    assertThat(settings.unknown(List.of("saga/new-order"))).isEmpty();
    assertThat(settings.unknown(List.of("saga/order"))).hasSize(1);
  }

  @Test
  void aBackoffThatContradictsTheCodeIsReportedWithItsProperty() {
    QueueSettings settings = settings(Map.of("synod.tasks.queues.mail.max-backoff", "500ms"));
    settings.checkQueues();

    assertThatThrownBy(() -> settings.options("mail", Optional.empty()))
        .hasMessageContaining("synod.tasks.queues.mail.max-backoff");
  }

  @Test
  void aLimitOfNoTransactionalHandlersIsRejectedByName() {
    assertThatThrownBy(() -> settings(Map.of("synod.tasks.max-transactional-handlers", "0")))
        .hasMessageContainingAll("synod.tasks.max-transactional-handlers", "at least 1");
  }
}
