package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.fixtures.KafkaBroker;
import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.Tracing;
import dev.synod.spring.saga.TransactionalStepGuard;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.SeekUtils;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.backoff.FixedBackOff;

/** The idempotent consumer, on a real broker. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Integration
@Essential
class KafkaListenerTest {

  private static final KafkaBroker BROKER = KafkaBroker.shared();
  private static final List<String> MESSAGES = List.of("101", "101", "102", "101");
  private static final Set<String> FAILED = ConcurrentHashMap.newKeySet();
  private static final CountDownLatch CONSUMED = new CountDownLatch(3);

  record Booking(String room) {}

  static class Listeners {

    @Autowired Hotel.Desk desk;
    @Autowired DistributedLock lock;
    @Autowired TransactionalStepGuard guard;
    @Autowired CoordinationStore store;

    @KafkaListener(
        topics = "bookings",
        groupId = "rooms",
        properties = "auto.offset.reset=earliest")
    @Idempotent(key = "#record.key()")
    public void onBooking(ConsumerRecord<String, String> record) {
      desk.book(record.value());
      failOnce("rooms", record.value());
    }

    @KafkaListener(topics = "bookings", groupId = "manual", containerFactory = "manual")
    @Idempotent(key = "#room")
    public void manually(String room, Acknowledgment acknowledgment) {
      desk.book("manual " + room);
      acknowledgment.acknowledge();
      failOnce("manual", room);
    }

    @KafkaListener(topics = "bookings", groupId = "sagas")
    public void bySaga(String room) throws InterruptedException {
      Saga<Booking> saga =
          Saga.of("booking", Booking.class)
              .pivot("book", guard.action(booking -> desk.book("saga " + booking.room())));
      lock.run("room/" + room, handle -> Sagas.over(store, saga).run(room, new Booking(room)));
      failOnce("sagas", room);
    }

    private static void failOnce(String group, String room) {
      if (room.equals("102") && FAILED.add(group)) {
        throw new IllegalStateException("after the effect");
      }
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableKafka
  @Import({Hotel.Database.class, Hotel.Jdbc.class, Listeners.class})
  static class Application {

    @Bean
    DefaultErrorHandler kafkaErrorHandler(KafkaTemplate<?, ?> kafka) {
      var forever = new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS);
      var handler = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka), forever);
      handler.addNotRetryableExceptions(
          IllegalArgumentException.class, DataIntegrityViolationException.class);
      var log = LoggerFactory.getLogger(getClass());
      handler.setRetryListeners((record, failure, attempt) ->
          log.warn("Attempt {} failed for {}", attempt, KafkaUtils.format(record), failure));
      return handler;
    }

    @Bean
    KafkaTemplate<String, String> kafka() {
      return new KafkaTemplate<>(new OutboxApplication().producers());
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
        DefaultErrorHandler errors) {
      var factory = containers(AckMode.RECORD);
      factory.setCommonErrorHandler(errors);
      return factory;
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> manual() {
      return containers(AckMode.MANUAL_IMMEDIATE);
    }

    private static ConcurrentKafkaListenerContainerFactory<String, String> containers(
        AckMode mode) {
      ConcurrentKafkaListenerContainerFactory<String, String> factory =
          new ConcurrentKafkaListenerContainerFactory<>();
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<>(
              Map.of("bootstrap.servers", BROKER.servers(), "auto.offset.reset", "earliest"),
              new StringDeserializer(),
              new StringDeserializer()));
      factory.getContainerProperties().setAckMode(mode);
      factory.getContainerProperties().setSyncCommits(false);
      factory
          .getContainerProperties()
          .setCommitCallback((offsets, failure) -> {
            if (failure == null
                && offsets.values().stream().anyMatch(each -> each.offset() == MESSAGES.size())) {
              CONSUMED.countDown();
            }
          });
      factory.getContainerProperties().setPollTimeout(100);
      return factory;
    }
  }

  @BeforeAll
  static void createTopics() throws Exception {
    for (String topic : List.of("bookings", "events", "orders", "orders-dlt")) {
      BROKER.create(topic, 1, Map.of());
    }
  }

  /** The last message is a duplicate, so the final offset shows that skipping does not stall. */
  @Test
  void eachMessageTakesEffectOnceAndAllOffsetsAreCommitted() throws Exception {
    send("bookings", MESSAGES);
    try (ConfigurableApplicationContext application = Hotel.start(Application.class)) {
      CONSUMED.await();
      assertThat(FAILED).containsOnly("rooms", "manual", "sagas");
      assertThat(
              new JdbcTemplate(application.getBean(DataSource.class))
                  .queryForList("select room from booking", String.class))
          .containsExactlyInAnyOrder(
              "101", "102", "manual 101", "manual 102", "saga 101", "saga 102");
    }
  }

  static class OutboxListener {

    static final Map<String, String> TRACES = new ConcurrentHashMap<>();
    static final CountDownLatch LAST = new CountDownLatch(1);

    @Autowired Hotel.Desk desk;
    @Autowired Tracer tracer;

    @KafkaListener(topics = "events", groupId = "events")
    @Idempotent
    public void on(String room) {
      desk.book(room);
      TRACES.put(room, Tracing.traceId(tracer));
      if (room.equals("last")) {
        TransactionSynchronizationManager.registerSynchronization(
            new TransactionSynchronization() {
              @Override
              public void afterCommit() {
                LAST.countDown();
              }
            });
      }
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableKafka
  @Import({Hotel.Database.class, Hotel.Jdbc.class, OutboxListener.class})
  static class OutboxApplication {

    final List<String> intercepted = new CopyOnWriteArrayList<>();
    final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @Bean
    ObservationRegistry observations() {
      return ObservationRegistry.create();
    }

    @Bean
    Tracer tracer(ObservationRegistry observations) {
      return Tracing.tracer(observations);
    }

    @Bean
    ProducerFactory<String, String> producers() {
      return new DefaultKafkaProducerFactory<>(
          Map.of("bootstrap.servers", BROKER.servers()),
          new StringSerializer(),
          new StringSerializer());
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
      ConcurrentKafkaListenerContainerFactory<String, String> factory =
          Application.containers(AckMode.RECORD);
      factory.getContainerProperties().setCommitCallback((offsets, failure) -> {});
      factory.getContainerProperties().setObservationEnabled(true);
      factory.setRecordInterceptor((record, consumer) -> {
        intercepted.add(record.value());
        return record;
      });
      factory.setCommonErrorHandler(
          new DefaultErrorHandler(
              (record, failure) -> errors.add(failure.getCause()), new FixedBackOff(0, 0)));
      return factory;
    }
  }

  @Test
  @SuppressWarnings("unchecked") // There is one bean of each of these types.
  void anEventFromTheOutboxHasOneEffectAndContinuesItsTrace() throws Exception {
    try (ConfigurableApplicationContext application = Hotel.start(OutboxApplication.class);
        Producer<String, String> direct =
            application.getBean(ProducerFactory.class).createProducer()) {
      KafkaOutbox<String, String> outbox = application.getBean(KafkaOutbox.class);
      TransactionTemplate transactions =
          new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
      ProducerRecord<String, String> copy = new ProducerRecord<>("events", "key", "101");
      copy.headers().add("synod-id", "first".getBytes(StandardCharsets.UTF_8));
      direct.send(copy).get();
      direct.send(new ProducerRecord<>("events", "key", "no header")).get();

      transactions.executeWithoutResult(status -> {
        outbox.send("undone", new ProducerRecord<>("events", "key", "rolled back"));
        status.setRollbackOnly();
      });
      String trace =
          Observation.createNotStarted("request", application.getBean(ObservationRegistry.class))
              .observe(() ->
                  transactions.execute(status -> {
                    outbox.send("first", new ProducerRecord<>("events", "key", "101"));
                    outbox.send("second", new ProducerRecord<>("events", "key", "101"));
                    outbox.send("third", new ProducerRecord<>("events", "key", "last"));
                    return Tracing.traceId(application.getBean(Tracer.class));
                  }));
      OutboxListener.LAST.await();

      assertThat(
              new JdbcTemplate(application.getBean(DataSource.class))
                  .queryForList("select room from booking", String.class))
          .containsExactlyInAnyOrder("101", "101", "last");
      assertThat(OutboxListener.TRACES.get("last")).isEqualTo(trace).isNotEqualTo("none");
      OutboxApplication parts = application.getBean(OutboxApplication.class);
      assertThat(parts.intercepted).startsWith("101", "no header", "101", "101");
      assertThat(parts.errors)
          .singleElement()
          .asString()
          .contains("offset 1 of events-0 has no 'synod-id' header");
      assertThatIllegalStateException()
          .isThrownBy(() -> application.getBean(OutboxListener.class).on("not from Kafka"))
          .withMessageContaining("was not called for a record");
    }
  }

  @Test
  void theListenerInTheOutboxGuideOutlastsAnOutageAndKeepsInvalidRecords(@TempDir Path directory)
      throws Exception {
    Map<String, Object> config =
        Map.of("bootstrap.servers", BROKER.servers(), "auto.offset.reset", "earliest");
    try (GuideShop shop = new GuideShop(directory, BROKER.servers());
        var deadLetters =
            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      shop.execute("create table orders (customer text, item text)");
      for (String item : List.of("hat", "far too long", "cap")) {
        shop.place(item);
      }
      shop.deliveries.acquire(SeekUtils.DEFAULT_MAX_FAILURES + 1);
      shop.execute("create table shipments (item varchar(9), id serial)");
      send("orders", List.of("no header"));
      shop.place("last");

      deadLetters.assign(List.of(new TopicPartition("orders-dlt", 0)));
      List<String> kept = new ArrayList<>();
      while (!shop.shipments().contains("last")) {
        deadLetters.poll(Duration.ofMillis(100)).forEach(record -> kept.add(record.value()));
      }
      assertThat(shop.shipments()).containsExactly("hat", "cap", "last");
      while (!kept.containsAll(List.of("far too long", "no header"))) {
        deadLetters.poll(Duration.ofMillis(100)).forEach(record -> kept.add(record.value()));
      }
      assertThat(kept).containsOnly("far too long", "no header");
    }
  }

  private static void send(String topic, List<String> rooms) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", BROKER.servers()),
            new StringSerializer(),
            new StringSerializer())) {
      for (String room : rooms) {
        producer.send(new ProducerRecord<>(topic, room, room)).get();
      }
    }
  }
}
