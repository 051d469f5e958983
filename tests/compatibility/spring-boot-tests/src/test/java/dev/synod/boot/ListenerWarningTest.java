package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.synod.spring.idempotency.IdempotencyAutoConfiguration;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.store.StoreAutoConfiguration;
import dev.synod.testing.Large;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonDelegatingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.CommonLoggingErrorHandler;
import org.springframework.kafka.listener.CommonMixedErrorHandler;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.backoff.ExponentialBackOff;
import org.springframework.util.backoff.FixedBackOff;

/** The check of error handlers reads fields that differ by line. No container starts. */
@Line.Tier
@Large
class ListenerWarningTest {

  @EnableKafka
  static class Plain {
    @KafkaListener(topics = "stock", groupId = "plain")
    public void on(String item) {}
  }

  @KafkaListener(topics = "stock", groupId = "typed")
  static class Typed {
    @KafkaHandler
    @Idempotent(key = "#p0")
    public void on(String item) {}
  }

  private final DefaultKafkaProducerFactory<String, String> producers =
      new DefaultKafkaProducerFactory<>(Map.of("transactional.id", "shop"));

  private static List<String> logOf(
      Class<?> listener, Consumer<ConcurrentKafkaListenerContainerFactory<String, String>> setUp) {
    var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
    factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of()));
    factory.setAutoStartup(false);
    setUp.accept(factory);
    DataSource database = new DriverManagerDataSource("jdbc:h2:mem:listeners;DB_CLOSE_DELAY=-1");
    Logger logger = (Logger) LoggerFactory.getLogger(Idempotent.class.getPackageName());
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.INFO);
    try {
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  StoreAutoConfiguration.class, IdempotencyAutoConfiguration.class))
          .withBean(DataSource.class, () -> database)
          .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(database))
          .withBean("kafkaListenerContainerFactory", Object.class, () -> factory)
          .withUserConfiguration(Plain.class, listener)
          .run(context -> assertThat(context).hasNotFailed());
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
    return log.list.stream().map(Object::toString).toList();
  }

  private static List<String> logOf(CommonErrorHandler handler) {
    return logOf(Restocking.class, factory -> factory.setCommonErrorHandler(handler));
  }

  private static void assertWarning(List<String> log, String... parts) {
    assertThat(log).singleElement().asString().contains("WARN", "can lose").contains(parts);
  }

  @Test
  void springsDefaultIsReportedForIdempotentListenersOnly() {
    assertWarning(logOf(Restocking.class, factory -> {}), "Restocking.on", "after attempt 10,");
    assertWarning(
        logOf(Typed.class, factory -> factory.setRecordFilterStrategy(record -> false)),
        "Typed.on");
    var transactions = new KafkaTransactionManager<>(producers);
    assertWarning(
        logOf(
            Restocking.class,
            factory ->
                factory.getContainerProperties().setKafkaAwareTransactionManager(transactions)),
        "after attempt 10,");
  }

  @Test
  void aConfiguredHandlerThatDiscardsRecordsIsReported() {
    assertWarning(logOf(new DefaultErrorHandler(new FixedBackOff(1000, 2))), "after attempt 3,");
    assertWarning(logOf(new DefaultErrorHandler(new ExponentialBackOff())), "not retryable");
    var logging = new CommonDelegatingErrorHandler(new CommonLoggingErrorHandler());
    assertWarning(logOf(new CommonMixedErrorHandler(logging, logging)), "first failure");
  }

  @Test
  void aHandlerThatKeepsEveryRecordIsNotReported() {
    var deadLetters = new DeadLetterPublishingRecoverer(new KafkaTemplate<>(producers));
    var forever = new DefaultErrorHandler(new FixedBackOff());
    forever.setClassifications(Map.of(), true);

    assertThat(logOf(new DefaultErrorHandler(deadLetters))).isEmpty();
    assertThat(logOf(forever)).isEmpty();
    assertThat(logOf(new CommonContainerStoppingErrorHandler())).isEmpty();
  }

  @Test
  void aCustomRecovererIsNamedAsNotChecked() {
    assertThat(logOf(new DefaultErrorHandler((record, failure) -> {})))
        .singleElement()
        .asString()
        .contains("INFO", "custom recoverer", "has not checked");
  }
}
