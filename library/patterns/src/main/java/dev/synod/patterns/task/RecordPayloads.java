package dev.synod.patterns.task;

import dev.synod.patterns.idempotency.JsonMapping;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;

/**
 * Writes payloads in the record format, and also reads the JSON of a version of the class that
 * needed the mapper. The mapper is not used before such a payload arrives.
 */
record RecordPayloads<T>(Class<T> type, ResultCodec<? extends Record> records, JsonMapping mapping)
    implements ResultCodec<T> {

  /** Returns the codec that can read a payload of the given format version. */
  ResultCodec<T> readerOf(int version) {
    return version > version() ? ResultCodec.ofJson(type, mapping) : this;
  }

  @Override
  public String id() {
    return records.id();
  }

  @Override
  public int version() {
    return records.version();
  }

  @Override
  @SuppressWarnings("unchecked") // Both codecs are for the same class.
  public Bytes encode(T payload) {
    return ((ResultCodec<T>) records).encode(payload);
  }

  @Override
  public T decode(Bytes payload, int version) {
    return type.cast(records.decode(payload, version));
  }
}
