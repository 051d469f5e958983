package com.example.tickets;

import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Retries a failed order until it is counted. By default, Spring discards it after ten attempts.
 */
@Configuration
class ListenerErrors {

  @Bean
  DefaultErrorHandler kafkaErrorHandler() {
    var handler = new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS));
    handler.setClassifications(Map.of(), true);
    return handler;
  }
}
