package dev.synod.spring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.kafka.KafkaOutbox;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import java.util.Map;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;

/** No record is sent here, so the relay never connects. */
class OutboxAutoConfigurationTest {

  private static ApplicationContextRunner withProducerSetting(String name, Object value) {
    return Applications.withDatabase()
        .withBean(
            ProducerFactory.class,
            () ->
                new DefaultKafkaProducerFactory<>(
                    Map.of("bootstrap.servers", "127.0.0.1:1", name, value),
                    new StringSerializer(),
                    new StringSerializer()));
  }

  @Test
  @Large
  void anUnsafeSettingFailsTheStartupUnlessItIsOverriddenForTheOutbox() {
    ApplicationContextRunner unsafe =
        withProducerSetting("partitioner.class", RoundRobinPartitioner.class);

    unsafe.run(
        context -> assertThat(context).getFailure().hasMessageContaining("partitioner.class"));
    unsafe
        .withPropertyValues("synod.kafka.properties.partitioner.class=")
        .run(context -> assertThat(context.getBean(TaskQueues.class).handled()).contains("kafka"));
  }

  @Test
  void theTransactionsOfTheApplicationsOwnProducerDoNotConcernTheOutbox() {
    withProducerSetting("transactional.id", "orders-")
        .run(context -> assertThat(context).hasSingleBean(KafkaOutbox.class));
  }

  @Test
  @Large
  void thereIsNoOutboxWithoutAProducerFactoryOrIfItIsDisabled() {
    Applications.withDatabase()
        .run(context -> assertThat(context).doesNotHaveBean(KafkaOutbox.class));
    withProducerSetting("acks", "1")
        .withPropertyValues("synod.kafka.enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(KafkaOutbox.class));
  }
}
