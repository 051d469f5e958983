package dev.synod.clients;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.support.TopicPartitionOffset;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

/** Kafka's effective configuration, and a listener container on Kafka's own mock consumer. */
final class KafkaFacts {

  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

  private KafkaFacts() {}

  private static Map<String, Object> properties(Setting setting) {
    Map<String, Object> properties = new HashMap<>(setting.properties());
    properties.put("bootstrap.servers", "127.0.0.1:9092");
    for (String part : List.of("key", "value")) {
      properties.put(part + ".serializer", StringSerializer.class);
      properties.put(part + ".deserializer", StringDeserializer.class);
    }
    return properties;
  }

  @Fact(of = "Kafka", when = "Producer retries")
  static String retries(Setting setting) {
    var config = new ProducerConfig(properties(setting));
    int retries = config.getInt("retries");
    return retries == Integer.MAX_VALUE
        ? "for " + Words.millis(config.getInt("delivery.timeout.ms"))
        : retries + " times";
  }

  @Fact(of = "Kafka", when = "Producer idempotence")
  static String idempotence(Setting setting) {
    var config = new ProducerConfig(properties(setting));
    return (config.getBoolean("enable.idempotence") ? "on" : "off")
        + (config.getInt("retries") > 0 ? ", with retries" : ", without retries");
  }

  @Fact(of = "Kafka", when = "Longest time that send() blocks")
  static String blocking(Setting setting) {
    return Words.millis(new ProducerConfig(properties(setting)).getLong("max.block.ms"));
  }

  @Fact(of = "Kafka", when = "Records per poll, and the time to process them")
  static String poll(Setting setting) {
    var config = new ConsumerConfig(properties(setting));
    return config.getInt("max.poll.records")
        + " in "
        + Words.millis(config.getInt("max.poll.interval.ms"));
  }

  @Fact(of = "Spring for Kafka", when = "Listener always throws")
  static String failingListener(Setting setting) throws Exception {
    var deliveries = new AtomicInteger();
    var committed = new CompletableFuture<Integer>();
    var properties = new ContainerProperties(new TopicPartitionOffset(PARTITION.topic(), 0));
    properties.setGroupId("shop");
    properties.setMessageListener(
        (MessageListener<String, String>)
            record -> {
              deliveries.incrementAndGet();
              throw new IllegalStateException("the database is down");
            });
    var consumer = oneRecord(() -> committed.complete(deliveries.get()));
    var factory =
        new DefaultKafkaConsumerFactory<String, String>(Map.of()) {
          @Override
          protected org.apache.kafka.clients.consumer.Consumer<String, String> createRawConsumer(
              Map<String, Object> config) {
            return consumer;
          }
        };
    var container = new KafkaMessageListenerContainer<>(factory, properties);
    if (setting.is("new DefaultErrorHandler(recoverer, new FixedBackOff(0, 2))")) {
      var recovered = new AtomicBoolean();
      container.setCommonErrorHandler(
          new DefaultErrorHandler(
              (record, failure) -> recovered.set(true), new FixedBackOff(0, 2)));
      return outcome(container, committed) + (recovered.get() ? ", recoverer called" : "");
    }
    return outcome(container, committed);
  }

  private static String outcome(
      KafkaMessageListenerContainer<?, ?> container, Future<Integer> committed) throws Exception {
    container.start();
    try {
      return committed.get(1, TimeUnit.MINUTES) + " deliveries, offset committed";
    } finally {
      container.stop();
    }
  }

  @Fact(of = "Spring for Kafka", when = "Pause between those deliveries")
  static String pause(Setting setting) throws Exception {
    var handler =
        setting.is("new DefaultErrorHandler(new FixedBackOff(1000, 9))")
            ? new DefaultErrorHandler(new FixedBackOff(1000, 9))
            : new DefaultErrorHandler();
    return Words.millis(
        ((BackOff) Reflection.field(handler, "failureTracker", "backOff")).start().nextBackOff());
  }

  /** A partition with one record, which is returned whenever the position is before it. */
  @SuppressWarnings("deprecation") // Kafka 3 has no other constructor.
  private static MockConsumer<String, String> oneRecord(Runnable onCommit) {
    var consumer =
        new MockConsumer<String, String>(
            org.apache.kafka.clients.consumer.OffsetResetStrategy.EARLIEST) {
          @Override
          public ConsumerRecords<String, String> poll(Duration timeout) {
            if (position(PARTITION) == 0) {
              addRecord(new ConsumerRecord<>(PARTITION.topic(), 0, 0, "42", "placed"));
            }
            return super.poll(timeout);
          }

          @Override
          public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            if (offsets.containsKey(PARTITION) && offsets.get(PARTITION).offset() == 1) {
              onCommit.run();
            }
          }
        };
    consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
    return consumer;
  }
}
