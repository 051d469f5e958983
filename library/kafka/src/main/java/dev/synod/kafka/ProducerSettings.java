package dev.synod.kafka;

import static org.apache.kafka.clients.producer.ProducerConfig.ACKS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.BUFFER_MEMORY_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.LINGER_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.MAX_BLOCK_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.MAX_REQUEST_SIZE_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.PARTITIONER_CLASS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.TRANSACTIONAL_ID_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The validated configuration of the relay's producer.
 *
 * @param maxRecordBytes the size above which the producer refuses a record
 */
record ProducerSettings(
    Map<String, Object> config, String servers, Duration deliveryTimeout, long maxRecordBytes) {

  // Kafka's defaults of 30 s and 2 minutes would delay the first report of an outage, and would
  // let one unavailable partition occupy the relay for that long.
  private static final int REQUEST_TIMEOUT_MILLIS = 10_000;
  private static final int RETRY_MILLIS = 5_000;

  /** Throws {@link IllegalArgumentException} if a setting is invalid or breaks a guarantee. */
  static ProducerSettings of(Map<String, Object> given) {
    refuseUnsafe(given);
    Map<String, Object> config = new LinkedHashMap<>(given);
    config.put(ACKS_CONFIG, "all");
    // If this is only the default, Kafka turns it off when another setting conflicts with it.
    config.put(ENABLE_IDEMPOTENCE_CONFIG, true);
    config.put(KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    config.put(VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    // The relay does its own waiting, so that a missing topic holds no thread.
    config.put(MAX_BLOCK_MS_CONFIG, 0);
    try {
      return withTimeouts(config, new ProducerConfig(config));
    } catch (ConfigException invalid) {
      throw new IllegalArgumentException(
          "invalid producer configuration for the outbox: " + invalid.getMessage(), invalid);
    }
  }

  private static ProducerSettings withTimeouts(Map<String, Object> config, ProducerConfig parsed) {
    List<String> servers = parsed.getList(BOOTSTRAP_SERVERS_CONFIG);
    if (servers.isEmpty()) {
      throw new ConfigException(BOOTSTRAP_SERVERS_CONFIG + " is missing");
    }
    long linger = parsed.getLong(LINGER_MS_CONFIG);
    long request =
        config.containsKey(REQUEST_TIMEOUT_MS_CONFIG)
            ? parsed.getInt(REQUEST_TIMEOUT_MS_CONFIG)
            : REQUEST_TIMEOUT_MILLIS;
    long delivery =
        config.containsKey(DELIVERY_TIMEOUT_MS_CONFIG)
            ? parsed.getInt(DELIVERY_TIMEOUT_MS_CONFIG)
            : Math.min(Integer.MAX_VALUE, request + linger + RETRY_MILLIS);
    if (delivery < request + linger) {
      throw new ConfigException(
          "delivery.timeout.ms is %d, expected at least request.timeout.ms + linger.ms = %d"
              .formatted(delivery, request + linger));
    }
    config.put(REQUEST_TIMEOUT_MS_CONFIG, (int) request);
    config.put(DELIVERY_TIMEOUT_MS_CONFIG, (int) delivery);
    return new ProducerSettings(
        config,
        String.join(",", servers),
        Duration.ofMillis(delivery),
        Math.min(parsed.getInt(MAX_REQUEST_SIZE_CONFIG), parsed.getLong(BUFFER_MEMORY_CONFIG)));
  }

  private static void refuseUnsafe(Map<String, Object> given) {
    allow(given, ACKS_CONFIG, "acknowledged records could be lost", "all", "-1");
    allow(given, ENABLE_IDEMPOTENCE_CONFIG, "retries could reorder records", "true");
    allow(
        given,
        PARTITIONER_IGNORE_KEYS_CONFIG,
        "the records of a key would go to different partitions",
        "false");
    allow(
        given,
        PARTITIONER_CLASS_CONFIG,
        "it might spread a key over partitions, and would receive only serialized keys and values;"
            + " to choose a partition, set it in the ProducerRecord");
    allow(given, TRANSACTIONAL_ID_CONFIG, "the relay does not use Kafka transactions");
  }

  private static void allow(Map<String, Object> given, String name, String why, String... values) {
    Object value = given.get(name);
    if (value != null
        && List.of(values).stream().noneMatch(value.toString().strip()::equalsIgnoreCase)) {
      throw new IllegalArgumentException(
          "the outbox cannot use the producer setting %s=%s, because %s. Remove the setting%s."
              .formatted(name, value, why, values.length == 0 ? "" : " or set it to " + values[0]));
    }
  }

  /** Omits the configuration, which can contain passwords. */
  @Override
  public String toString() {
    return "producer for " + servers;
  }
}
