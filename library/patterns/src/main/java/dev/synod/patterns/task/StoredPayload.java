package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import java.util.Map;

/** Encodes payloads for tasks that reach the store without {@link Tasks#add}. */
@Internal
public final class StoredPayload {
  private StoredPayload() {}

  /**
   * Returns the stored form of a payload, without a logging or trace context.
   *
   * @throws IllegalArgumentException if the payload is too large or cannot be decoded
   */
  public static <T> Bytes of(ResultCodec<T> codec, T payload) {
    return Envelope.of(codec, payload, Map.of()).encode();
  }
}
