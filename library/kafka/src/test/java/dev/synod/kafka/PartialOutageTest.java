package dev.synod.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.KafkaBroker;
import dev.synod.fixtures.Program;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.Failure;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.testing.Cases;
import dev.synod.testing.Integration;
import dev.synod.testing.Scaled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * One of two real brokers fails. The producer's timeouts are an hour, so a relay that waits for
 * them fails these tests, however fast the machine is.
 */
@Scaled
@Integration
class PartialOutageTest {
  private static final int KEYS = Cases.of(300, 3000);

  private static KafkaBroker healthy;
  private static KafkaBroker failing;
  private static Admin admin;

  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
  private final Set<String> failures = ConcurrentHashMap.newKeySet();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Map<String, List<String>> sentByKey = new HashMap<>();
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
              } else if (event instanceof TaskEvent.Succeeded succeeded) {
                acknowledged.add(succeeded.id());
              }
            }
          });
  private KafkaOutbox<String, String> outbox;
  private int sent;

  @BeforeAll
  static void start() throws Exception {
    List<KafkaBroker> pair = KafkaBroker.pair();
    healthy = pair.getFirst();
    failing = pair.getLast();
    admin = healthy.admin();
  }

  @AfterAll
  static void stop() {
    admin.close();
    failing.program().kill();
    healthy.program().kill();
  }

  private static void awaitBothBrokers() throws Exception {
    Await.until(
        "both brokers run",
        () -> {
          Program second = failing.program();
          assertThat(second.isAlive()).as(() -> "broker 2 is alive: " + second.log()).isTrue();
          return admin.describeCluster().nodes().get().size() == 2;
        });
  }

  private void open(int concurrency, NewTopic... topics) throws Exception {
    awaitBothBrokers();
    admin.createTopics(List.of(topics)).all().get();
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers", healthy.servers() + "," + failing.servers(),
            "request.timeout.ms", 3_000_000,
            "delivery.timeout.ms", 3_600_000);
    outbox =
        KafkaOutbox.builder(queues, config)
            .serializers(new StringSerializer(), new StringSerializer())
            .options(KafkaOutbox.DEFAULT_OPTIONS.withConcurrency(concurrency))
            .build();
    for (NewTopic topic : topics) {
      for (int partition : topic.replicasAssignments().keySet()) {
        await(send(topic.name(), partition, 1));
      }
    }
  }

  @AfterEach
  void close() {
    outbox.close();
    queues.close();
  }

  /** Returns a topic with one replica of each partition, on the given brokers. */
  private static NewTopic topic(String name, int... brokers) {
    Map<Integer, List<Integer>> replicas = new HashMap<>();
    IntStream.of(brokers).forEach(broker -> replicas.put(replicas.size(), List.of(broker)));
    return new NewTopic(name, replicas);
  }

  /** Sends one record for each of a number of keys, and returns the IDs. */
  private List<String> send(String topic, int partition, int keys) throws Exception {
    List<String> ids = new ArrayList<>();
    for (int index = 0; index < keys; index++) {
      String key = topic + "/" + partition + "/" + index;
      ids.add(send(new ProducerRecord<>(topic, partition, key, "value")));
      sentByKey.computeIfAbsent(key, first -> new ArrayList<>()).add(ids.getLast());
    }
    return ids;
  }

  private String send(ProducerRecord<String, String> record) throws Exception {
    String id = Integer.toString(sent++);
    store.transaction(connection -> outbox.in(connection).send(id, record));
    return id;
  }

  private void await(List<String> ids) throws Exception {
    Await.until("records are acknowledged: " + ids, () -> acknowledged.containsAll(ids));
  }

  private void awaitFailure(String topic, String cause) throws Exception {
    Await.until(
        "a failure of " + topic + " mentions " + cause,
        () -> failures.stream().anyMatch(each -> each.contains(topic) && each.contains(cause)));
  }

  private void assertAllArriveInOrder(String... topics) throws Exception {
    Await.until("all records are acknowledged", () -> acknowledged.size() == sent);
    // A broker that has just resumed may still serve its outdated copy of a partition.
    Map<String, List<String>> received = new HashMap<>();
    Await.until(
        "all acknowledged records can be read",
        () -> {
          received.putAll(firstCopies(topics));
          return count(received) >= count(sentByKey);
        });
    assertThat(received).isEqualTo(sentByKey);
  }

  private static int count(Map<String, List<String>> idsByKey) {
    return idsByKey.values().stream().mapToInt(List::size).sum();
  }

  private static Map<String, List<String>> firstCopies(String... topics) {
    Map<String, List<String>> received = new HashMap<>();
    for (String topic : topics) {
      for (var record : healthy.read(topic)) {
        if (record.key() != null) {
          received
              .computeIfAbsent(new String(record.key(), UTF_8), first -> new ArrayList<>())
              .add(KafkaOutbox.idOf(record));
        }
      }
    }
    received.replaceAll((key, ids) -> ids.stream().distinct().toList());
    return received;
  }

  @Test
  void partitionsWithoutALeaderOrEnoughReplicasHoldUpNoOthers() throws Exception {
    NewTopic replicated =
        new NewTopic("replicated", Map.of(0, List.of(1, 2)))
            .configs(Map.of("min.insync.replicas", "2"));
    open(256, topic("offline", 1, 2, 2), replicated);

    // After SIGTERM, the broker gives up its partitions.
    failing.program().terminate();
    try {
      for (int keys : List.of(KEYS, 10)) {
        send("offline", 1, keys);
        send("offline", 2, keys);
        send("replicated", 0, keys);
        send("missing", 0, keys);
        await(send("offline", 0, 10));
      }
      await(List.of(send(new ProducerRecord<>("offline", "no key"))));
      awaitFailure("'offline'", "has no leader");
      awaitFailure("'replicated'", "NotEnoughReplicas");
      awaitFailure("'missing'", "check that it exists");
    } finally {
      admin.unregisterBroker(2).all().get();
      failing.restart();
    }

    awaitBothBrokers();
    admin.createTopics(List.of(topic("missing", 1))).all().get();
    assertAllArriveInOrder("offline", "replicated", "missing");
  }

  @Test
  void aHungLeaderOrFollowerHoldsUpOnlyItsPartitions() throws Exception {
    open(256, topic("led", 1, 2, 2), new NewTopic("followed", Map.of(0, List.of(1, 2))));

    failing.program().pause();
    try {
      send("followed", 0, 10);
      for (int keys : List.of(KEYS, 10)) {
        send("led", 1, keys);
        send("led", 2, keys);
        send("followed", 0, keys);
        await(send("led", 0, 10));
      }
      awaitFailure("'led'", "broker 2 at " + failing.servers());
      awaitFailure("'followed'", "in-sync replicas [1, 2]");
    } finally {
      failing.program().resume();
    }

    assertAllArriveInOrder("led", "followed");
  }

  @Test
  void aPartitionResumesWhenItLeavesAHungBroker() throws Exception {
    open(2, new NewTopic("moved", Map.of(0, List.of(2, 1))));

    failing.program().pause();
    // The shared client could send its request to the hung broker.
    try (Admin controller = healthy.controller()) {
      List<String> ids = send("moved", 0, 1);
      awaitFailure("'moved'", "broker 2 at " + failing.servers());
      var replicas = Optional.of(new NewPartitionReassignment(List.of(1)));
      controller
          .alterPartitionReassignments(Map.of(new TopicPartition("moved", 0), replicas))
          .all()
          .get();
      await(ids);
    } finally {
      failing.program().resume();
    }

    assertAllArriveInOrder("moved");
  }
}
