package dev.synod.kafka;

import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.work.StrictMode;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Sends Kafka records if and only if a database transaction commits. The package documentation
 * states what consumers see. Instances are thread-safe if their serializers are.
 *
 * <p>With the Spring Boot starter, {@link #send} joins the current transaction, or commits
 * immediately if there is none. Otherwise, call {@link #in} first.
 *
 * <p>The relay sets {@code metadata.max.age.ms} to one second, so that it notices a new leader.
 * {@code request.timeout.ms} defaults to 10 seconds and {@code delivery.timeout.ms} to about 15.
 * Only sends to slow or unresponsive brokers wait that long. With a concurrency below 4, such sends
 * can occupy the whole relay.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public final class KafkaOutbox<K, V> implements AutoCloseable {
  /** The name of the header that contains a record's ID, in UTF-8. */
  public static final String ID_HEADER = "synod-id";

  /** The default name of the task queue. */
  public static final String DEFAULT_QUEUE = "kafka";

  /**
   * The relay's default options. They differ from {@link TaskOptions#DEFAULT} in 256 concurrent
   * records, which lets the producer fill its batches, and in unlimited attempts with a backoff
   * from 250 ms to 2 seconds.
   */
  public static final TaskOptions DEFAULT_OPTIONS =
      TaskOptions.DEFAULT
          .withConcurrency(256)
          .withAttempts(Integer.MAX_VALUE)
          .withBackoff(new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2)));

  private static final System.Logger LOG = System.getLogger(KafkaOutbox.class.getName());

  private final Tasks<ProducerRecord<byte[], byte[]>> tasks;
  private final RecordSerializer<K, V> serializer;
  private final Runnable onClose;

  private KafkaOutbox(
      Tasks<ProducerRecord<byte[], byte[]>> tasks,
      RecordSerializer<K, V> serializer,
      Runnable onClose) {
    this.tasks = tasks;
    this.serializer = serializer;
    this.onClose = onClose;
  }

  /**
   * Creates an outbox, and runs its relay in this process. Kafka does not have to be available.
   *
   * @param producerConfig the settings of a {@code KafkaProducer}, including its serializers
   * @throws IllegalArgumentException if a setting is invalid, or could lose or reorder records
   */
  public static <K, V> KafkaOutbox<K, V> over(TaskQueues queues, Map<?, ?> producerConfig) {
    return builder(queues, producerConfig).build();
  }

  /** Like {@link #over(TaskQueues, Map)}, with serializers that the caller has configured. */
  public static <K, V> KafkaOutbox<K, V> over(
      TaskQueues queues, Map<?, ?> producerConfig, Serializer<K> keys, Serializer<V> values) {
    return builder(queues, producerConfig).serializers(keys, values).build();
  }

  /**
   * Returns a builder for an outbox with other than the default settings.
   *
   * @param producerConfig a map or {@link java.util.Properties} of {@code KafkaProducer} settings
   */
  public static Builder builder(TaskQueues queues, Map<?, ?> producerConfig) {
    return new Builder(queues, producerConfig);
  }

  /**
   * Returns the ID with which a consumed record was sent.
   *
   * @throws IllegalArgumentException if the record has no ID
   */
  public static String idOf(ConsumerRecord<?, ?> record) {
    Header header = record.headers().lastHeader(ID_HEADER);
    if (header == null || header.value() == null || header.value().length == 0) {
      throw new IllegalArgumentException(
          "the record at offset %d of %s-%d has no '%s' header; it was not sent by a KafkaOutbox"
              .formatted(record.offset(), record.topic(), record.partition(), ID_HEADER));
    }
    return new String(header.value(), StandardCharsets.UTF_8);
  }

  /**
   * Returns a view that uses the given connection's transaction. The view never commits, rolls back
   * or closes the connection, and closing the view has no effect.
   */
  public KafkaOutbox<K, V> in(Connection transaction) {
    return new KafkaOutbox<>(tasks.in(transaction), serializer, () -> {});
  }

  /**
   * Serializes a record and stores it, to be sent after the transaction commits. This takes one
   * round trip to the database, and none to Kafka. A record without a timestamp gets the time at
   * which the relay sends it.
   *
   * @param id identifies this event among those of all topics: 1 to 255 printable ASCII characters,
   *     so that consumers can use it as an idempotency key
   * @return false if a record with this ID is already stored; this one is then not sent
   * @throws IllegalArgumentException if the ID or the topic name is invalid, the record exceeds
   *     1,000,000 bytes or {@code max.request.size}, or the ID is in use for another topic or key;
   *     with {@code synod.strict=true}, also for another value
   * @throws org.apache.kafka.common.errors.SerializationException if a serializer fails
   */
  public boolean send(String id, ProducerRecord<K, V> record) {
    Objects.requireNonNull(id, "the ID is null");
    Objects.requireNonNull(record, "the record is null");
    ProducerRecord<byte[], byte[]> serialized = serializer.serialize(id, record);
    if (StoredRecords.orderingKey(serialized)
        .map(tasks::inOrderOf)
        .orElse(tasks)
        .add(id, serialized)) {
      return true;
    }
    tasks.find(id).map(tasks::payload).ifPresent(first -> compare(id, first, serialized));
    return false;
  }

  /**
   * Detects an ID that names an entity and not an event. A repeated event can have another value,
   * such as a newer time, so a different value alone is an error only in strict mode.
   */
  private static void compare(
      String id, ProducerRecord<byte[], byte[]> first, ProducerRecord<byte[], byte[]> second) {
    if (!first.topic().equals(second.topic()) || !Arrays.equals(first.key(), second.key())) {
      throw new IllegalArgumentException(
          "the ID '%s' is in use for a record with another topic or key, in topic '%s';"
                  .formatted(id, first.topic())
              + " give each record its own ID");
    }
    if (!Arrays.equals(first.value(), second.value())) {
      String loss =
          ("A record for topic '%s' is not sent, because its ID '%s' is in use for a record with"
                  + " another value. Give each event its own ID.")
              .formatted(second.topic(), id);
      if (StrictMode.isEnabled()) {
        throw new IllegalArgumentException(loss);
      }
      LOG.log(System.Logger.Level.WARNING, loss);
    }
  }

  /**
   * Stops the relay and closes its producer. This takes at most a few seconds, even if Kafka is
   * unavailable. Records that have not been acknowledged remain in the database.
   */
  @Override
  public void close() {
    onClose.run();
  }

  /** The settings of an outbox. A builder is not thread-safe. */
  public static final class Builder {
    private final TaskQueues queues;
    private final Map<String, Object> config = new LinkedHashMap<>();
    private String queue = DEFAULT_QUEUE;
    private TaskOptions options = DEFAULT_OPTIONS;
    private Consumer<Headers> context = headers -> {};
    private boolean relays = true;
    private @Nullable Serializer<?> keys;
    private @Nullable Serializer<?> values;

    private Builder(TaskQueues queues, Map<?, ?> producerConfig) {
      this.queues = queues;
      producerConfig.forEach((name, value) -> {
        if (value != null) {
          config.put(name.toString(), value);
        }
      });
    }

    /** Sets the name of the task queue. Each Kafka cluster needs its own queue. */
    public Builder queue(String name) {
      this.queue = name;
      return this;
    }

    /** Sets the relay's options. Derive them from {@link #DEFAULT_OPTIONS}. */
    public Builder options(TaskOptions other) {
      this.options = other;
      return this;
    }

    /**
     * Sets serializers that the caller configures and closes. In place of null, the outbox creates
     * the serializer that the producer settings name.
     */
    public Builder serializers(@Nullable Serializer<?> forKeys, @Nullable Serializer<?> forValues) {
      this.keys = forKeys;
      this.values = forValues;
      return this;
    }

    /**
     * Sets a function that adds headers to each record, such as the trace context. It runs in the
     * thread that calls {@link #send}.
     */
    public Builder headers(Consumer<Headers> addition) {
      this.context = addition;
      return this;
    }

    /**
     * Only stores records. Another process, or another outbox on the same queue, must send them.
     */
    public Builder withoutRelay() {
      this.relays = false;
      return this;
    }

    /**
     * Creates the outbox. Kafka does not have to be available.
     *
     * @throws IllegalArgumentException if a setting is invalid, or could lose or reorder records
     * @throws IllegalStateException if the queue already has a relay in this process
     */
    public <K, V> KafkaOutbox<K, V> build() {
      ProducerSettings settings = ProducerSettings.of(config);
      Tasks<ProducerRecord<byte[], byte[]>> tasks =
          queues.of(queue, StoredRecords.CODEC).withoutRunIds();
      List<Runnable> closers = new ArrayList<>();
      RecordSerializer<K, V> serializer =
          new RecordSerializer<>(
              serializer(keys, true, closers),
              serializer(values, false, closers),
              context,
              settings.maxRecordBytes());
      if (relays) {
        List<String> overriding = settings.overriding(config);
        if (!overriding.isEmpty()) {
          LOG.log(
              System.Logger.Level.INFO,
              "The relay makes its own retries, and uses {0} in place of the configured values",
              overriding);
        }
        String name = queue;
        TaskOptions effective = queues.runtime().settings().options(name, Optional.of(options));
        Relay relay = new Relay(queues, settings, effective);
        tasks.handle(options, relay);
        closers.addFirst(() -> relay.close(name));
      }
      AtomicBoolean closed = new AtomicBoolean();
      return new KafkaOutbox<>(
          tasks,
          serializer,
          () -> {
            if (!closed.getAndSet(true)) {
              closers.forEach(Runnable::run);
            }
          });
    }

    @SuppressWarnings("unchecked") // As in KafkaProducer, a wrong type fails the first send.
    private <T> Serializer<T> serializer(
        @Nullable Serializer<?> given, boolean isKey, List<Runnable> closers) {
      if (given != null) {
        return (Serializer<T>) given;
      }
      String name =
          isKey
              ? ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG
              : ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG;
      Object type = config.get(name);
      if (type == null) {
        throw new IllegalArgumentException("the producer setting %s is missing".formatted(name));
      }
      Serializer<T> created;
      try {
        created =
            type instanceof Class<?> known
                ? Utils.newInstance(known.asSubclass(Serializer.class))
                : Utils.newInstance(type.toString().strip(), Serializer.class);
      } catch (ClassNotFoundException | ClassCastException invalid) {
        throw new IllegalArgumentException(
            "%s is '%s', expected a Serializer on the class path".formatted(name, type), invalid);
      }
      created.configure(config, isKey);
      closers.add(created::close);
      return created;
    }
  }
}
