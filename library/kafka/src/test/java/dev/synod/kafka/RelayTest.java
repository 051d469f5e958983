package dev.synod.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.fixtures.KafkaBroker;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.Failure;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The relay, with a real broker. */
@Integration
@UsesSharedServer
@Essential
class RelayTest {
  private static final KafkaBroker BROKER = KafkaBroker.shared();

  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final TaskQueues queues =
      TaskQueues.over(
          store,
          new Observer() {
            @Override
            public void happened(Event event) {}

            @Override
            public void happened(TaskEvent event) {
              if (event instanceof TaskEvent.Failed failed) {
                failures.add(Failure.describe(failed.failure()));
              }
            }
          });
  private final Map<String, Object> config =
      new HashMap<>(Map.of("bootstrap.servers", BROKER.servers()));
  private KafkaOutbox<byte[], String> outbox;

  private void open(TaskOptions options) {
    outbox =
        KafkaOutbox.builder(queues, config)
            .serializers(new ByteArraySerializer(), new StringSerializer())
            .options(options)
            .build();
  }

  @AfterEach
  void close() {
    outbox.close();
    queues.close();
  }

  private void send(String id, ProducerRecord<byte[], String> record) throws Exception {
    store.transaction(connection -> outbox.in(connection).send(id, record));
  }

  private void send(String id, String topic, String key, String value) throws Exception {
    send(id, new ProducerRecord<>(topic, key.getBytes(UTF_8), value));
  }

  private List<StoredTask> tasks(TaskState state) {
    return store.list("kafka", state, 0, 10_000);
  }

  private void await(int count, TaskState state) throws Exception {
    Await.until(count + " tasks are " + state, () -> tasks(state).size() == count);
  }

  private void awaitFailure(String text) throws Exception {
    Await.until(
        "a failure mentions " + text,
        () -> failures.stream().anyMatch(each -> each.contains(text)));
  }

  private static List<String> firstIds(String topic) {
    return BROKER.read(topic).stream().map(KafkaOutbox::idOf).distinct().toList();
  }

  @Test
  void everyPartOfARecordCarriesOver() throws Exception {
    BROKER.create("parts", 3, Map.of("retention.ms", "-1"));
    open(KafkaOutbox.DEFAULT_OPTIONS);
    byte[] key = {0, (byte) 0xff};
    ProducerRecord<byte[], String> full = new ProducerRecord<>("parts", 2, 1234L, key, "välue");
    full.headers().add("a", new byte[] {1}).add("synod-id", new byte[] {'x'}).add("a", null);

    send("full", full);
    send("tombstone", new ProducerRecord<>("parts", 2, key, null));
    send("no key", new ProducerRecord<>("parts", ""));
    await(3, TaskState.COMPLETED);

    Map<String, ConsumerRecord<byte[], byte[]>> read = new HashMap<>();
    BROKER.read("parts").forEach(record -> read.put(KafkaOutbox.idOf(record), record));
    assertThat(read.get("full"))
        .extracting("partition", "timestamp", "key", "value")
        .containsExactly(2, 1234L, key, "välue".getBytes(UTF_8));
    assertThat(read.get("full").headers())
        .extracting(Header::key, Header::value)
        .containsExactly(
            tuple("a", new byte[] {1}),
            tuple("a", null),
            tuple("synod-id", "full".getBytes(UTF_8)));
    assertThat(full.headers().lastHeader("synod-id").value()).containsExactly('x');
    assertThat(read.get("tombstone").value()).isNull();
    assertThat(read.get("no key")).extracting("key", "value").containsExactly(null, new byte[0]);
  }

  @Test
  void theLargestRecordThatTheOutboxAcceptsIsAcceptedByTheProducer() throws Exception {
    BROKER.create("limit", 1, Map.of());
    config.put("max.request.size", 1000);
    open(KafkaOutbox.DEFAULT_OPTIONS);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> send("1", "limit", "k", "x".repeat(903)))
        .withMessageContaining("has 1001 bytes, but max.request.size");
    send("1", "limit", "k", "x".repeat(902));

