package dev.synod.spring.kafka;

import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.StartRefusedException;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.header.Headers;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.kafka.core.ProducerFactory;

/**
 * Auto-configuration for the Kafka outbox. The settings come from the producer factory, in which
 * every version of Spring Boot combines {@code spring.kafka.*}, SSL bundles and service
 * connections.
 */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration",
      "org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration"
    })
@ConditionalOnClass({KafkaOutbox.class, ProducerFactory.class})
@ConditionalOnProperty(name = "synod.kafka.enabled", matchIfMissing = true)
@EnableConfigurationProperties(OutboxProperties.class)
public final class OutboxAutoConfiguration {

  /** Never lazy, because the relay must also send the records of earlier runs. */
  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(ProducerFactory.class)
  KafkaOutbox<?, ?> synodKafkaOutbox(
      TaskQueues queues,
      ProducerFactory<?, ?> producers,
      OutboxProperties properties,
      ObjectProvider<ObservationRegistry> observations) {
    ObservationRegistry registry = observations.getIfUnique(() -> ObservationRegistry.NOOP);
    Map<String, String> own = properties.properties();
    try {
      return KafkaOutbox.builder(queues, config(producers, own))
          .serializers(
              own.containsKey(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG)
                  ? null
                  : producers.getKeySerializer(),
              own.containsKey(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG)
                  ? null
                  : producers.getValueSerializer())
          .headers(headers -> trace(registry, headers))
          .build();
    } catch (IllegalArgumentException invalid) {
      throw new StartRefusedException(
          "Cannot create the Kafka outbox: " + invalid.getMessage(),
          "Correct the setting under spring.kafka, or override it for the outbox under"
              + " synod.kafka.properties, where an empty value removes it.",
          invalid);
    }
  }

  private static Map<String, Object> config(
      ProducerFactory<?, ?> producers, Map<String, String> own) {
    Map<String, Object> config = new LinkedHashMap<>(producers.getConfigurationProperties());
    // Two producers with one client ID would collide in JMX.
    config.computeIfPresent(ProducerConfig.CLIENT_ID_CONFIG, (name, id) -> id + "-outbox");
    own.forEach(
        (name, value) -> config.compute(name, (same, old) -> value.isEmpty() ? null : value));
    return config;
  }

  /**
   * Writes the caller's trace context into the record. Every copy of the record then has the same
   * parent, whichever process relays it.
   */
  private static void trace(ObservationRegistry registry, Headers headers) {
    if (registry.getCurrentObservation() == null) {
      return;
    }
    SenderContext<Headers> sender =
        new SenderContext<>(
            (same, name, value) ->
                headers.remove(name).add(name, value.getBytes(StandardCharsets.UTF_8)),
            Kind.PRODUCER);
    sender.setCarrier(headers);
    Observation.createNotStarted("synod.outbox.send", () -> sender, registry).start().stop();
  }
}
