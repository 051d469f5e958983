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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the fields of an object with those of the copy that a mapper has read. Equal JSON does
 * not show a field that the mapper never writes, or a value whose class it does not restore.
 */
final class ObjectComparison {

  /** Ends the comparison of a graph with back references. */
  private static final int MAX_DEPTH = 32;

  private final Consumer<String> changes;
  private int valuesLeft = 10_000;

  /** Creates a comparison that names each field that differs, and how, but never a value. */
  ObjectComparison(Consumer<String> changes) {
    this.changes = changes;
  }

  void compare(String path, @Nullable Object before, @Nullable Object after, int depth) {
    if (depth > MAX_DEPTH || --valuesLeft < 0 || (before == null && after == null)) {
      return;
    }
    if (before instanceof Map<?, ?> one
        && after instanceof Map<?, ?> other
        && one.keySet().equals(other.keySet())) {
      compareElements(path, one.values(), one.keySet().stream().map(other::get).toList(), depth);
    } else if (before instanceof Object[] one && after instanceof Object[] other) {
      compare(path, Arrays.asList(one), Arrays.asList(other), depth);
    } else if (before instanceof Collection<?> one
        && after instanceof Collection<?> other
        && one.size() == other.size()) {
      // The elements of a set have no position by which they could be paired.
      if (one instanceof List) {
        compareElements(path, one, other, depth);
      }
    } else if (before instanceof Optional<?> one && after instanceof Optional<?> other) {
      compare(path, one.orElse(null), other.orElse(null), depth + 1);
    } else if (before != null && after != null && before.getClass() == after.getClass()) {
      compareFields(path, before, after, depth);
    } else {
      changes.accept(
          "%s is written as %s and read back as %s".formatted(path, typeOf(before), typeOf(after)));
    }
  }

  private void compareElements(String path, Collection<?> before, Collection<?> after, int depth) {
    Iterator<?> copies = after.iterator();
    for (Object value : before) {
      compare(path + "[]", value, copies.next(), depth + 1);
    }
  }

  private void compareFields(String path, Object before, Object after, int depth) {
    if (before instanceof Enum || before.getClass().getPackageName().startsWith("java.")) {
      if (!Objects.deepEquals(before, after) && !before.toString().equals(after.toString())) {
        changes.accept(path + " is read back with another value");
      }
      return;
    }
    for (Class<?> type = before.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        boolean isState = (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
        if (isState && !field.isSynthetic() && field.trySetAccessible()) {
          compare(path + "." + field.getName(), read(field, before), read(field, after), depth + 1);
        }
      }
    }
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
