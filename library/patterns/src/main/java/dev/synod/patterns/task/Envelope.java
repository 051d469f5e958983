package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.work.StrictMode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The stored form of a payload.
 *
 * @param codec the ID of the codec that wrote the body
 * @param context the logging and trace context of the thread that added the task
 * @param run present if the task was added in strict mode
 */
record Envelope(
    String codec, int version, Map<String, String> context, Bytes body, Optional<StoredRun> run) {
  /** The maximum size of a body. The rest of a stored payload is reserved for the other fields. */
  static final int MAX_BODY_BYTES = 1_000_000;

  private static final int FORMAT = 1;

  /** Earlier releases would send other keys, so they must leave a task with a run ID alone. */
  private static final int FORMAT_WITH_RUN = 2;

  private static final int MAX_CONTEXT_CHARS = 4_000;

  /**
   * The identity of a task.
   *
   * @param delay the time from the addition of the task until its first attempt could begin
   */
  record StoredRun(String id, Duration delay) {}

  /**
   * Encodes a payload, and verifies that a worker can decode it.
   *
   * @throws IllegalArgumentException if the payload is too large or cannot be decoded
   */
  static <T> Envelope of(ResultCodec<T> codec, T payload, Map<String, String> context) {
    Bytes body = codec.encode(payload);
    if (body.size() > MAX_BODY_BYTES) {
      throw new IllegalArgumentException(
          "the payload has %d bytes, expected at most %d;".formatted(body.size(), MAX_BODY_BYTES)
              + " store large data elsewhere and pass a reference");
    }
    Envelope envelope =
        new Envelope(codec.id(), codec.version(), within(context), body, Optional.empty());
    envelope.open(codec);
    return envelope;
  }

  /** Returns this envelope with a new run ID, or unchanged outside strict mode. */
  Envelope identified(Host host, Duration delay) {
    return new Envelope(
        codec,
        version,
        context,
        body,
        StrictMode.newRunId(host).map(id -> new StoredRun(id, delay)));
  }

  /** Keeps the entries that fit. The most important ones come first. */
  private static Map<String, String> within(Map<String, String> context) {
    Map<String, String> kept = new LinkedHashMap<>();
    int left = MAX_CONTEXT_CHARS;
    for (Map.Entry<String, String> entry : context.entrySet()) {
      int size = 2 + entry.getKey().length() + entry.getValue().length();
      if (size <= left) {
        kept.put(entry.getKey(), entry.getValue());
        left -= size;
      }
    }
    return kept;
  }

  <T> T open(ResultCodec<T> declared) {
    ResultCodec<T> reader =
        declared instanceof RecordPayloads<T> records && codec.equals(records.id())
            ? records.readerOf(version)
            : declared;
    if (!codec.equals(reader.id()) || version > reader.version()) {
      throw new IllegalArgumentException(
          "the payload has format '%s' version %d, expected '%s' version %d or earlier"
              .formatted(codec, version, reader.id(), reader.version()));
    }
    return reader.decode(body, version);
  }

  Bytes encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(body.size() + 32);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(run.isPresent() ? FORMAT_WITH_RUN : FORMAT);
      if (run.isPresent()) {
        out.writeUTF(run.get().id());
        out.writeLong(run.get().delay().toSeconds());
      }
      out.writeUTF(codec);
      out.writeInt(version);
      out.writeShort(context.size());
      for (Map.Entry<String, String> entry : context.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeUTF(entry.getValue());
      }
      out.writeInt(body.size());
      out.write(body.toArray());
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  /** A stored payload that no version of any worker can read. */
  static final class CorruptException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    CorruptException(IOException cause) {
      super("the stored payload is truncated or corrupt", cause);
    }
  }

  /**
   * Reads a stored payload.
   *
   * @throws IllegalArgumentException if it is corrupt or has an unknown format
   */
  static Envelope decode(Bytes stored) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(stored.toArray()))) {
      int format = in.readUnsignedByte();
      if (format != FORMAT && format != FORMAT_WITH_RUN) {
        throw new IllegalArgumentException(
            "the stored payload has format %d, expected %d or %d"
                .formatted(format, FORMAT, FORMAT_WITH_RUN));
      }
      Optional<StoredRun> run =
          format == FORMAT
              ? Optional.empty()
              : Optional.of(new StoredRun(in.readUTF(), Duration.ofSeconds(in.readLong())));
      String codec = in.readUTF();
      int version = in.readInt();
      Map<String, String> context = new LinkedHashMap<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        context.put(in.readUTF(), in.readUTF());
      }
      if (in.readInt() != in.available()) {
        throw new IOException("the length of the body does not match its header");
      }
      return new Envelope(codec, version, context, Bytes.of(in.readAllBytes()), run);
    } catch (IOException broken) {
      throw new CorruptException(broken);
    }
  }
}
