package dev.synod.patterns.idempotency;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the fields of an object with those of the copy that a mapper has read. Equal JSON does
 * not show a field that the mapper never writes, or a value whose class it does not restore.
 */
final class ObjectComparison {

  /** Ends the comparison of a graph with back references. */
  private static final int MAX_DEPTH = 32;

  private int valuesLeft = 10_000;

  /** Returns the first field that differs, and how. The text never contains a value. */
  Optional<String> firstChange(
      String path, @Nullable Object before, @Nullable Object after, int depth) {
    if (depth > MAX_DEPTH || --valuesLeft < 0 || (before == null && after == null)) {
      return Optional.empty();
    }
    if (before instanceof Map<?, ?> one
        && after instanceof Map<?, ?> other
        && one.keySet().equals(other.keySet())) {
      List<?> copies = one.keySet().stream().map(other::get).toList();
      return ofElements(path, one.values(), copies, depth);
    }
    if (before instanceof Object[] one && after instanceof Object[] other) {
      return firstChange(path, Arrays.asList(one), Arrays.asList(other), depth);
    }
    if (before instanceof Collection<?> one
        && after instanceof Collection<?> other
        && one.size() == other.size()) {
      // The elements of a set have no position by which they could be paired.
      return one instanceof List ? ofElements(path, one, other, depth) : Optional.empty();
    }
    if (before instanceof Optional<?> one && after instanceof Optional<?> other) {
      return firstChange(path, one.orElse(null), other.orElse(null), depth + 1);
    }
    if (before != null && after != null && before.getClass() == after.getClass()) {
      return ofFields(path, before, after, depth);
    }
    return Optional.of(
        "%s is written as %s and read back as %s".formatted(path, typeOf(before), typeOf(after)));
  }

  private Optional<String> ofElements(
      String path, Collection<?> before, Collection<?> after, int depth) {
    Optional<String> change = Optional.empty();
    Iterator<?> copies = after.iterator();
    for (Iterator<?> values = before.iterator(); change.isEmpty() && values.hasNext(); ) {
      change = firstChange(path + "[]", values.next(), copies.next(), depth + 1);
    }
    return change;
  }

  private Optional<String> ofFields(String path, Object before, Object after, int depth) {
    if (before instanceof Enum || before.getClass().getPackageName().startsWith("java.")) {
      return Objects.deepEquals(before, after) || before.toString().equals(after.toString())
          ? Optional.empty()
          : Optional.of(path + " is read back with another value");
    }
    for (Class<?> type = before.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        boolean isState = (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
        if (isState && !field.isSynthetic() && field.trySetAccessible()) {
          Optional<String> change =
              firstChange(
                  path + "." + field.getName(), read(field, before), read(field, after), depth + 1);
          if (change.isPresent()) {
            return change;
          }
        }
      }
    }
    return Optional.empty();
  }

  private static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static String typeOf(@Nullable Object value) {
    return value == null ? "null" : value.getClass().getSimpleName();
  }
}
