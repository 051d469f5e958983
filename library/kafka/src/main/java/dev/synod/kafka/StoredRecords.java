package dev.synod.kafka;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** The stored form of serialized records, and the keys that order them. */
final class StoredRecords implements ResultCodec<ProducerRecord<byte[], byte[]>> {
  static final StoredRecords CODEC = new StoredRecords();

  private static final int ABSENT = -1;

  private StoredRecords() {}

  /**
   * Returns the task's ordering key, which operators can read if the record's key is short text. A
   * topic name cannot contain any of the separators, so different forms never collide.
   */
  static Optional<String> orderingKey(ProducerRecord<byte[], byte[]> record) {
    byte[] key = record.key();
    if (key == null) {
      return Optional.ofNullable(record.partition()).map(number -> record.topic() + "@" + number);
    }
    String text = new String(key, StandardCharsets.UTF_8);
    boolean readable =
        record.topic().length() + 1 + key.length <= NewTask.MAX_ID_BYTES
            && Bytes.utf8(text).equals(Bytes.of(key))
            && text.chars().noneMatch(Character::isISOControl);
    return Optional.of(record.topic() + (readable ? "/" + text : "#" + sha256(key)));
  }

  private static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JVM has SHA-256", impossible);
    }
  }

  @Override
  public String id() {
    return "kafka-record";
  }

  @Override
  public int version() {
    return 1;
  }

  @Override
  public Bytes encode(ProducerRecord<byte[], byte[]> record) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      write(out, record.topic().getBytes(StandardCharsets.UTF_8));
      out.writeInt(Objects.requireNonNullElse(record.partition(), ABSENT));
      out.writeLong(Objects.requireNonNullElse(record.timestamp(), (long) ABSENT));
      write(out, record.key());
      write(out, record.value());
      for (Header header : record.headers()) {
        write(out, header.key().getBytes(StandardCharsets.UTF_8));
        write(out, header.value());
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  private static void write(DataOutputStream out, byte @Nullable [] field) throws IOException {
    out.writeInt(field == null ? ABSENT : field.length);
    if (field != null) {
      out.write(field);
    }
  }

  @Override
  public ProducerRecord<byte[], byte[]> decode(Bytes stored, int version) {
    ByteBuffer in = ByteBuffer.wrap(stored.toArray());
    try {
      String topic = readText(in);
      int partition = in.getInt();
      long timestamp = in.getLong();
      byte[] key = read(in);
      byte[] value = read(in);
      List<Header> headers = new ArrayList<>();
      while (in.hasRemaining()) {
        headers.add(new RecordHeader(readText(in), read(in)));
      }
      return new ProducerRecord<>(
          topic,
          partition == ABSENT ? null : partition,
          timestamp == ABSENT ? null : timestamp,
          key,
          value,
          headers);
    } catch (BufferUnderflowException truncated) {
      throw new IllegalArgumentException("the stored record is truncated or corrupt", truncated);
    }
  }

  private static String readText(ByteBuffer in) {
    byte[] text = read(in);
    if (text == null) {
      throw new BufferUnderflowException();
    }
    return new String(text, StandardCharsets.UTF_8);
  }

  private static byte @Nullable [] read(ByteBuffer in) {
    int length = in.getInt();
    if (length == ABSENT) {
      return null;
    }
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] field = new byte[length];
    in.get(field);
    return field;
  }
}
