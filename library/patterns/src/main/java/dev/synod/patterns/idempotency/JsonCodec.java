package dev.synod.patterns.idempotency;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.work.StrictMode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores values as the JSON of the application's mapper. A mapper can be set to ignore what it does
 * not understand, so each value that is read is written again and compared with the stored JSON.
 *
 * <p>The format is the next version of that of {@link RecordCodec}. Every release leaves a later
 * version to other processes, and this codec reads the records that a type has left behind.
 */
record JsonCodec<T>(Class<T> type, JsonMapping mapping) implements ResultCodec<T> {

  private static final int VERSION = RecordCodec.VERSION + 1;

  /** The changes that have been logged. Their number is bounded by the fields of the classes. */
  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  JsonCodec {
    if (type.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          ("%s is generic, so the mapper cannot know its type arguments; use a class that has a"
                  + " property of this type, such as record Batch(List<Mail> mails)")
              .formatted(type.getName()));
    }
    try {
      JsonParser.parse(mapping.writer().write(true));
    } catch (Exception unusable) {
      throw new IllegalArgumentException(
          "%s cannot be stored as JSON: %s".formatted(type.getName(), unusable.getMessage()),
          unusable);
    }
  }

  @Override
  public String id() {
    return "record";
  }

  @Override
  public int version() {
    return VERSION;
  }

  @Override
  public Bytes encode(T value) {
    try {
      String json = mapping.writer().write(value);
      Bytes stored = Bytes.utf8(json);
      T copy = read(stored.toUtf8());
      String again = mapping.writer().write(copy);
      Optional<String> change = firstLoss(json, again).or(() -> firstLoss(again, json));
      if (change.isPresent()) {
        throw new IllegalArgumentException(
            ("%s changes when it is read back. Let the mapper write and set the value, or ignore"
                    + " it if it is computed")
                .formatted(describe(change.get())));
      }
      if (copy.getClass() != value.getClass()) {
        throw new IllegalArgumentException(
            "a %s is read back as a %s".formatted(value.getClass(), copy.getClass()));
      }
      new ObjectComparison(JsonCodec::report).compare(type.getName(), value, copy, 0);
      return stored;
    } catch (Exception failure) {
      throw new IllegalArgumentException(
          "the JSON mapper cannot write and read back a %s: %s"
              .formatted(type.getName(), failure.getMessage()),
          failure);
    }
  }

  /** Outside strict mode, a change is no error: the mapper may ignore a field on purpose. */
  private static void report(String change) {
    String message =
        change
            + ". Give the field a getter and an exact type, and do not let the mapper ignore it. If"
            + " it need not be stored, remove it or make it transient.";
    if (StrictMode.isEnabled()) {
      throw new IllegalArgumentException(message);
    }
    if (REPORTED.add(change)) {
      SimulationHook.logger(JsonCodec.class.getPackageName())
          .log(System.Logger.Level.WARNING, "The JSON mapper changes a stored value: " + message);
    }
  }

  @Override
  public T decode(Bytes stored, int version) {
    try {
      return switch (version) {
        case VERSION -> readWhole(stored.toUtf8());
        case RecordCodec.VERSION -> readRecord(RecordTrees.parse(stored));
        default ->
            throw new VersionMismatchException(
                "the stored data has version %d, expected 1 or %d".formatted(version, VERSION));
      };
    } catch (VersionMismatchException explained) {
      throw explained;
    } catch (Exception misfit) {
      // Causes are shown to operators with the message, and those of mappers quote the data.
      VersionMismatchException mismatch =
          new VersionMismatchException(
              "the stored data does not fit this version of %s (%s; the log has the details)"
                  .formatted(type.getSimpleName(), misfit.getClass().getSimpleName()));
      mismatch.addSuppressed(misfit);
      throw mismatch;
    }
  }

  /** A record class is constructed directly, so that the mapper's names do not matter. */
  private T readRecord(@Nullable Object tree) throws Exception {
    StoredValue stored = new StoredValue(type, Objects.requireNonNull(tree));
    if (!type.isRecord()) {
      return readWhole(mapping.writer().write(Objects.requireNonNull(stored.untyped())));
    }
    T value = type.cast(Objects.requireNonNull(RecordCodec.convert(tree, type)));
    Optional<String> hidden = stored.hidden();
    if (hidden.isPresent()) {
      throw new VersionMismatchException("the stored data has " + hidden.get());
    }
    return value;
  }

  private T readWhole(String json) throws Exception {
    T value = readWithAddedPrimitives(json);
    Optional<String> loss = firstLoss(json, mapping.writer().write(value));
    if (loss.isPresent()) {
      throw new VersionMismatchException(
          ("this version loses or changes the stored value of %s. If that is intended, annotate"
                  + " %s with @RemovedComponents(\"%s\")")
              .formatted(describe(loss.get()), type.getSimpleName(), loss.get()));
    }
    return value;
  }

  private T readWithAddedPrimitives(String json) throws Exception {
    try {
      return read(json);
    } catch (Exception incomplete) {
      String completed = AddedPrimitives.complete(json, type);
      if (completed.equals(json)) {
        throw incomplete;
      }
      return read(completed);
    }
  }

  private T read(String json) throws Exception {
    return type.cast(Objects.requireNonNull(mapping.reader().read(json, type), "it is null"));
  }

  private Optional<String> firstLoss(String before, String after) {
    if (before.equals(after)) {
      return Optional.empty();
    }
    RemovedComponents removed = type.getAnnotation(RemovedComponents.class);
    return new JsonComparison(removed == null ? List.of() : List.of(removed.value()))
        .firstLoss("", JsonParser.parse(before), JsonParser.parse(after));
  }

  private String describe(String path) {
    return type.getSimpleName() + (path.isEmpty() ? "" : "." + path);
  }
}
