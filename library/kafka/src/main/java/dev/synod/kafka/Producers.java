package dev.synod.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The relay's producers. The shared one is created on demand, because the constructor fails while
 * the brokers' names do not resolve. It is replaced when it has been discarded, or receives no
 * metadata.
 */
final class Producers {
  private static final long MIN_LIFETIME_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long STABLE_NANOS = Duration.ofMinutes(2).toNanos();
  private static final long STALE_NANOS = Duration.ofSeconds(4).toNanos();
  private static final int QUICK_REPLACEMENTS = 6;

  final Patience patience = new Patience();

  private final ProducerSettings settings;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong probes = new AtomicLong();

  private volatile @Nullable RelayProducer current;
  private volatile long responsesSeen;
  private volatile long respondedAt = System.nanoTime() - Duration.ofDays(1).toNanos();
  private long createdAt = System.nanoTime() - MIN_LIFETIME_NANOS;
  private int replacements;
  private boolean singleServer;
  private boolean closed;

  Producers(ProducerSettings settings) {
    this.settings = settings;
  }

  /** Returns the shared producer, or throws {@link KafkaException} if there cannot be one yet. */
  RelayProducer shared() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      RelayProducer producer = current;
      long lifetime = System.nanoTime() - createdAt;
      if (producer != null && !producer.isDiscarded()) {
        if (!isStuck(producer, lifetime)) {
          return producer;
        }
        replacements++;
        producer.discard(RelayProducer.DRAIN);
      }
      if (closed || lifetime < MIN_LIFETIME_NANOS || (producer != null && !producer.isClosed())) {
        throw new TimeoutException("the producer is being replaced");
      }
      // Taking the servers in turn keeps chance from selecting a hung one again and again.
      singleServer =
          producer != null
              && producer.responses() == 0
              && replacements > 0
              && replacements <= QUICK_REPLACEMENTS;
      // If the server's name does not resolve, the next attempt uses the whole list.
      current = null;
      try {
        producer =
            create(singleServer ? settings.configForServer(replacements) : settings.config());
      } finally {
        createdAt = System.nanoTime();
      }
      current = producer;
      responsesSeen = 0;
      return producer;
    } finally {
      lock.unlock();
    }
  }

  /**
   * A producer asks one broker for metadata, and waits for a whole request timeout if that broker
   * hangs. A new producer chooses again. If that does not help, the cluster is down or slow, and
   * the limit grows until the request timeout takes over.
   */
  private boolean isStuck(RelayProducer producer, long lifetime) {
    long age = producer.metadataAgeNanos();
    if (lifetime - age >= STABLE_NANOS) {
      replacements = 0;
    }
    if (Math.min(age, lifetime) < Math.max(MIN_LIFETIME_NANOS, patience.nanos(System.nanoTime()))) {
      return false;
    }
    long first = producer.responses() == 0 ? MIN_LIFETIME_NANOS : STALE_NANOS;
    long limit = first << Math.max(0, replacements - QUICK_REPLACEMENTS);
    return Math.min(age, lifetime) >= limit
        && (singleServer || limit < settings.requestTimeout().toNanos());
  }

  /** Returns a new producer that starts with a route's leader. The caller must close it. */
  RelayProducer forProbe(Route route) {
    return create(settings.probeConfig(route.address(), probes.incrementAndGet()));
  }

  private RelayProducer create(Map<String, Object> config) {
    // Kafka loads login modules and interceptors with the class loader of the calling thread.
    Thread.currentThread().setContextClassLoader(loader);
    return new RelayProducer(config);
  }

  /** Returns the time since any broker was seen to answer a request, even with an error. */
  long silenceNanos() {
    RelayProducer producer = current;
    long count = producer == null ? 0 : producer.responses();
    if (count != 0 && count != responsesSeen) {
      responsesSeen = count;
      respondedAt = System.nanoTime();
    }
    return System.nanoTime() - respondedAt;
  }

  void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    RelayProducer producer = current;
    if (producer != null) {
      producer.close();
    }
  }
}
