package dev.synod.kafka;

import static org.apache.kafka.clients.producer.ProducerConfig.ACKS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.BUFFER_MEMORY_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.CLIENT_ID_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.LINGER_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.MAX_BLOCK_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.MAX_REQUEST_SIZE_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.METADATA_MAX_AGE_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.PARTITIONER_CLASS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.RETRIES_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.RETRY_BACKOFF_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.TRANSACTIONAL_ID_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The validated configuration of the relay's producer.
 *
 * @param overdueAfter how long a send can take before it counts as late
 * @param maxRecordBytes the size above which the producer refuses a record
 */
record ProducerSettings(
    Map<String, Object> config,
    List<String> servers,
    Duration requestTimeout,
    Duration deliveryTimeout,
    Duration overdueAfter,
    long maxRecordBytes) {

  // With Kafka's defaults of 30 s and 2 minutes, a probe would wait that long on a dead connection.
  private static final int REQUEST_TIMEOUT_MILLIS = 10_000;
  private static final int RETRY_MILLIS = 5_000;
  private static final int OVERDUE_MILLIS = 3_000;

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
      ProducerConfig parsed = new ProducerConfig(config);
      // The producer's retries would hold a thread, and replace the broker's error with a timeout.
      // Two are enough to follow a new leader, and the relay makes the others.
      config.put(RETRIES_CONFIG, 2);
      config.put(RETRY_BACKOFF_MS_CONFIG, 50);
      config.put(RETRY_BACKOFF_MAX_MS_CONFIG, 1_000);
      // Nothing is sent to a partition without a leader, so nothing else would find its next one.
      config.put(METADATA_MAX_AGE_CONFIG, 1_000);
      return withTimeouts(config, parsed);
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
        servers,
        Duration.ofMillis(request),
        Duration.ofMillis(delivery),
        Duration.ofMillis(linger + OVERDUE_MILLIS),
        Math.min(parsed.getInt(MAX_REQUEST_SIZE_CONFIG), parsed.getLong(BUFFER_MEMORY_CONFIG)));
  }

  /** Returns the relay's values for the given settings that it has replaced. */
  List<String> overriding(Map<String, Object> given) {
    return Stream.of(
            RETRIES_CONFIG,
            RETRY_BACKOFF_MS_CONFIG,
            RETRY_BACKOFF_MAX_MS_CONFIG,
            METADATA_MAX_AGE_CONFIG)
        .filter(given::containsKey)
        .map(name -> name + "=" + config.get(name))
        .toList();
  }

  /** Returns the configuration with only one bootstrap server, counting around the list. */
  Map<String, Object> configForServer(int index) {
    Map<String, Object> single = new LinkedHashMap<>(config);
    single.put(BOOTSTRAP_SERVERS_CONFIG, servers.get(index % servers.size()));
    return single;
  }

  /** Returns the configuration of an additional producer that starts with the given broker. */
  Map<String, Object> probeConfig(String address, long number) {
    Map<String, Object> probe = new LinkedHashMap<>(config);
    probe.put(BOOTSTRAP_SERVERS_CONFIG, address);
    // Two producers with one client ID would collide in JMX.
    probe.computeIfPresent(CLIENT_ID_CONFIG, (name, id) -> id + "-probe-" + number);
    return probe;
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
