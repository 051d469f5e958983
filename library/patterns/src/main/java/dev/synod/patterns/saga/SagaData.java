package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.idempotency.VersionMismatchException;
import dev.synod.patterns.idempotency.VersionedData;
import dev.synod.patterns.saga.StepFailure.UnsettledEffectException;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.work.StrictMode;
import java.util.Optional;
import java.util.function.Supplier;

/** The data of a saga, which other versions of the application also read and write. */
record SagaData<T>(ResultCodec<T> codec, Progress progress) {

  VersionedData<T> stored() {
    return new VersionedData<>(codec, progress.data(), progress.version());
  }

  /**
   * Returns the progress with new data, and with the stored values that this version cannot see.
   *
   * @throws HandOverException if such a value could be lost
   */
  Progress replacedBy(T result) {
    try {
      return progress.holding(codec.version(), stored().replacedBy(result));
    } catch (VersionMismatchException lossy) {
      throw new HandOverException(String.valueOf(lossy.getMessage()));
    }
  }

  /** Like {@link #replacedBy(Object)}, but decodes nothing if {@code before} is all the data. */
  Progress changed(T before, T result) {
    return VersionedData.encode(codec, before).equals(progress.data())
        ? progress.with(codec, result)
        : replacedBy(result);
  }

  /**
   * Returns the progress with the result of an action.
   *
   * @throws UnsettledEffectException if the result cannot be encoded, or is too large
   */
  static Progress storable(Supplier<Progress> encoding, Limits limits)
      throws UnsettledEffectException {
    try {
      Progress encoded = encoding.get();
      encoded.check(limits);
      return encoded;
    } catch (HandOverException lossy) {
      throw lossy;
    } catch (RuntimeException unstorable) {
      throw UnsettledEffectException.unstorable(unstorable);
    }
  }

  /** Why only another version may continue the saga, even if this one can decode its data. */
  Optional<String> reservation() {
    if (progress.version() > codec.version()) {
      return Optional.of(
          "the data has version %d, and this process writes version %d of codec '%s'"
              .formatted(progress.version(), codec.version(), codec.id()));
    }
    if (StrictMode.isEnabled() && stored().shrinks()) {
      return Optional.of(LossyCodecWarning.shrinking(codec));
    }
    return progress.attempt().handedOver()
        ? stored()
            .hiddenInNestedValues()
            .map(what -> "step '%s' could lose %s".formatted(progress.step(), what))
        : Optional.empty();
  }

  /** The same progress with all its data in the current version of the codec. */
  Progress recoded() {
    int version = progress.version();
    if (version == codec.version()) {
      return progress;
    }
    GroupProgress group = progress.group();
    Optional<Bytes> before = group.before().map(old -> codec.encode(codec.decode(old, version)));
    return progress.with(codec, codec.decode(progress.data(), version)).with(group.from(before));
  }
}
