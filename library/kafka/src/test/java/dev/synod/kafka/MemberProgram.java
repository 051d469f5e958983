package dev.synod.kafka;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.kafka.Member.Role;
import dev.synod.kafka.Member.Work;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.postgres.PostgresTasks;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A process of the crash test. Producers number the events of each key, and publish each event
 * twice: to Kafka and to a queue with a transactional handler. Both paths record their effects.
 * Some transactions also start an {@link OrderSaga} or send a signal to one.
 */
final class MemberProgram {
  static final String TOPIC = "events";
  static final int PARTITIONS = 4;
  static final Duration LEASE = Duration.ofSeconds(1);

  /** Producers wait above this, so that a slow machine has no ever-growing backlog. */
  private static final int MAX_BACKLOG = 300;

  private static final SagaOptions SAGAS = SagaOptions.DEFAULT.withLease(LEASE);
  private static final AtomicLong PIECES = new AtomicLong();

  record Entry(String key, long number) {}

  private final DataSource database;
  private final String servers;
  private final TaskQueues queues;
  private final Tasks<Entry> ledger;
  private final Leases leases;

  private MemberProgram(int port, String servers) {
    HikariConfig pool = new HikariConfig();
    pool.setDataSource(PostgresServer.dataSource(port));
    pool.setMaximumPoolSize(16);
    pool.setMinimumIdle(1);
    this.database = new HikariDataSource(pool);
    this.servers = servers;
    this.queues = TaskQueues.over(PostgresTasks.over(database), new Announcer());
    this.ledger = queues.of("ledger", Entry.class);
    this.leases = Leases.over(PostgresStore.over(database, PostgresOptions.DEFAULT));
  }

  public static void main(String[] arguments) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    Logger.getLogger("").setLevel(Level.SEVERE);
    MemberProgram program = new MemberProgram(Integer.parseInt(arguments[0]), arguments[1]);
    String line =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    Thread.ofPlatform().start(() -> Jvm.haltAtEndOf(System.in));
    if (line != null) {
      String[] words = line.split(" ");
      SplittableRandom random = new SplittableRandom(Long.parseLong(words[1]));
      switch (Role.valueOf(words[0])) {
        case PRODUCER -> program.produce(random);
        case WORKER -> program.work();
        case CONSUMER -> program.consume();
      }
    }
  }

  /** Tells the parent about a piece of work, and returns the action that tells of its end. */
  static Runnable begin(Work work) {
    String piece = work + " " + PIECES.incrementAndGet();
    System.out.println("begin " + piece);
    return () -> System.out.println("end " + piece);
  }

  private static final class Announcer implements Observer {
    private static final Map<String, Work> QUEUES =
        Map.of(KafkaOutbox.DEFAULT_QUEUE, Work.RELAY, "ledger", Work.HANDLE);

    @Override
    public void happened(Event event) {}

    @Override
    public Span beginTask(String queue, String id, int attempt) {
      Runnable end = QUEUES.containsKey(queue) ? MemberProgram.begin(QUEUES.get(queue)) : () -> {};
      return failure -> end.run();
    }
  }

  private KafkaOutbox.Builder outbox() {
    return KafkaOutbox.builder(
            queues,
            Map.of(
                "bootstrap.servers", servers,
                "request.timeout.ms", 1000,
                "delivery.timeout.ms", 1500,
                "reconnect.backoff.max.ms", 200))
        .serializers(new StringSerializer(), new StringSerializer());
  }

  /** Two threads produce, so that tasks commit in another order than their sequence numbers. */
  private void produce(SplittableRandom random) throws Exception {
    KafkaOutbox<String, String> outbox = outbox().withoutRelay().build();
    Sagas<OrderSaga.Order> sagas =
        Sagas.producer(leases, SAGAS, queues, OrderSaga.definition(database));
    for (SplittableRandom own : List.of(random.split(), random.split())) {
      Thread.ofPlatform()
          .start(() -> {
            try (Connection connection = database.getConnection()) {
              connection.setAutoCommit(false);
              for (int count = 0; ; count++) {
                while (count % 20 == 0 && Books.backlog(connection) > MAX_BACKLOG) {
                  connection.rollback();
                  Books.linger(connection, 100);
                }
                transaction(outbox, sagas, connection, own);
              }
            } catch (SQLException failure) {
              throw new IllegalStateException(failure);
            }
          });
    }
  }

  private void transaction(
      KafkaOutbox<String, String> outbox,
      Sagas<OrderSaga.Order> sagas,
      Connection connection,
      SplittableRandom random)
      throws SQLException {
    Runnable end = begin(Work.PRODUCE);
    // The lock on the key's counter defines the order. A rolled-back number is used again.
    String key = "key-" + random.nextInt(Books.KEYS);
    String id = UUID.randomUUID().toString();
    long number = Books.place(connection, id, key);
    outbox.in(connection).send(id, new ProducerRecord<>(TOPIC, key, Long.toString(number)));
    ledger.in(connection).inOrderOf(key).add(id, new Entry(key, number));
    if (random.nextInt(5) == 0) {
      OrderSaga.start(sagas, connection, id, random);
    } else {
      OrderSaga.pay(sagas, connection);
    }
    Books.linger(connection, random.nextInt(80));
    if (random.nextInt(5) == 0) {
      connection.rollback();
      Books.countRollback(connection);
    }
    connection.commit();
    end.run();
  }

  private void work() {
    Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(500));
    TaskOptions relay =
        KafkaOutbox.DEFAULT_OPTIONS.withLease(LEASE).withPollInterval(LEASE.dividedBy(4));
    outbox().options(relay.withBackoff(backoff)).build();
    ledger.handleInTransaction(
        relay.withConcurrency(4).withBackoff(backoff),
        (event, task, connection) -> {
          Books.apply(connection, "handler", task.id(), event.key(), event.number());
          Books.linger(connection, 5);
        });
    new Sagas<>(leases, SAGAS, queues, OrderSaga.definition(database), List.of());
  }

  /** Offsets are committed only now and then, so a kill causes redeliveries. */
  private void consume() throws Exception {
    Idempotency idempotency = Idempotency.over(leases.store());
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers",
            servers,
            "group.id",
            "effects",
            "auto.offset.reset",
            "earliest",
            "auto.commit.interval.ms",
            1000,
            "reconnect.backoff.max.ms",
            200);
    try (KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      List<TopicPartition> all =
          IntStream.range(0, PARTITIONS).mapToObj(each -> new TopicPartition(TOPIC, each)).toList();
      consumer.assign(all);
      while (true) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
          Runnable end = begin(Work.CONSUME);
          applyOnce(idempotency, connection, record);
          connection.commit();
          end.run();
        }
      }
    }
  }

  private static void applyOnce(
      Idempotency idempotency, Connection connection, ConsumerRecord<String, String> record)
      throws Exception {
    String id = KafkaOutbox.idOf(record);
    Outcome<String> outcome =
        idempotency
            .joining(connection)
            .run(
                new IdempotencyScope("", "effects"),
                new IdempotencyKey(id),
                "",
                () -> {
                  Books.apply(
                      connection, "kafka", id, record.key(), Long.parseLong(record.value()));
                  Books.linger(connection, 2);
                  return "";
                });
    if (!(outcome instanceof Outcome.Completed<String>)) {
      throw new IllegalStateException(id + ": " + outcome);
    }
  }
}
