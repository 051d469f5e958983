package dev.synod.bench.tasks;

import static dev.synod.bench.tasks.TaskBenchmarks.print;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.fixtures.KafkaBroker;
import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.postgres.PostgresTaskSchema;
import dev.synod.stores.postgres.PostgresTasks;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The events per second that the outbox sends to a local Kafka broker, with the default options. A
 * measurement ends when every completion is committed, and the topic is then checked.
 */
final class RelayBenchmark implements AutoCloseable {
  private static final String VALUE = "x".repeat(500);
  private static final int PARTITIONS = 6;
  private static final int MANY_KEYS = 1_000;
  private static final long STALL_NANOS = Duration.ofSeconds(60).toNanos();
  private static final AtomicInteger TOPICS = new AtomicInteger();

  private final KafkaBroker broker = KafkaBroker.shared();
  private final String topic = "orders-" + TOPICS.incrementAndGet();
  private final AtomicInteger events = new AtomicInteger();
  private final int keys;
  private final Database database;
  private final PostgresTasks store;
  private final TaskQueues queues;
  private final KafkaOutbox<String, String> outbox;

  private interface Load {
    double eventsPerSecond(RelayBenchmark relay) throws Exception;
  }

  private record Row(String name, int keys, Load load) {}

  private RelayBenchmark(Server server, int keys) throws Exception {
    this.keys = keys;
    broker.create(topic, PARTITIONS, Map.of());
    database = server.newDatabase();
    PostgresTaskSchema.create(database.pool());
    database.fillPool();
    store = PostgresTasks.over(database.pool());
    queues = TaskQueues.over(store);
    outbox =
        KafkaOutbox.over(
            queues,
            Map.of("bootstrap.servers", broker.servers()),
            new StringSerializer(),
            new StringSerializer());
  }

  static void run(Server server, Scale scale) throws Exception {
    Producers eight = new Producers(8, scale.seconds(10));
    List<Row> rows =
        List.of(
            new Row("8 producers", MANY_KEYS, relay -> relay.endToEnd(eight)),
            new Row("backlog", MANY_KEYS, relay -> relay.drain(scale.count(30_000))),
            new Row("backlog", 1, relay -> relay.drain(scale.count(1_000))));
    print("Kafka relay: events of %d bytes to one local broker, with acks=all", VALUE.length());
    print("%-12s %6s %9s", "load", "keys", "events/s");
    measure(server, rows.getFirst()); // This warms up the JVM and the broker.
    for (Row row : rows) {
      print("%-12s %,6d %,9.0f", row.name(), row.keys(), measure(server, row));
    }
  }

  private static double measure(Server server, Row row) throws Exception {
    try (RelayBenchmark relay = new RelayBenchmark(server, row.keys())) {
      relay.drain(1); // The producer connects, and fetches the topic's metadata.
      return row.load().eventsPerSecond(relay);
    }
  }

  private double endToEnd(Producers producers) throws Exception {
    int before = events.get();
    long began = System.nanoTime();
    producers.run(() ->
        database.transaction(connection -> {
          int number = events.getAndIncrement();
          Database.insertOrder(connection, number);
          send(connection, number);
        }));
    double seconds = (awaitSent() - began) / 1e9;
    readEachOnce(); // The transactions of a key overlap, so their numbers define no order.
    return (events.get() - before) / seconds;
  }

  private double drain(int count) throws Exception {
    queues.stop(Duration.ofSeconds(30));
    database.transaction(connection -> {
      for (int left = count; left > 0; left--) {
        send(connection, events.getAndIncrement());
      }
    });
    long began = System.nanoTime();
    queues.start();
    double seconds = (awaitSent() - began) / 1e9;
    checkOrder(readEachOnce());
    return count / seconds;
  }

  private void send(Connection connection, int number) {
    String key = "customer-" + number % keys;
    outbox.in(connection).send(Integer.toString(number), new ProducerRecord<>(topic, key, VALUE));
  }

  /** Returns the time at which the queue was found empty. */
  private long awaitSent() {
    long fewest = Long.MAX_VALUE;
    long progressAt = 0;
    while (true) {
      QueueStatistics queue = store.statistics(KafkaOutbox.DEFAULT_QUEUE);
      long left = queue.backlog() + queue.running() + queue.dead();
      long now = System.nanoTime();
      if (left == 0) {
        return now;
      } else if (left < fewest) {
        fewest = left;
        progressAt = now;
      } else if (now - progressAt > STALL_NANOS) {
        throw new IllegalStateException(left + " events were not sent");
      }
      Pause.millis(20 + left / 100); // Counting a large backlog takes time from the relay.
    }
  }

  private List<ConsumerRecord<byte[], byte[]>> readEachOnce() {
    List<ConsumerRecord<byte[], byte[]>> records = broker.read(topic);
    long distinct = records.stream().map(KafkaOutbox::idOf).distinct().count();
    if (records.size() != events.get() || distinct != events.get()) {
      throw new IllegalStateException(
          "the topic has %d records with %d IDs, expected %d"
              .formatted(records.size(), distinct, events.get()));
    }
    return records;
  }

  private static void checkOrder(List<ConsumerRecord<byte[], byte[]>> records) {
    Map<String, Integer> latest = new HashMap<>();
    for (ConsumerRecord<byte[], byte[]> record : records) {
      int number = Integer.parseInt(KafkaOutbox.idOf(record));
      Integer before = latest.put(new String(record.key(), UTF_8), number);
      if (before != null && before > number) {
        throw new IllegalStateException("event %d was sent after %d".formatted(number, before));
      }
    }
  }

  @Override
  public void close() throws SQLException {
    outbox.close();
    queues.close();
    store.close();
    database.close();
  }
}
