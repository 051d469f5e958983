package dev.synod.kafka;

import dev.synod.patterns.idempotency.IdempotencyKey;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/** Turns a record into bytes, and rejects it if the producer is known to refuse it. */
record RecordSerializer<K, V>(
    Serializer<K> keys, Serializer<V> values, Consumer<Headers> context, long maxRecordBytes) {

  private static final Pattern ID =
      Pattern.compile("[ -~]{1," + IdempotencyKey.MAX_CHARACTERS + "}");
  private static final Pattern TOPIC = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]{1,249}");

  /** The producer's upper bound for the header of a batch and the fixed fields of one record. */
  private static final int OVERHEAD_BYTES = 61 + 21;

  ProducerRecord<byte[], byte[]> serialize(String id, ProducerRecord<K, V> record) {
    if (!ID.matcher(id).matches() || id.isBlank()) {
      throw new IllegalArgumentException(
          "invalid record ID '%s': expected 1 to %d printable ASCII characters, such as a UUID"
              .formatted(id, IdempotencyKey.MAX_CHARACTERS));
    }
    String topic = record.topic();
    if (!TOPIC.matcher(topic).matches()) {
      throw new IllegalArgumentException(
          "invalid topic name '%s': expected 1 to 249 letters, digits, '.', '_' or '-'"
              .formatted(topic));
    }
    // Serializers add headers, and the caller may use its record again.
    Headers headers = new RecordHeaders(record.headers().toArray());
    byte[] key = serialize("key", keys, topic, headers, record.key());
    byte[] value = serialize("value", values, topic, headers, record.value());
    context.accept(headers);
    // A record that forwards the headers of a consumed one must not inherit its ID.
    headers.remove(KafkaOutbox.ID_HEADER);
    headers.add(KafkaOutbox.ID_HEADER, id.getBytes(StandardCharsets.UTF_8));
    long size = size(key, value, headers.toArray());
    if (size > maxRecordBytes) {
      throw new IllegalArgumentException(
          "record '%s' has %d bytes, but max.request.size and buffer.memory allow at most %d"
              .formatted(id, size, maxRecordBytes));
    }
    return new ProducerRecord<>(topic, record.partition(), record.timestamp(), key, value, headers);
  }

  private static <T> byte @Nullable [] serialize(
      String part, Serializer<T> serializer, String topic, Headers headers, @Nullable T data) {
    try {
      return serializer.serialize(topic, headers, data);
    } catch (ClassCastException mismatch) {
      throw new SerializationException(
          "%s cannot serialize a %s of %s; set %s.serializer"
              .formatted(
                  serializer.getClass().getName(),
                  part,
                  data == null ? null : data.getClass(),
                  part),
          mismatch);
    }
  }

  private static long size(byte @Nullable [] key, byte @Nullable [] value, Header[] headers) {
    long size = OVERHEAD_BYTES + size(key) + size(value) + varintBytes(headers.length);
    for (Header header : headers) {
      size += size(header.key().getBytes(StandardCharsets.UTF_8)) + size(header.value());
    }
    return size;
  }

  private static long size(byte @Nullable [] field) {
    return field == null ? 1 : (long) varintBytes(field.length) + field.length;
  }

  /** Lengths are zigzag-encoded, with seven bits in a byte. */
  private static int varintBytes(int length) {
    return (Integer.SIZE - Integer.numberOfLeadingZeros(length)) / 7 + 1;
  }
}
