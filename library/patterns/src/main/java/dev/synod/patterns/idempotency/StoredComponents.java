package dev.synod.patterns.idempotency;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Matches the stored components of a record with those that its class declares now.
 *
 * <p>A record may gain and lose components, and a rename looks like both at once. A lost and a
 * gained component count as a rename if the stored value would fit the new one and, in addition,
 * they have the same position, they are the only difference, or the new one is primitive. In the
 * last case the default of zero could not be told from a real value.
 *
 * @param stored the values by name, in the order of the class that wrote them
 */
record StoredComponents(Class<?> type, Map<?, ?> stored) {

  /** Returns the stored value of a component; null if it is new. */
  @Nullable Object value(RecordComponent component) {
    return storedName(component).<Object>map(stored::get).orElse(null);
  }

  Optional<String> storedName(RecordComponent component) {
    return stored.containsKey(component.getName())
        ? Optional.of(component.getName())
        : names(component).stream().filter(stored::containsKey).findFirst();
  }

  /** Returns the stored components that the class neither reads nor declares removed. */
  Map<Object, @Nullable Object> unknown() {
    Map<Object, @Nullable Object> unknown = new LinkedHashMap<>(stored);
    for (RecordComponent component : type.getRecordComponents()) {
      storedName(component).ifPresent(unknown::remove);
    }
    RemovedComponents removed = type.getAnnotation(RemovedComponents.class);
    if (removed != null) {
      List.of(removed.value()).forEach(unknown::remove);
    }
    return unknown;
  }

  /** Describes a stored value that the class cannot hold. An absent component reads as null. */
  Optional<String> hidden() {
    for (Map.Entry<Object, @Nullable Object> component : unknown().entrySet()) {
      if (component.getValue() != null) {
        return Optional.of(
            ("the component '%1$s', which this version of %2$s does not have. If it was removed,"
                    + " annotate %2$s with @RemovedComponents(\"%1$s\")")
                .formatted(component.getKey(), type.getSimpleName()));
      }
    }
    return Arrays.stream(type.getRecordComponents())
        .filter(each -> each.getType().isPrimitive())
        .filter(each -> storedName(each).isPresent() && value(each) == null)
        .findFirst()
        .map(each ->
            "a null in %s.%s, which has a primitive type in this version"
                .formatted(type.getSimpleName(), each.getName()));
  }

  private static List<String> names(RecordComponent component) {
    List<String> names = new ArrayList<>(List.of(component.getName()));
    RenamedFrom former = component.getAnnotation(RenamedFrom.class);
    if (former != null) {
      names.addAll(List.of(former.value()));
    }
    return names;
  }

  /**
   * Throws {@link IllegalArgumentException} if reading would drop the value of a renamed component.
   */
  void rejectUndeclaredRenames() {
    List<RecordComponent> declared = List.of(type.getRecordComponents());
    List<RecordComponent> gained =
        declared.stream()
            .filter(each -> names(each).stream().noneMatch(stored::containsKey))
            .toList();
    if (gained.isEmpty()) {
      return;
    }
    List<Object> order = new ArrayList<>(stored.keySet());
    List<Object> lost = new ArrayList<>(unknown().keySet());
    declared.forEach(each -> lost.removeAll(names(each)));
    boolean onlyDifference = gained.size() == 1 && lost.size() == 1;
    for (RecordComponent component : gained) {
      for (Object name : lost) {
        boolean likely =
            onlyDifference
                || component.getType().isPrimitive()
                || declared.indexOf(component) == order.indexOf(name);
        if (likely && fits(stored.get(name), component.getType())) {
          throw renamed(name, component.getName());
        }
      }
    }
  }

  private static boolean fits(@Nullable Object value, Class<?> target) {
    boolean flag = target == boolean.class || target == Boolean.class;
    boolean number = !flag && (target.isPrimitive() || Number.class.isAssignableFrom(target));
    boolean many = Collection.class.isAssignableFrom(target) || target == Map.class;
    return switch (value) {
      case null -> false;
      case Boolean ignored -> flag;
      case Number ignored -> number;
      case List<?> ignored -> many;
      case Map<?, ?> ignored -> target.isRecord();
      default ->
          target == BigDecimal.class
              || !(flag || target.isPrimitive() || many || target.isRecord());
    };
  }

  private IllegalArgumentException renamed(Object before, String now) {
    return new VersionMismatchException(
        ("the stored data has '%1$s' and lacks '%2$s'. If the component was renamed, annotate"
                + " %3$s.%2$s with @RenamedFrom(\"%1$s\"); otherwise annotate %3$s with"
                + " @RemovedComponents(\"%1$s\")")
            .formatted(before, now, type.getSimpleName()));
  }
}
