package dev.synod.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleSupplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;

/** A Kafka producer. Discarding it is the only way to withdraw a record from its buffer. */
final class RelayProducer {
  /** How long the sends to healthy partitions get to finish, which spares them a duplicate. */
  static final Duration DRAIN = Duration.ofMillis(500);

  private static final Duration CLOSE_WAIT = Duration.ofSeconds(1);

  private final Producer<byte[], byte[]> producer;
  private final DoubleSupplier responses;
  private final DoubleSupplier metadataAgeSeconds;
  private final AtomicBoolean discarded = new AtomicBoolean();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  RelayProducer(Map<String, Object> config) {
    producer = new KafkaProducer<>(config);
    responses = metric(producer, "response-total");
    metadataAgeSeconds = metric(producer, "metadata-age");
  }

  private static DoubleSupplier metric(Producer<?, ?> producer, String name) {
    for (var metric : producer.metrics().values()) {
      if (metric.metricName().group().equals("producer-metrics")
          && metric.metricName().name().equals(name)) {
        return () -> metric.metricValue() instanceof Double value ? value : 0;
      }
    }
    return () -> 0;
  }

  /** Returns the number of responses from all brokers, including errors. */
  long responses() {
    return (long) responses.getAsDouble();
  }

  /** Returns the time since the last metadata response, which is huge before the first one. */
  long metadataAgeNanos() {
    return (long) (metadataAgeSeconds.getAsDouble() * 1e9);
  }

  /** Returns a topic's partitions without waiting, or throws if they are not known. */
  List<PartitionInfo> partitions(String topic) {
    return producer.partitionsFor(topic);
  }

  CompletableFuture<Boolean> send(ProducerRecord<byte[], byte[]> record, int partition) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    // The producer makes the headers read-only, so interceptors need a copy for each attempt.
    var unused =
        producer.send(
            new ProducerRecord<>(
                record.topic(),
                record.key() == null ? Integer.valueOf(partition) : record.partition(),
                record.timestamp(),
                record.key(),
                record.value(),
                List.of(record.headers().toArray())),
            (metadata, failure) -> {
              if (failure == null) {
                result.complete(true);
              } else {
                result.completeExceptionally(failure);
              }
            });
    return result;
  }

  /** Begins to close the producer. It drops the records that it still has after the given time. */
  void discard(Duration drain) {
    if (discarded.getAndSet(true)) {
      return;
    }
    // Closing waits for the producer's thread, which a silent broker can hold for a whole request
    // timeout. That thread sends nothing afterward.
    var unused =
        closed.completeOnTimeout(true, drain.plus(CLOSE_WAIT).toNanos(), TimeUnit.NANOSECONDS);
    Thread.ofPlatform()
        .daemon()
        .name("close Kafka producer")
        .start(() -> {
          producer.close(drain);
          closed.complete(true);
        });
  }

  /** Discards the producer, and waits until it sends nothing more, even if interrupted. */
  void close() {
    discard(Duration.ZERO);
    closed.join();
  }

  boolean isDiscarded() {
    return discarded.get();
  }

  boolean isClosed() {
    return closed.isDone();
  }
}
