package com.example.shop;

import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.backoff.FixedBackOff;
import org.springframework.web.client.RestClient;

/**
 * A shop with typical faults. Each feature is an interface with a faulty implementation, and a
 * repaired one that the profile {@code repaired} selects.
 */
@SpringBootApplication
@EnableAsync
@EnableCaching
@EnableScheduling
public class Shop {

  /** Starts the shop. */
  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @Bean
  RestClient partners(RestClient.Builder builder, @Value("${shop.partners-url}") String url) {
    return builder.baseUrl(url).build();
  }

  /** Spring's default handler discards a record after ten attempts. */
  @Profile("repaired")
  @Bean
  DefaultErrorHandler kafkaErrorHandler(KafkaTemplate<?, ?> kafka) {
    var forever = new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS);
    var handler = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka), forever);
    handler.addNotRetryableExceptions(
        IllegalArgumentException.class, DataIntegrityViolationException.class);
    var log = LoggerFactory.getLogger(getClass());
    handler.setRetryListeners((record, failure, attempt) ->
        log.warn("Attempt {} failed for {}", attempt, KafkaUtils.format(record), failure));
    return handler;
  }
}
