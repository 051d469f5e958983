package dev.synod.patterns.idempotency;

import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the components of a record with their names, so that a later version of the record can
 * add, remove and reorder them.
 */
record RecordCodec<R extends Record>(Class<R> type) implements ResultCodec<R> {

  static final int VERSION = 1;
  private static final int MOST_DEPTH = 20;

  /** Types that are written as the text that {@code toString} gives. */
  private static final Map<Class<?>, Function<String, Object>> TEXTS = texts();

  RecordCodec {
    check(type.getSimpleName(), type, 0);
  }

  private static Map<Class<?>, Function<String, Object>> texts() {
    Map<Class<?>, Function<String, Object>> texts = new LinkedHashMap<>();
    texts.put(String.class, text -> text);
    texts.put(BigDecimal.class, BigDecimal::new);
    texts.put(Instant.class, Instant::parse);
    texts.put(LocalDate.class, LocalDate::parse);
    texts.put(Duration.class, Duration::parse);
    texts.put(LocalTime.class, LocalTime::parse);
    texts.put(LocalDateTime.class, LocalDateTime::parse);
    texts.put(OffsetDateTime.class, OffsetDateTime::parse);
    texts.put(ZonedDateTime.class, ZonedDateTime::parse);
    texts.put(YearMonth.class, YearMonth::parse);
    texts.put(BigInteger.class, BigInteger::new);
    texts.put(UUID.class, UUID::fromString);
    texts.put(URI.class, URI::create);
    texts.put(Currency.class, Currency::getInstance);
    return texts;
  }

  /** Parses a value of a type that is stored as text, given the simple name of the type. */
  static Object parse(String type, String text) {
    for (Map.Entry<Class<?>, Function<String, Object>> known : TEXTS.entrySet()) {
      if (known.getKey().getSimpleName().equals(type)) {
        return known.getValue().apply(text);
      }
    }
    throw new IllegalArgumentException("unknown type " + type);
  }

  /** Refuses types that could not be read again, before a result is stored. */
  static void check(String where, Type type, int depth) {
    if (depth > MOST_DEPTH) {
      throw new IllegalArgumentException(where + ": records are nested too deeply");
    }
    if (type instanceof ParameterizedType many
        && List.<Type>of(List.class, Set.class, Map.class).contains(many.getRawType())) {
      for (Type element : many.getActualTypeArguments()) {
        check(where, element, depth + 1);
      }
    } else if (type instanceof Class<?> known && known.isRecord()) {
      for (RecordComponent component : known.getRecordComponents()) {
        open(where, component);
        check(where + "." + component.getName(), component.getGenericType(), depth + 1);
      }
    } else if (!isScalar(type)) {
      throw new IllegalArgumentException(
          ("%s has unsupported type %s; expected boolean, int, long, double, %s,"
                      + " an enum, a record,")
                  .formatted(
                      where,
                      type.getTypeName(),
                      String.join(", ", TEXTS.keySet().stream().map(Class::getSimpleName).toList()))
              + " or a List, Set or Map of these types. Convert the value to one of them, such as"
              + " its JSON in a String. Task payloads and saga data can use ResultCodec.ofJson");
    }
  }

  static boolean isScalar(Type type) {
    return type instanceof Class<?> known
        && (known.isEnum() || TEXTS.containsKey(known) || isNumber(known));
  }

  /** In a modular application, the package of the record may not be open. */
  private static void open(String where, RecordComponent component) {
    if (!component.getAccessor().trySetAccessible()) {
      throw new IllegalArgumentException(
          "%s is not accessible; add 'opens %s' to its module declaration"
              .formatted(where, component.getDeclaringRecord().getPackageName()));
    }
  }

  private static boolean isNumber(Class<?> type) {
    return List.of(
            boolean.class,
            Boolean.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            double.class,
            Double.class)
        .contains(type);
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
  public Bytes encode(R result) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      write(out, result);
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  static void write(DataOutputStream out, @Nullable Object value) throws IOException {
    switch (value) {
      case null -> out.writeByte('0');
      case Boolean truth -> out.writeByte(truth ? 't' : 'f');
      case Integer number -> {
        out.writeByte('n');
        out.writeLong(number);
      }
      case Long number -> {
        out.writeByte('n');
        out.writeLong(number);
      }
      case Double number -> {
        out.writeByte('d');
        out.writeDouble(number);
      }
      // Sets and maps are stored as lists, so that earlier releases can skip them.
      case Map<?, ?> map ->
          write(
              out,
              map.entrySet().stream()
                  .map(entry -> Arrays.<@Nullable Object>asList(entry.getKey(), entry.getValue()))
                  .toList());
      case Collection<?> list -> {
        out.writeByte('l');
        out.writeInt(list.size());
        for (Object element : list) {
          write(out, element);
        }
      }
      case Record components -> {
        RecordComponent[] all = components.getClass().getRecordComponents();
        out.writeByte('r');
        out.writeShort(all.length);
        for (RecordComponent component : all) {
          out.writeUTF(component.getName());
          write(out, value(components, component));
        }
      }
      case Enum<?> constant -> text(out, constant.name());
      default -> text(out, value.toString());
    }
  }

  private static void text(DataOutputStream out, String text) throws IOException {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    out.writeByte('s');
    out.writeInt(utf8.length);
    out.write(utf8);
  }

  private static @Nullable Object value(Record whole, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(whole);
    } catch (IllegalAccessException | InvocationTargetException failure) {
      throw new IllegalArgumentException(component + " cannot be read", failure);
    }
  }

