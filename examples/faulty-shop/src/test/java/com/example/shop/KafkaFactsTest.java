package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.backoff.FixedBackOff;

/** What the guides state about Spring for Kafka, with Kafka's own mock clients. */
@Large
class KafkaFactsTest {

  @Test
  void aSendThatFailsLaterThrowsOnlyFromItsFuture() {
    var producer = producer(false);
    var sent = new KafkaTemplate<String, String>(() -> producer).send("orders", "o1");
    producer.errorNext(new IllegalStateException("the broker is down"));
    assertThatThrownBy(sent::join).hasRootCauseMessage("the broker is down");
  }

  @Test
  void theOffsetIsCommittedWhenTheListenerReturns() throws InterruptedException {
    List<String> unprocessed = new ArrayList<>();
    var properties = ListenerContainer.calling(record -> unprocessed.add(record.value()));
    try (var container = new ListenerContainer(properties, new DefaultErrorHandler())) {
      assertThat(container.committedAfter(1)).isTrue();
      assertThat(unprocessed).containsExactly("o1");
    }
  }

  @Test
  void inManualModeTheOffsetWaitsForTheAcknowledgment() throws InterruptedException {
    List<Acknowledgment> pending = new ArrayList<>();
    AcknowledgingMessageListener<String, String> listener =
        (record, acknowledgment) -> pending.add(acknowledgment);
    var properties = ListenerContainer.calling(listener);
    properties.setAckMode(AckMode.MANUAL);
    try (var container = new ListenerContainer(properties, new DefaultErrorHandler())) {
      assertThat(container.committedAfter(3)).isFalse();
      pending.getFirst().acknowledge();
      assertThat(container.committedAfter(1)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLaterAcknowledgmentCommitsAnEarlierRecordUnlessAcksAreAsync(boolean asyncAcks)
      throws InterruptedException {
    List<Acknowledgment> pending = new ArrayList<>();
    AcknowledgingMessageListener<String, String> listener =
        (record, acknowledgment) -> pending.add(acknowledgment);
    var properties = ListenerContainer.calling(listener);
    properties.setAckMode(AckMode.MANUAL);
    properties.setAsyncAcks(asyncAcks);
    try (var container = new ListenerContainer(properties, new DefaultErrorHandler())) {
      container.append("o2");
      assertThat(container.committedAfter(1)).isFalse();
      pending.get(1).acknowledge();
      assertThat(container.committedAfter(2)).isEqualTo(!asyncAcks);
      pending.get(0).acknowledge();
      assertThat(container.committedAfter(2)).isTrue();
    }
  }

  @Test
  void theDefaultErrorHandlerSkipsARecordAfterTenAttempts() throws InterruptedException {
    try (var container = new ListenerContainer(failing(30), new DefaultErrorHandler())) {
      assertThat(container.committedAfter(9)).isFalse();
      assertThat(container.committedAfter(1)).isTrue();
    }
  }

  @Test
  void unlimitedAttemptsOutlastAnOutage() throws InterruptedException {
    var errors = new DefaultErrorHandler(new FixedBackOff(0, FixedBackOff.UNLIMITED_ATTEMPTS));
    try (var container = new ListenerContainer(failing(30), errors)) {
      assertThat(container.committedAfter(30)).isFalse();
      assertThat(container.committedAfter(1)).isTrue();
    }
  }

  @Test
  void aDeadLetterTopicKeepsTheSkippedRecord() throws InterruptedException {
    var producer = producer(true);
    var recoverer =
        new DeadLetterPublishingRecoverer(new KafkaTemplate<String, String>(() -> producer));
    try (var container = new ListenerContainer(failing(30), new DefaultErrorHandler(recoverer))) {
      assertThat(container.committedAfter(10)).isTrue();
      assertThat(producer.history().stream().map(sent -> sent.topic() + " " + sent.value()))
          .containsExactly("payments-dlt o1");
    }
  }

  private static ContainerProperties failing(int times) {
    var attempts = new AtomicInteger();
    return ListenerContainer.calling(record -> {
      if (attempts.incrementAndGet() <= times) {
        throw new IllegalStateException("the database is down");
      }
    });
  }

  private static MockProducer<String, String> producer(boolean autoComplete) {
    return new MockProducer<>(autoComplete, null, new StringSerializer(), new StringSerializer()) {
      /** The template closes its producer after each send. */
      @Override
      public void close(Duration timeout) {}
    };
  }
}
