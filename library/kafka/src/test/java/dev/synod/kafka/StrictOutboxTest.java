package dev.synod.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.work.StrictMode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Strict mode applies to the whole JVM, so no other test may run meanwhile. */
@Isolated
class StrictOutboxTest {

  @Test
  void anIdThatIsInUseForAnotherValueIsAnError() throws SQLException {
    MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
    Scope strict = StrictMode.enable();
    try (strict;
        TaskQueues queues = TaskQueues.over(store);
        KafkaOutbox<String, String> outbox =
            KafkaOutbox.builder(queues, Map.of("bootstrap.servers", "127.0.0.1:1"))
                .serializers(new StringSerializer(), new StringSerializer())
                .withoutRelay()
                .build();
        Connection connection = store.connect()) {
      KafkaOutbox<String, String> joined = outbox.in(connection);
      assertThat(joined.send("17", new ProducerRecord<>("orders", "ann", "placed"))).isTrue();
      assertThat(joined.send("17", new ProducerRecord<>("orders", "ann", "placed"))).isFalse();

      assertThatThrownBy(() -> joined.send("17", new ProducerRecord<>("orders", "ann", "paid")))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("Give each event its own ID");
    }
  }
}
