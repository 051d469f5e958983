package dev.synod.patterns.idempotency;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Bytes;
import java.util.Optional;

/**
 * Stored data that another version of the application may have written. Only the codec of {@link
 * ResultCodec#of} reveals its structure; the data of other codecs is one opaque value.
 *
 * @param version the format version of the stored data
 */
@Internal
public record VersionedData<T>(ResultCodec<T> codec, Bytes stored, int version) {

  /**
   * Encodes the value that replaces the data, and keeps what the codec cannot represent.
   *
   * @throws VersionMismatchException if that is impossible
   */
  public Bytes replacedBy(T result) {
    Bytes encoded = codec.encode(result);
    if (version != codec.version()) {
      return encoded;
    }
    Bytes view = codec.encode(codec.decode(stored, version));
    if (view.equals(stored)) {
      return encoded;
    }
    if (!(codec instanceof RecordCodec<?> records)) {
      return encoded.equals(view) ? stored : encoded;
    }
    return RecordTrees.encode(RecordUpdate.apply(records.parse(stored), records.parse(encoded)));
  }

  /** Describes something in a readable record that decoding omits. */
  public Optional<String> hidden() {
    return parsed().flatMap(StoredValue::hidden);
  }

  /** Like {@link #hidden}, but only for the nested values, on which an update can fail. */
  public Optional<String> hiddenInNestedValues() {
    return parsed().flatMap(StoredValue::hiddenInParts);
  }

  /** Returns whether a custom codec writes less than it has read, in the same format version. */
  public boolean shrinks() {
    return !(codec instanceof RecordCodec)
        && version == codec.version()
        && codec.encode(codec.decode(stored, version)).size() < stored.size();
  }

  private Optional<StoredValue> parsed() {
    if (!(codec instanceof RecordCodec<?> records)) {
      return Optional.empty();
    }
    records.decode(stored, version);
    return Optional.of(records.parse(stored));
  }
}
