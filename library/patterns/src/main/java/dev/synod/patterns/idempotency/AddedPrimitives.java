package dev.synod.patterns.idempotency;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds zero or false for the primitive record components that stored JSON lacks. By default,
 * Jackson 3 rejects such JSON, and a {@link JsonMapping} gives no access to the mapper's settings.
 * A component that the mapper names differently is not found.
 */
final class AddedPrimitives {

  private static final Pattern STRING_OR_OBJECT =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\{");

  /** The members to insert into each object, in the order of the objects in the text. */
  private final List<String> insertions = new ArrayList<>();

  private AddedPrimitives() {}

  /** Returns the completed JSON. The stored text is kept, so no number changes its scale. */
  static String complete(String json, Class<?> type) {
    AddedPrimitives added = new AddedPrimitives();
    added.visit(JsonParser.parse(json), type);
    Iterator<String> insertions = added.insertions.iterator();
    return STRING_OR_OBJECT
        .matcher(json)
        .replaceAll(token ->
            token.group().equals("{") ? Matcher.quoteReplacement("{" + insertions.next()) : "$0");
  }

  private void visit(@Nullable Object value, Type type) {
    if (type instanceof ParameterizedType generic && generic.getRawType().equals(Optional.class)) {
      visit(value, elementOf(type));
    } else if (value instanceof List<?> elements) {
      elements.forEach(element -> visit(element, elementOf(type)));
    } else if (value instanceof Map<?, ?> members) {
      Map<String, Type> components = componentsOf(type);
      String missing =
          components.entrySet().stream()
              .filter(it -> it.getValue() instanceof Class<?> known && known.isPrimitive())
              .filter(it -> !members.containsKey(it.getKey()))
              .map(it ->
                  "\""
                      + it.getKey()
                      + "\":"
                      + (it.getValue().equals(boolean.class) ? "false" : "0"))
              .collect(Collectors.joining(","));
      insertions.add(missing.isEmpty() || members.isEmpty() ? missing : missing + ",");
      members.forEach(
          (name, member) -> visit(member, components.getOrDefault(name, elementOf(type))));
    }
  }

  private static Map<String, Type> componentsOf(Type type) {
    Map<String, Type> components = new LinkedHashMap<>();
    if (type instanceof Class<?> known && known.isRecord()) {
      for (RecordComponent component : known.getRecordComponents()) {
        components.put(component.getName(), component.getGenericType());
      }
    }
    return components;
  }

  /** Returns the type of the elements of an array or a collection, or of the values of a map. */
  private static Type elementOf(Type type) {
    if (type instanceof ParameterizedType generic) {
      return List.of(generic.getActualTypeArguments()).getLast();
    }
    return type instanceof Class<?> array && array.isArray() ? array.componentType() : Object.class;
  }
}
