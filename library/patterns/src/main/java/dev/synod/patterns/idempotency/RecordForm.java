package dev.synod.patterns.idempotency;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a record as a list of fields, so that a process without the record's class can turn
 * strings into the stored form that {@link ResultCodec#of} reads.
 */
@Internal
public record RecordForm(List<Field> fields) {

  /** The format version of the result of {@link #fill}. */
  public static final int VERSION = RecordCodec.VERSION;

  private static final List<String> COLLECTIONS = List.of("List", "Set", "Map");

  /**
   * A component that is not a record.
   *
   * @param name the path of the component, joined with dots
   * @param type the simple name of the type, or {@code enum}
   */
  public record Field(String name, String type, List<String> choices, boolean required) {
    public Field {
      choices = List.copyOf(choices);
    }
  }

  public RecordForm {
    fields = List.copyOf(fields);
  }

  /** Describes a record type that {@link ResultCodec#of} accepts. */
  public static RecordForm of(Class<? extends Record> type) {
    List<Field> fields = new ArrayList<>();
    describe("", type, fields);
    return new RecordForm(fields);
  }

  private static void describe(String path, Class<?> record, List<Field> fields) {
    for (RecordComponent component : record.getRecordComponents()) {
      Class<?> type = component.getType();
      String name = path + component.getName();
      if (type.isRecord()) {
        describe(name + ".", type, fields);
      } else {
        String kind = type.isEnum() ? "enum" : type.getSimpleName();
        boolean required = !COLLECTIONS.contains(kind) && !isNullable(component);
        fields.add(new Field(name, kind, choices(type), required));
      }
    }
  }

  private static List<String> choices(Class<?> type) {
    if (type.isEnum()) {
      return Arrays.stream(type.getEnumConstants()).map(one -> ((Enum<?>) one).name()).toList();
    }
    return type == boolean.class || type == Boolean.class ? List.of("true", "false") : List.of();
  }

  private static boolean isNullable(RecordComponent component) {
    return Stream.of(component.getAnnotatedType(), component.getAccessor())
        .flatMap(element -> Arrays.stream(element.getAnnotations()))
        .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
  }

  /**
   * Encodes a record. An empty string counts as a missing value.
   *
   * @throws IllegalArgumentException if a value is unknown, missing or not of its field's type
   */
  public Bytes fill(Map<String, String> values) {
    List<String> names = fields.stream().map(Field::name).toList();
    for (String name : values.keySet()) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "unknown field '%s', expected one of %s".formatted(name, names));
      }
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      write(out, fields, 0, values);
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  private static void write(
      DataOutputStream out, List<Field> fields, int depth, Map<String, String> values)
      throws IOException {
    Map<String, List<Field>> components = new LinkedHashMap<>();
    for (Field field : fields) {
      components.computeIfAbsent(path(field)[depth], name -> new ArrayList<>()).add(field);
    }
    out.writeByte('r');
    out.writeShort(components.size());
    for (Map.Entry<String, List<Field>> component : components.entrySet()) {
      out.writeUTF(component.getKey());
      Field first = component.getValue().getFirst();
      if (path(first).length > depth + 1) {
        write(out, component.getValue(), depth + 1, values);
      } else {
        RecordCodec.write(out, value(first, values.getOrDefault(first.name(), "")));
      }
    }
  }

  private static String[] path(Field field) {
    return field.name().split("[.]", -1);
  }

  private static @Nullable Object value(Field field, String text) {
    if (text.isEmpty()) {
      if (field.required()) {
        throw new IllegalArgumentException("field '%s' is required".formatted(field.name()));
      }
      return COLLECTIONS.contains(field.type()) ? List.of() : null;
    }
    if (!field.choices().isEmpty() && !field.choices().contains(text)) {
      throw invalid(field, text, "one of " + field.choices(), null);
    }
    if (COLLECTIONS.contains(field.type())) {
      throw invalid(field, text, "no value, because a collection cannot be entered", null);
    }
    try {
      return switch (field.type()) {
        case "enum" -> text;
        case "boolean", "Boolean" -> Boolean.valueOf(text);
        case "int", "Integer" -> Integer.valueOf(text);
        case "long", "Long" -> Long.valueOf(text);
        case "double", "Double" -> Double.valueOf(text);
        default -> RecordCodec.parse(field.type(), text);
      };
    } catch (RuntimeException unparsable) {
      throw invalid(field, text, "a value of type " + field.type(), unparsable);
    }
  }

  private static IllegalArgumentException invalid(
      Field field, String text, String expected, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        "field '%s': found '%s', expected %s".formatted(field.name(), text, expected), cause);
  }
}
