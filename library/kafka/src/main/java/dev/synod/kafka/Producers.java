package dev.synod.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The relay's current producer. It is created on demand, because the constructor fails while the
 * brokers' names do not resolve, and it is replaced when it has failed or its buffer must not be
 * sent.
 */
final class Producers {
  private static final long MIN_LIFETIME_NANOS = Duration.ofSeconds(2).toNanos();
  private static final Duration CLOSE_WAIT = Duration.ofSeconds(1);

  private final ProducerSettings settings;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ReentrantLock lock = new ReentrantLock();

  private volatile @Nullable Producer<byte[], byte[]> current;
  private volatile @Nullable Metric responses;
  private volatile double responsesSeen;
  private volatile long respondedAt = System.nanoTime() - Duration.ofDays(1).toNanos();
  private long createdAt = System.nanoTime() - MIN_LIFETIME_NANOS;
  private boolean closed;

  Producers(ProducerSettings settings) {
    this.settings = settings;
  }

  /** Returns the producer, or throws {@link KafkaException} if there cannot be one yet. */
  Producer<byte[], byte[]> get() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Producer<byte[], byte[]> producer = current;
      if (producer == null) {
        if (closed || System.nanoTime() - createdAt < MIN_LIFETIME_NANOS) {
          throw new TimeoutException("the producer is being replaced");
        }
        createdAt = System.nanoTime();
        producer = create();
        current = producer;
      }
      return producer;
    } finally {
      lock.unlock();
    }
  }

  private Producer<byte[], byte[]> create() {
    // Kafka loads login modules and interceptors with the class loader of the calling thread.
    Thread.currentThread().setContextClassLoader(loader);
    Producer<byte[], byte[]> producer = new KafkaProducer<>(settings.config());
    responsesSeen = 0;
    responses =
        producer.metrics().entrySet().stream()
            .filter(each -> each.getKey().group().equals("producer-metrics"))
            .filter(each -> each.getKey().name().equals("response-total"))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(null);
    return producer;
  }

  /** Returns the time since any broker was seen to answer a request, even with an error. */
  long silenceNanos() {
    Metric metric = responses;
    if (metric != null
        && metric.metricValue() instanceof Double count
        && count.doubleValue() != responsesSeen) {
      responsesSeen = count;
      respondedAt = System.nanoTime();
    }
    return System.nanoTime() - respondedAt;
  }

  @SuppressWarnings("ReferenceEquality") // Producers have no other equality.
  boolean isCurrent(Producer<byte[], byte[]> producer) {
    return current == producer;
  }

  /** Closes a producer without sending the records in its buffer. */
  void discard(Producer<byte[], byte[]> producer) {
    Thread closing;
    lock.lock();
    try {
      if (!isCurrent(producer)) {
        return;
      }
      current = null;
      // Even this form of close waits for the producer's thread, which a silent broker can hold
      // for a whole request timeout.
      closing =
          Thread.ofPlatform()
              .daemon()
              .name("close Kafka producer")
              .start(() -> producer.close(Duration.ZERO));
    } finally {
      lock.unlock();
    }
    try {
      closing.join(CLOSE_WAIT);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    }
  }

  void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    Producer<byte[], byte[]> producer = current;
    if (producer != null) {
      discard(producer);
    }
  }
}
