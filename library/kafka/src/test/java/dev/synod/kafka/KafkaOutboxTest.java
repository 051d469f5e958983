package dev.synod.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the caller of an outbox sees. None of this needs a broker. */
class KafkaOutboxTest {
  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
  private final TaskQueues queues = TaskQueues.over(store);
  private final Connection connection = store.connect();
  private final Map<String, Object> config =
      new HashMap<>(
          Map.of(
              "bootstrap.servers",
              "127.0.0.1:1",
              "key.serializer",
              StringSerializer.class,
              "value.serializer",
              StringSerializer.class.getName()));

  private <V> KafkaOutbox<String, V> outbox() {
    return KafkaOutbox.builder(queues, config).withoutRelay().<String, V>build().in(connection);
  }

  @ParameterizedTest
  @CsvSource({
    "acks, 1, acks=1",
    "enable.idempotence, false, enable.idempotence=false",
    "partitioner.ignore.keys, TRUE, different partitions",
    "partitioner.class, org.apache.kafka.clients.producer.RoundRobinPartitioner, spread a key",
    "transactional.id, orders, Kafka transactions",
    "retries, 0, retries",
    "max.in.flight.requests.per.connection, 6, max.in.flight",
    "delivery.timeout.ms, 100, delivery.timeout.ms is 100",
    "bootstrap.servers, , bootstrap.servers",
    "value.serializer, , value.serializer is missing",
    "key.serializer, java.lang.String, expected a Serializer",
    "key.serializer, no.such.Type, expected a Serializer"
  })
  @Large
  void aSettingThatIsUnsafeOrInvalidIsRefused(String name, String value, String message) {
    config.put(name, value);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> KafkaOutbox.over(queues, config))
        .withMessageContaining(message);
    assertThat(queues.handled()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "a b", "a/b", "bücher"})
  void anInvalidTopicNameIsAnErrorForTheCaller(String topic) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox().send("1", new ProducerRecord<>(topic, "key", "value")))
        .withMessageContaining("invalid topic name");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "a\nb", "bücher"})
  void anIdThatAConsumerCouldNotUseAsAKeyIsAnErrorForTheCaller(String id) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox().send(id, new ProducerRecord<>("t", "key", "value")))
        .withMessageContaining("invalid record ID");
  }

  @Test
  void theSettingsThatTheRelayReplacesAreNamed() {
    config.putAll(Map.of("retries", 10, "linger.ms", 20));

    assertThat(ProducerSettings.of(config).overriding(config)).containsExactly("retries=2");
  }

  @Test
  void aRecordThatIsTooLargeForTheQueueIsAnErrorForTheCaller() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox().send("1", new ProducerRecord<>("t", "x".repeat(1_000_001))))
        .withMessageContaining("expected at most 1000000");
  }

  @Test
  void aValueOfTheWrongTypeIsAnErrorForTheCaller() throws Exception {
    assertThatThrownBy(() -> outbox().send("1", new ProducerRecord<>("t", 17)))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("java.lang.Integer; set value.serializer");
    connection.commit();
    assertThat(store.find("kafka", "1")).isEmpty();
  }

  @Test
  void anIdCountsOnceAndCannotNameARecordOfAnotherTopicOrKey() throws Exception {
    KafkaOutbox<String, String> outbox = outbox();
    assertThat(outbox.send("1", new ProducerRecord<>("orders", "ann", "placed"))).isTrue();
    assertThat(outbox.send("1", new ProducerRecord<>("orders", "ann", "placed"))).isFalse();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox.send("1", new ProducerRecord<>("audit", "ann", "placed")))
        .withMessageContaining("in topic 'orders'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox.send("1", new ProducerRecord<>("orders", "bob", "placed")));
    connection.commit();
    assertThat(store.list("kafka", TaskState.WAITING, 0, 10)).hasSize(1);
  }

  @Test
  void withoutSpringTheCallerMustPassItsConnection() {
    KafkaOutbox<String, String> outbox = KafkaOutbox.builder(queues, config).withoutRelay().build();

    assertThatIllegalStateException()
        .isThrownBy(() -> outbox.send("1", new ProducerRecord<>("t", "value")))
        .withMessageContaining("in(connection)");
  }

  @Test
  void aClosedOutboxLeavesItsQueueToAnotherRelay() {
    KafkaOutbox<String, String> first = KafkaOutbox.over(queues, config);
    first.in(connection).close();
    assertThat(queues.handled()).containsExactly("kafka");

    first.close();
    try (KafkaOutbox<String, String> second = KafkaOutbox.over(queues, config)) {
      first.close();
      assertThat(queues.handled()).containsExactly("kafka");
    }
    assertThat(queues.handled()).isEmpty();
  }

  @Test
  void onlyRecordsWithTheSameTopicAndKeyWaitForEachOther() {
    List<byte[]> keys =
        List.of(
            new byte[0],
            new byte[] {0},
            new byte[] {(byte) 0xfe},
            new byte[] {(byte) 0xff},
            "k".repeat(700).getBytes(UTF_8),
            "k".repeat(701).getBytes(UTF_8));

    assertThat(keys.stream().map(key -> orderingKey("a", null, key).orElseThrow()))
        .doesNotHaveDuplicates()
        .allMatch(key -> key.matches("a/|a#[0-9a-f]{64}"));
    assertThat(orderingKey("a", null, "ann".getBytes(UTF_8))).contains("a/ann");
    assertThat(orderingKey("b", 2, "ann".getBytes(UTF_8))).contains("b/ann");
    assertThat(orderingKey("a", 2, null)).contains("a@2");
    assertThat(orderingKey("a", null, null)).isEmpty();
  }

  private static Optional<String> orderingKey(String topic, Integer partition, byte[] key) {
    return StoredRecords.orderingKey(new ProducerRecord<>(topic, partition, key, new byte[0]));
  }

  /** Records outlive a deployment, so these bytes must remain readable. */
  @Test
  void theStoredFormIsStableAndATruncatedOneIsAnError() {
    String stored =
        "0000000174 00000002 0000000000000007 000000016b ffffffff 0000000168 0000000109";
    byte[] bytes = HexFormat.of().parseHex(stored.replace(" ", ""));
    ProducerRecord<byte[], byte[]> record =
        new ProducerRecord<byte[], byte[]>("t", 2, 7L, new byte[] {'k'}, null);
    record.headers().add("h", new byte[] {9});

    assertThat(StoredRecords.CODEC.encode(record).toArray()).isEqualTo(bytes);
    assertThat(StoredRecords.CODEC.decode(Bytes.of(bytes), 1))
        .usingRecursiveComparison()
        .isEqualTo(record);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StoredRecords.CODEC.decode(Bytes.of((byte) 0, (byte) 9), 1));
  }

  @Test
  void aConsumedRecordWithoutAnIdIsAnError() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KafkaOutbox.idOf(new ConsumerRecord<>("orders", 1, 5, "key", "value")))
        .withMessageContaining("offset 5 of orders-1 has no 'synod-id' header");
  }
}
