package dev.synod.spring.idempotency;

import dev.synod.kafka.KafkaOutbox;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.RecordInterceptor;

/**
 * Finds the outbox's ID header for a Kafka listener. A listener that takes only the payload does
 * not show the record to an interceptor of its method, so its container publishes the record here.
 */
final class OutboxId implements RecordInterceptor<Object, Object> {

  /** The compiler copies the constant, so a consumer does not need the outbox's module. */
  private static final String HEADER = KafkaOutbox.ID_HEADER;

  private static final ThreadLocal<@Nullable ConsumerRecord<?, ?>> CURRENT = new ThreadLocal<>();

  /** Returns the ID of the record of a call, or null if it has none and none is required. */
  static @Nullable String of(AnnotatedMethod listener, @Nullable Object[] arguments) {
    ConsumerRecord<?, ?> record = CURRENT.get();
    for (Object argument : arguments) {
      if (argument instanceof ConsumerRecord<?, ?> passed) {
        record = passed;
      }
    }
    if (record == null) {
      throw new IllegalStateException(
          ("%s is annotated with @Idempotent, but was not called for a record by a listener"
               + " container that existed at startup. Add a ConsumerRecord parameter, or set key.")
              .formatted(listener));
    }
    Header header = record.headers().lastHeader(HEADER);
    byte[] value = header == null ? null : header.value();
    String id = value == null ? "" : new String(value, StandardCharsets.UTF_8);
    // Malformed bytes are all decoded to one character, which would make different IDs equal.
    if (!id.isBlank() && id.indexOf('\uFFFD') < 0) {
      return id;
    }
    if (!id.isBlank() || listener.how().required()) {
      throw new IllegalArgumentException(
          ("The record at offset %d of %s-%d has no '%s' header in UTF-8, which %s needs to detect"
                  + " duplicates. Send it with a KafkaOutbox, or set key in @Idempotent.")
              .formatted(record.offset(), record.topic(), record.partition(), HEADER, listener));
    }
    return null;
  }

  @Override
  public ConsumerRecord<Object, Object> intercept(
      ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
    CURRENT.set(record);
    return record;
  }

  @Override
  public void afterRecord(
      ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
    CURRENT.remove();
  }

  @Override
  public void clearThreadState(Consumer<?, ?> consumer) {
    CURRENT.remove();
  }
}
