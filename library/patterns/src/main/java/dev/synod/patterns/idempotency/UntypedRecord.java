package dev.synod.patterns.idempotency;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads what {@link ResultCodec#of} has written, without the record's class. */
@Internal
public final class UntypedRecord {

  private UntypedRecord() {}

  /**
   * Returns a stored record for display, such as <code>{to: "ann", copies: 2}</code>.
   *
   * @param codec the ID of the codec that wrote the data
   * @return the text, or empty if the data has another format or is corrupt
   */
  public static Optional<String> text(String codec, Bytes data) {
    if (!codec.equals("record")) {
      return Optional.empty();
    }
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(data.toArray()))) {
      return Optional.of(show(RecordCodec.read(in, 0)));
    } catch (IOException corrupt) {
      return Optional.empty();
    }
  }

  private static String show(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      case List<?> list ->
          list.stream().map(UntypedRecord::show).collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> components ->
          components.entrySet().stream()
              .map(component -> component.getKey() + ": " + show(component.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      default -> value.toString();
    };
  }
}
