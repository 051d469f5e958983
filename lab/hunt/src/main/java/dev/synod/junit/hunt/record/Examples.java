package dev.synod.junit.hunt.record;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Makes values of the right shape for the parameters of an operation. */
final class Examples {

  private static final String JACKSON = "com.fasterxml.jackson.annotation.";
  private static final int MAX_DEPTH = 3;

  private static final Map<String, String> TEXTS =
      Map.of(
          "UUID", "00000000-0000-0000-0000-000000000001",
          "LocalDate", "2030-01-31",
          "LocalTime", "12:00:00",
          "LocalDateTime", "2030-01-31T12:00:00",
          "YearMonth", "2030-01",
          "Duration", "PT1H",
          "Currency", "USD",
          "URI", "https://example.com/",
          "URL", "https://example.com/",
          "Character", "a");

  private Examples() {}

  static String json(Type type) {
    return json(ResolvableType.forType(type), "", List.of());
  }

  static String json(ResolvableType type) {
    return json(type, "", List.of());
  }

  /** Returns the value of a path variable, a parameter or a header. */
  static String text(ResolvableType type, String name) {
    return json(type, name, List.of()).replaceAll("^\\[?\"?|\"?]?$", "");
  }

  /** Returns the types of the fields that a client can set, by their names in JSON. */
  static Map<String, ResolvableType> properties(ResolvableType owner) {
    Map<String, ResolvableType> properties = new LinkedHashMap<>();
    ReflectionUtils.doWithFields(
        owner.toClass(),
        field -> {
          String name =
              MergedAnnotations.from(field)
                  .get(JACKSON + "JsonProperty")
                  .getValue("value", String.class)
                  .filter(given -> !given.isEmpty())
                  .orElse(field.getName());
          properties.putIfAbsent(name, ResolvableType.forField(field, owner));
        },
        Examples::isProperty);
    return properties;
  }

  private static boolean isProperty(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !field.isSynthetic()
        && !field.getName().startsWith("$")
        && !MergedAnnotations.from(field).isPresent(JACKSON + "JsonIgnore");
  }

  private static String json(ResolvableType type, String name, List<Class<?>> enclosing) {
    Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
    if (raw == Optional.class || isEnvelope(raw)) {
      return json(type.getGeneric(Math.max(type.getGenerics().length - 1, 0)), name, enclosing);
    }
    if (raw == byte[].class) {
      return "\"\"";
    }
    if (raw.isArray() || Iterable.class.isAssignableFrom(raw)) {
      ResolvableType element =
          raw.isArray() ? type.getComponentType() : type.as(Iterable.class).getGeneric();
      String one = element.toClass() == raw ? "null" : json(element, name, enclosing);
      return one.equals("null") ? "[]" : "[" + one + "]";
    }
    return scalar(raw, name).orElseGet(() -> object(type, enclosing));
  }

  private static boolean isEnvelope(Class<?> type) {
    return type.getName()
        .matches(".*\\.(ConsumerRecord|messaging\\.Message|(Http|Request)Entity|Mono)");
  }

  private static Optional<String> scalar(Class<?> type, String name) {
    String text;
    if (type == Boolean.class) {
      return Optional.of("true");
    } else if (Number.class.isAssignableFrom(type)) {
      return Optional.of("1");
    } else if (type.isEnum() && type.getEnumConstants().length > 0) {
      text = ((Enum<?>) type.getEnumConstants()[0]).name();
    } else if (CharSequence.class.isAssignableFrom(type)) {
      text = name.matches("(?i).*e?mail") ? "user@example.com" : "text";
    } else if (TEXTS.containsKey(type.getSimpleName()) && type.getName().startsWith("java.")) {
      text = TEXTS.get(type.getSimpleName());
    } else if (Temporal.class.isAssignableFrom(type) || Date.class.isAssignableFrom(type)) {
      text = "2030-01-31T12:00:00Z";
    } else {
      return Optional.empty();
    }
    return Optional.of("\"" + text + "\"");
  }

  private static String object(ResolvableType type, List<Class<?>> enclosing) {
    Class<?> raw = type.toClass();
    if (enclosing.contains(raw) || enclosing.size() >= MAX_DEPTH) {
      return "null";
    }
    StringJoiner fields = new StringJoiner(", ", "{", "}");
    if (!raw.getName().startsWith("java.") && !Map.class.isAssignableFrom(raw)) {
      List<Class<?>> path = new ArrayList<>(enclosing);
      path.add(raw);
      properties(type)
          .forEach((name, field) -> fields.add("\"" + name + "\": " + json(field, name, path)));
    }
    return fields.toString();
  }
}
