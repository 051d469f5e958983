package dev.synod.patterns.idempotency;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value in its stored form, with the type as which this version reads it.
 *
 * @param tree see {@link RecordTrees}; it must be readable as the type
 */
record StoredValue(Type type, @Nullable Object tree) {

  StoredValue {
    if (type instanceof ParameterizedType one && one.getRawType() == Optional.class) {
      type = one.getActualTypeArguments()[0];
    }
  }

  boolean isRecord() {
    return tree instanceof Map;
  }

  boolean is(Class<?> collection) {
    return type instanceof ParameterizedType many && many.getRawType() == collection;
  }

  /** Returns what the application sees of this value. */
  StoredValue view() {
    return new StoredValue(type, RecordTrees.of(RecordCodec.convert(tree, type)));
  }

  /**
   * Returns this value with maps in place of records, for a mapper to write. The fields of the type
   * tell which lists are maps, and which strings are dates, decimals or enum constants.
   */
  @Nullable Object untyped() {
    Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
    if (tree instanceof Map<?, ?> stored) {
      stored.forEach((name, value) -> map.put(name, new StoredValue(field(name), value).untyped()));
      return map;
    }
    if (tree instanceof List && is(Map.class)) {
      elements()
          .forEach(each -> map.put(each.key().untyped(), each.value().orElseThrow().untyped()));
      return map;
    }
    if (tree instanceof List && type instanceof ParameterizedType) {
      return mapElements(StoredValue::untyped);
    }
    return tree != null && RecordCodec.isScalar(type) ? RecordCodec.convert(tree, type) : tree;
  }

  private Type field(Object name) {
    return Stream.iterate(type, Class.class::isInstance, each -> ((Class<?>) each).getSuperclass())
        .flatMap(each -> Arrays.stream(((Class<?>) each).getDeclaredFields()))
        .filter(field -> field.getName().equals(name))
        .map(Field::getGenericType)
        .findFirst()
        .orElse(Object.class);
  }

  private StoredComponents components() {
    return new StoredComponents((Class<?>) type, (Map<?, ?>) Objects.requireNonNull(tree));
  }

  boolean has(RecordComponent component) {
    return components().storedName(component).isPresent();
  }

  StoredValue get(RecordComponent component) {
    return new StoredValue(component.getGenericType(), components().value(component));
  }

  /** Returns the tree of this record with other known components and the same unknown ones. */
  Object with(Function<RecordComponent, @Nullable Object> values) {
    Map<Object, @Nullable Object> all = new LinkedHashMap<>();
    for (RecordComponent component : ((Class<?>) type).getRecordComponents()) {
      all.put(component.getName(), values.apply(component));
    }
    all.putAll(components().unknown());
    return all;
  }

  /**
   * An element of a list or a set, or an entry of a map.
   *
   * @param key the element itself, unless it is in a map
   */
  record Element(StoredValue key, Optional<StoredValue> value) {

    @Nullable Object map(Function<StoredValue, @Nullable Object> trees) {
      return value.isEmpty()
          ? trees.apply(key)
          : Arrays.<@Nullable Object>asList(trees.apply(key), trees.apply(value.get()));
    }

    Stream<StoredValue> parts() {
      return Stream.concat(Stream.of(key), value.stream());
    }
  }

  /** Returns the elements of a collection, and none for any other value. */
  List<Element> elements() {
    List<Element> elements = new ArrayList<>();
    if (tree instanceof List<?> list && type instanceof ParameterizedType many) {
      Type[] types = many.getActualTypeArguments();
      for (Object element : list) {
        elements.add(
            is(Map.class) && element instanceof List<?> pair
                ? new Element(
                    new StoredValue(types[0], pair.get(0)),
                    Optional.of(new StoredValue(types[1], pair.get(1))))
                : new Element(new StoredValue(types[0], element), Optional.empty()));
      }
    }
    return elements;
  }

  /** Returns the tree of a collection with other elements. Any other value stays as it is. */
  @Nullable Object mapElements(Function<StoredValue, @Nullable Object> trees) {
    List<@Nullable Object> mapped = new ArrayList<>();
    elements().forEach(element -> mapped.add(element.map(trees)));
    return tree instanceof List ? mapped : tree;
  }

  /** Returns the elements, or the stored components that the type declares. */
  Stream<StoredValue> parts() {
    return isRecord()
        ? Arrays.stream(((Class<?>) type).getRecordComponents()).filter(this::has).map(this::get)
        : elements().stream().flatMap(Element::parts);
  }

  /** Returns all records in this value, including the value itself. */
  Stream<StoredValue> records() {
    Stream<StoredValue> nested = parts().flatMap(StoredValue::records);
    return isRecord() ? Stream.concat(Stream.of(this), nested) : nested;
  }

  /** Describes something in this value that its type cannot hold, without quoting any data. */
  Optional<String> hidden() {
    Optional<String> own = isRecord() ? hiddenInComponents() : duplicates();
    return own.or(this::hiddenInParts);
  }

  /** Like {@link #hidden}, for a record without the records that it contains. */
  Optional<String> hiddenInComponents() {
    return components().hidden();
  }

  Optional<String> hiddenInParts() {
    return parts().map(StoredValue::hidden).flatMap(Optional::stream).findFirst();
  }

  /** Describes the loss if elements of a set, or keys of a map, are equal for this version. */
  Optional<String> duplicates() {
    List<Element> unique = is(Set.class) || is(Map.class) ? elements() : List.of();
    if (unique.stream().map(each -> each.key().view()).distinct().count() == unique.size()) {
      return Optional.empty();
    }
    return hiddenInParts()
        .or(() -> Optional.of("duplicates, which %s cannot hold".formatted(type.getTypeName())));
  }
}
