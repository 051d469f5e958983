package dev.synod.spring.kafka;

import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Kafka outbox.
 *
 * @param enabled Whether to create the outbox and its relay.
 * @param properties Producer settings that replace those from spring.kafka for the outbox only. An
 *     empty value removes a setting.
 */
@ConfigurationProperties(prefix = "synod.kafka")
public record OutboxProperties(
    @DefaultValue("true") boolean enabled, @DefaultValue Map<String, String> properties) {}
