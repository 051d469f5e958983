package dev.synod.spring.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.schedule.Missed;
import dev.synod.patterns.schedule.RunPeriod;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.spring.Applications;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.job.OnOneInstance;
import dev.synod.spring.schedule.Recurring;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** With {@code synod.strict=true}, each loss that is otherwise only logged is an error. */
@Timeout(120)
class StrictModeTest {

  record Order(String id) {}

  private static ApplicationContextRunner lenient() {
    return Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class));
  }

  private static ApplicationContextRunner strict() {
    return lenient().withPropertyValues("synod.strict=true");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  @Large
  void thePropertyLastsAsLongAsItsApplicationAndEndsTheDeprecationWarning(CapturedOutput log) {
    String[] keyed = {"synod.calls.a.idempotency-key=true", "synod.calls.b.idempotency-key=true"};
    strict().withPropertyValues(keyed).run(it -> assertThat(StrictMode.isEnabled()).isTrue());
    assertThat(log).doesNotContain("deprecated");

    lenient().withPropertyValues(keyed).run(it -> assertThat(StrictMode.isEnabled()).isFalse());
    assertThat(log.getAll()).containsOnlyOnce("Set synod.strict=true").contains("keys for a, b");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  @Large
  void anApplicationIsWarnedUntilItChoosesAMode(CapturedOutput log) {
    ApplicationContextRunner application =
        new ApplicationContextRunner().withBean(StrictModeActivation.class);
    ApplicationContextRunner withoutSystemProperties =
        application.withInitializer(
            context -> context.getEnvironment().getPropertySources().remove("systemProperties"));
    for (String choice : List.of("synod.strict=true", "synod.strict=false")) {
      application.withPropertyValues(choice).run(it -> assertThat(it).hasNotFailed());
      withoutSystemProperties.withSystemProperties(choice).run(it -> assertThat(it).hasNotFailed());
    }
    assertThat(log).doesNotContain("synod.strict is not set");

    application.run(it -> assertThat(it).hasNotFailed());
    assertThat(log.getAll()).containsOnlyOnce("synod.strict is not set");
  }

  @Test
  void withoutSpringASystemPropertySelectsItAndAnInvalidValueIsAnError() {
    try {
      System.setProperty("synod.strict", "true");
      assertThat(StrictMode.isEnabled()).isTrue();
      System.setProperty("synod.strict", "ture");
      assertThatThrownBy(StrictMode::isEnabled).hasMessageContaining("expected true or false");
    } finally {
      System.clearProperty("synod.strict");
    }
  }

  static class SelfInvokedJob {
    @Scheduled(fixedRate = 3_600_000)
    @OnOneInstance
    void sweep() {}

    void atStartup() {
      sweep();
    }
  }

  static class UncoveredLastPeriod {
    @Recurring(name = "bill", every = "1d", endingAt = "2200-01-01T00:00:00Z", missed = Missed.SKIP)
    void bill(RunPeriod period) {}
  }

  @EnableKafka
  @Configuration(proxyBeanMethods = false)
  @Import(DiscardingListener.Listener.class)
  static class DiscardingListener {
    static class Listener {
      @KafkaListener(topics = "orders", groupId = "shop", autoStartup = "false")
      @Idempotent
      public void on(String order) {}
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
      var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<>(Map.of("bootstrap.servers", "127.0.0.1:1")));
      return factory;
    }
  }

  static Stream<Arguments> losses() {
    return Stream.of(
        Arguments.of(SelfInvokedJob.class, "bypasses @OnOneInstance"),
        Arguments.of(UncoveredLastPeriod.class, "no run covers its period"),
        Arguments.of(DiscardingListener.class, "can lose records"));
  }

  @Integration
  @ParameterizedTest
  @MethodSource("losses")
  void aBeanThatLosesWorkFailsTheStartup(Class<?> bean, String reason) {
    lenient().withUserConfiguration(bean).run(it -> assertThat(it).hasNotFailed());
    strict()
        .withUserConfiguration(bean)
        .run(it -> assertThat(it).getFailure().hasStackTraceContaining(reason));
    assertThat(StrictMode.isEnabled()).isFalse();
  }

  @Test
  @Integration
  void aServerThatCanLoseCommitsFailsTheStartupUnlessThatIsAccepted() {
    ApplicationContextRunner unforced =
        strict()
            .withPropertyValues(
                "spring.datasource.url=" + PostgresServer.unforced().newDatabase().url());

    unforced.run(it -> assertThat(it).getFailure().hasStackTraceContaining("fsync=off"));
    unforced
        .withPropertyValues("synod.durability.accept-data-loss=true")
        .run(it -> assertThat(it).hasNotFailed());
    unforced
        .withPropertyValues("synod.durability.accept-lost-records=true")
        .run(it -> {
          assertThat(it).hasNotFailed();
          assertThatThrownBy(
                  () -> it.getBean(DistributedLock.class).tryAcquire("a", Duration.ofMinutes(1)))
              .hasStackTraceContaining("Two clients could then hold a lock");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Large
  void aTaskForATableThatNoWorkerPollsIsRejectedUnlessThatIsAllowed(boolean allowed) {
    PostgresDatabase database = PostgresServer.durable().newDatabase();
    strict()
        .withPropertyValues(
            "spring.datasource.url=" + database.url(), "synod.tasks.allow-other-tables=" + allowed)
        .run(application -> {
          Tasks<Order> tasks = application.getBean(TaskQueues.class).of("orders", Order.class);
          tasks.add("16", new Order("16"));
          DataSource source = application.getBean(DataSource.class);
          PostgresTaskSchema.create(source, Schema.named("west"));

          Throwable failure =
              catchThrowable(() ->
                  new TransactionTemplate(application.getBean(PlatformTransactionManager.class))
                      .executeWithoutResult(status -> {
                        new JdbcTemplate(source).execute("set local search_path = west");
                        tasks.add("17", new Order("17"));
                      }));

          assertThat(String.valueOf(failure)).contains(allowed ? "null" : "allow-other-tables");
        });
    assertThat(database.value("select count(*) from west.synod_task"))
        .isEqualTo(allowed ? "1" : "0");
  }
}
