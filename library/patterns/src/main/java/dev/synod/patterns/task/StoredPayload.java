package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.idempotency.JsonMapping;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.work.StrictMode;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** Encodes payloads for tasks that reach the store without {@link Tasks#add}. */
@Internal
public final class StoredPayload {
  private StoredPayload() {}

  /**
   * Returns the codec for a payload class: the record format if it supports the class, because
   * every release reads that format, and otherwise JSON.
   *
   * @throws IllegalArgumentException if the class needs a mapper and cannot use this one
   */
  public static <T> ResultCodec<T> codec(Class<T> type, JsonMapping mapping) {
    if (!type.isRecord()) {
      return ResultCodec.ofJson(type, mapping);
    }
    try {
      return new RecordPayloads<>(type, ResultCodec.of(type.asSubclass(Record.class)), mapping);
    } catch (IllegalArgumentException unsupported) {
      try {
        return ResultCodec.ofJson(type, mapping);
      } catch (IllegalArgumentException unusable) {
        throw new IllegalArgumentException(
            "%s. It needs a mapper because %s"
                .formatted(unusable.getMessage(), unsupported.getMessage()),
            unusable);
      }
    }
  }

  /**
   * Returns the stored form of a payload, without a logging or trace context.
   *
   * @throws IllegalArgumentException if the payload is too large or cannot be decoded
   */
  public static <T> Bytes of(ResultCodec<T> codec, T payload) {
    return Envelope.of(codec, payload, Map.of()).encode();
  }

  /** Returns a stored payload whose context is the given entry. */
  public static Bytes withContext(Bytes stored, String key, String value) {
    Envelope plain = Envelope.decode(stored);
    Map<String, String> context = Collections.singletonMap(key, value);
    return new Envelope(plain.codec(), plain.version(), context, plain.body(), plain.run())
        .encode();
  }

  /** Returns a task with a new run ID, or unchanged outside strict mode. */
  @Internal
  public static NewTask identified(NewTask task, Host host) {
    if (!StrictMode.isEnabled()) {
      return task;
    }
    Bytes payload = Envelope.decode(task.payload()).identified(host, task.delay()).encode();
    return new NewTask(task.queue(), task.id(), task.key(), payload, task.delay());
  }

  /** Returns an entry of a stored payload's context. */
  public static Optional<String> context(Bytes stored, String key) {
    return Optional.ofNullable(Envelope.decode(stored).context().get(key));
  }
}
