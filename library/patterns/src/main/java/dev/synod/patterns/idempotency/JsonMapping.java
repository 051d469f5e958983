package dev.synod.patterns.idempotency;

import org.jspecify.annotations.Nullable;

/**
 * The application's JSON mapper, for {@link ResultCodec#ofJson}. With Jackson, this is {@code new
 * JsonMapping(mapper::writeValueAsString, mapper::readValue)}. Both functions must be thread-safe.
 */
public record JsonMapping(Writer writer, Reader reader) {

  /** Serializes a value. */
  @FunctionalInterface
  public interface Writer {
    /** Returns the JSON text of a value. */
    String write(Object value) throws Exception;
  }

  /** Deserializes a value. */
  @FunctionalInterface
  public interface Reader {
    /** Returns an instance of the given type. The stored data never names the type. */
    @Nullable Object read(String json, Class<?> type) throws Exception;
  }
}