    await(1, TaskState.COMPLETED);
  }

  @Test
  void aRecordThatTheBrokerRefusesIsADeadLetterAndBlocksOnlyItsKey() throws Exception {
    BROKER.create("strict", 1, Map.of("max.message.bytes", "2000", "cleanup.policy", "compact"));
    config.put("delivery.timeout.ms", 3000);
    config.put("request.timeout.ms", 2000);
    open(KafkaOutbox.DEFAULT_OPTIONS);
    queues.stop(Duration.ZERO); // The records then share a batch.
    send("large", "strict", "ann", "x".repeat(3000));
    send("behind", "strict", "ann", "small");
    send("no key", new ProducerRecord<>("strict", "small"));
    send("future", new ProducerRecord<>("strict", 0, Long.MAX_VALUE, new byte[1], "small"));
    for (int other = 0; other < 10; other++) {
      send("other " + other, "strict", "key " + other, "small");
    }

    queues.start();
    await(10, TaskState.COMPLETED);
    await(3, TaskState.DEAD);

    assertThat(tasks(TaskState.DEAD))
        .extracting(StoredTask::id)
        .containsExactly("large", "no key", "future");
    assertThat(tasks(TaskState.DEAD).getFirst().note()).contains("'strict'", "RecordTooLarge");
    assertThat(firstIds("strict")).hasSize(10).allMatch(id -> id.startsWith("other"));
  }

  @Test
  void aMissingTopicPartitionOrPermissionIsReportedAndLeavesTheRelayToOtherTopics()
      throws Exception {
    BROKER.create("open", 1, Map.of());
    BROKER.create("denied", 1, Map.of());
    List<AclBinding> rules =
        List.of(
            rule(AclOperation.ALL, AclPermissionType.ALLOW),
            rule(AclOperation.WRITE, AclPermissionType.DENY));
    try (Admin admin = BROKER.admin()) {
      admin.createAcls(rules).all().get();
      Await.until(
          "the broker has the rules",
          () -> !admin.describeAcls(rules.getLast().toFilter()).values().get().isEmpty());
      open(KafkaOutbox.DEFAULT_OPTIONS.withConcurrency(2));
      for (int key = 0; key < 50; key++) {
        send("missing " + key, "missing", "key " + key, "value");
        send("denied " + key, "denied", "key " + key, "value");
      }
      send("partition", new ProducerRecord<>("open", 7, null, "value"));
      send("open", "open", "key", "value");

      await(1, TaskState.COMPLETED);
      awaitFailure("topic 'missing': check that it exists");
      awaitFailure("TopicAuthorizationException");
      awaitFailure("topic 'open', partition 7");
      Await.until(
          "an operator can see why",
          () -> tasks(TaskState.WAITING).stream().anyMatch(t -> t.note().contains("'missing'")));

      admin.deleteAcls(List.of(rules.getLast().toFilter())).all().get();
    }
    BROKER.create("missing", 1, Map.of());
    await(101, TaskState.COMPLETED);
    assertThat(tasks(TaskState.DEAD)).isEmpty();
  }

  private static AclBinding rule(AclOperation operation, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "denied", PatternType.LITERAL),
        new AccessControlEntry("User:*", "*", operation, permission));
  }

  @Test
  void anOutageUsesUpNoAttemptsAndTheRecordsFollowInOrder() throws Exception {
    BROKER.create("outage", 1, Map.of());
    config.put("request.timeout.ms", 500);
    config.put("delivery.timeout.ms", 600);
    open(KafkaOutbox.DEFAULT_OPTIONS.withAttempts(1));
    send("0", "outage", "key", "value");
    await(1, TaskState.COMPLETED);

    BROKER.program().pause();
    try {
      for (int id = 1; id < 20; id++) {
        send("" + id, "outage", "key", "value");
      }
      awaitFailure("no broker at " + BROKER.servers() + " responds");
      assertThat(tasks(TaskState.COMPLETED)).hasSize(1);
    } finally {
      BROKER.program().resume();
    }

    await(20, TaskState.COMPLETED);
    assertThat(firstIds("outage"))
        .isEqualTo(IntStream.range(0, 20).mapToObj(Integer::toString).toList());
  }

  @Test
  void aShutdownDoesNotWaitForASilentBroker() throws Exception {
    BROKER.create("silent", 1, Map.of());
    config.put("delivery.timeout.ms", 3_600_000);
    open(KafkaOutbox.DEFAULT_OPTIONS);
    send("before", "silent", "key", "value");
    await(1, TaskState.COMPLETED);

    BROKER.program().pause();
    try {
      send("during", "silent", "key", "value");
      await(1, TaskState.RUNNING);

      assertThat(queues.stop(Duration.ofMinutes(1))).as("no handler was interrupted").isTrue();
      assertThat(tasks(TaskState.WAITING)).extracting(StoredTask::attempts).containsExactly(0);
    } finally {
      BROKER.program().resume();
    }

    queues.start();
    await(2, TaskState.COMPLETED);
    assertThat(firstIds("silent")).containsExactly("before", "during");
  }

  /** The constructor also fails while the names of the brokers do not resolve. */
  @Test
  void aProducerThatCannotBeCreatedIsReportedAndDoesNotFailTheCaller() throws Exception {
    config.put("security.protocol", "SSL");
    config.put("ssl.truststore.location", "no-such-truststore");
    open(KafkaOutbox.DEFAULT_OPTIONS);

    send("1", "orders", "key", "value");

    awaitFailure("no-such-truststore");
    assertThat(tasks(TaskState.DEAD)).isEmpty();
  }
}