  @Override
  public R decode(Bytes result, int version) {
    if (version != VERSION) {
      throw new VersionMismatchException(
          "the stored data (%s) has version %d, expected %d".formatted(result, version, VERSION));
    }
    if (!(RecordTrees.parse(result) instanceof Map<?, ?> components)) {
      throw new IllegalArgumentException("the stored data is corrupt: it is not a record");
    }
    try {
      return type.cast(construct(type, components));
    } catch (IllegalArgumentException misfit) {
      // Causes are shown to operators with the message, and those of parsers quote the data.
      VersionMismatchException mismatch =
          new VersionMismatchException(
              "the stored data does not fit this version of %s: %s"
                  .formatted(type.getSimpleName(), misfit.getMessage()));
      mismatch.addSuppressed(misfit);
      throw mismatch;
    }
  }

  StoredValue parse(Bytes stored) {
    return new StoredValue(type, RecordTrees.parse(stored));
  }

  /** Numbers as Long or Double, texts and enums as String, records as maps. */
  static @Nullable Object read(DataInputStream in, int depth) throws IOException {
    int kind = in.readUnsignedByte();
    if (depth > MOST_DEPTH * 2 + 1) {
      throw new IOException("records are nested too deeply");
    }
    return switch (kind) {
      case '0' -> null;
      case 't' -> true;
      case 'f' -> false;
      case 'n' -> in.readLong();
      case 'd' -> in.readDouble();
      case 's' -> text(in);
      case 'l' -> {
        List<@Nullable Object> list = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
          list.add(read(in, depth + 1));
        }
        yield list;
      }
      case 'r' -> {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
          components.put(in.readUTF(), read(in, depth + 1));
        }
        yield components;
      }
      default -> throw new IOException("unknown value kind " + kind);
    };
  }

  private static String text(DataInputStream in) throws IOException {
    int size = in.readInt();
    if (size < 0 || size > in.available()) {
      throw new IOException(
          "string length %d exceeds the remaining %d bytes".formatted(size, in.available()));
    }
    return new String(in.readNBytes(size), StandardCharsets.UTF_8);
  }

  /** A type that cannot be written, but that a record has gained, is read if it has no value. */
  static @Nullable Object convert(@Nullable Object read, Type type) {
    if (type instanceof ParameterizedType one && one.getRawType() == Optional.class) {
      return Optional.ofNullable(convert(read, one.getActualTypeArguments()[0]));
    }
    if (read == null) {
      return type instanceof Class<?> known ? Array.get(Array.newInstance(known, 1), 0) : null;
    }
    if (type instanceof ParameterizedType many) {
      return collection((List<?>) read, many);
    }
    Class<?> known = (Class<?>) type;
    if (known.isRecord()) {
      return construct(known, (Map<?, ?>) read);
    }
    if (!isScalar(known)) {
      throw new IllegalArgumentException("the record format has no values of " + known);
    }
    if (known.isEnum()) {
      return constant(known, (String) read);
    }
    Function<String, Object> text = TEXTS.get(known);
    if (text != null) {
      return text.apply((String) read);
    }
    if (known == int.class || known == Integer.class) {
      return Math.toIntExact((Long) read);
    }
    // A constructor widens a long. Nothing but this cast checks the elements of a collection.
    boolean widens = known == double.class && read instanceof Long;
    return widens ? read : MethodType.methodType(known).wrap().returnType().cast(read);
  }

  private static Object collection(List<?> read, ParameterizedType type) {
    Type[] elements = type.getActualTypeArguments();
    if (type.getRawType() == Map.class) {
      Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
      for (Object entry : read) {
        if (!(entry instanceof List<?> pair) || pair.size() != 2) {
          throw new IllegalArgumentException("the stored data has a list in place of a map");
        }
        map.put(convert(pair.get(0), elements[0]), convert(pair.get(1), elements[1]));
      }
      return Collections.unmodifiableMap(map);
    }
    List<@Nullable Object> list = new ArrayList<>();
    read.forEach(element -> list.add(convert(element, elements[0])));
    return type.getRawType() == Set.class
        ? Collections.unmodifiableSet(new LinkedHashSet<>(list))
        : Collections.unmodifiableList(list);
  }

  private static Object constant(Class<?> type, String name) {
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(name)) {
        return constant;
      }
    }
    throw new VersionMismatchException(
        "'%s' is not a known constant of %s".formatted(name, type.getSimpleName()));
  }

  private static @Nullable Object component(StoredComponents stored, RecordComponent component) {
    try {
      return convert(stored.value(component), component.getGenericType());
    } catch (VersionMismatchException explained) {
      throw explained;
    } catch (RuntimeException misfit) {
      throw new VersionMismatchException(
          "the value of %s.%s is not of type %s"
              .formatted(
                  stored.type().getSimpleName(),
                  component.getName(),
                  component.getGenericType().getTypeName()),
          misfit);
    }
  }

  private static Object construct(Class<?> type, Map<?, ?> read) {
    StoredComponents stored = new StoredComponents(type, read);
    stored.rejectUndeclaredRenames();
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    @Nullable Object[] values = new Object[components.length];
    for (int index = 0; index < components.length; index++) {
      types[index] = components[index].getType();
      values[index] = component(stored, components[index]);
    }
    try {
      var constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (InvocationTargetException refused) {
      throw new VersionMismatchException(
          "the constructor of %s rejected the stored data: %s"
              .formatted(type.getSimpleName(), refused.getCause()),
          refused);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalArgumentException(
          "the stored data cannot be read as a %s".formatted(type.getSimpleName()), failure);
    }
  }
}
