package dev.synod.patterns.idempotency;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Bytes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stored data that another version of the application may have written. Only the codec of {@link
 * ResultCodec#of} reveals its structure; the data of other codecs is one opaque value.
 *
 * <p>Releases up to 43871858 let an application remove a component without declaring it. So that
 * their data does not wait for a version that will never run, later releases mark what they write.
 *
 * @param version the format version of the stored data
 */
@Internal
public record VersionedData<T>(ResultCodec<T> codec, Bytes stored, int version) {

  /** Encodes a new value, whose components other versions must not discard. */
  public static <T> Bytes encode(ResultCodec<T> codec, T value) {
    Bytes encoded = codec.encode(value);
    return codec instanceof RecordCodec ? RecordTrees.marked(encoded) : encoded;
  }

  /** Returns whether an unknown component that cannot be kept counts as removed. */
  public boolean isFromEarlierRelease() {
    return codec instanceof RecordCodec && !RecordTrees.isMarked(stored);
  }

  /**
   * Encodes the value that replaces the data, and keeps what the codec cannot represent.
   *
   * @throws VersionMismatchException if that is impossible
   */
  public Bytes replacedBy(T result) {
    Bytes encoded = encode(codec, result);
    if (version != codec.version()) {
      return encoded;
    }
    Bytes view = encode(codec, codec.decode(stored, version));
    if (view.equals(stored)) {
      return encoded;
    }
    if (!(codec instanceof RecordCodec<?> records)) {
      return encoded.equals(view) ? stored : encoded;
    }
    Bytes updated = RecordTrees.encode(update(records.parse(stored), records.parse(encoded)));
    // A later step must still be able to discard what this one has kept.
    return isFromEarlierRelease() && records.parse(updated).hiddenInParts().isPresent()
        ? updated
        : RecordTrees.marked(updated);
  }

  private @Nullable Object update(StoredValue before, StoredValue result) {
    try {
      return RecordUpdate.apply(before, result);
    } catch (VersionMismatchException lossy) {
      if (!isFromEarlierRelease()) {
        throw lossy;
      }
      return before.with(part -> result.get(part).tree());
    }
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
    return !(codec instanceof RecordCodec || codec instanceof JsonCodec)
        && version == codec.version()
        && codec.encode(codec.decode(stored, version)).size() < stored.size();
  }

  /** Returns the stored record, unless this version would have written the same. */
  private Optional<StoredValue> parsed() {
    return codec instanceof RecordCodec<?> records
            && !encode(codec, codec.decode(stored, version)).equals(stored)
        ? Optional.of(records.parse(stored))
        : Optional.empty();
  }
}
