package dev.synod.patterns.idempotency;

import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a value of one JSON tree that another tree lacks. A path is the names of the enclosing
 * properties, separated by dots.
 *
 * @param exempt the paths that are not compared
 */
record JsonComparison(List<String> exempt) {

  /** Returns the path of the first lost or changed value. A null is the same as no value. */
  Optional<String> firstLoss(String path, @Nullable Object before, @Nullable Object after) {
    if (before == null || before.equals(after) || exempt.contains(path)) {
      return Optional.empty();
    }
    if (before instanceof Map<?, ?> properties && after instanceof Map<?, ?> others) {
      return lossInObject(path, properties, others);
    }
    if (before instanceof List<?> elements && after instanceof List<?> others) {
      return elements.size() == others.size()
          ? lossInArray(path, elements, others)
          : Optional.of(path);
    }
    return isSameInstant(before, after) ? Optional.empty() : Optional.of(path);
  }

  private Optional<String> lossInObject(String path, Map<?, ?> before, Map<?, ?> after) {
    List<@Nullable Object> gained = new ArrayList<>();
    after.forEach((name, value) -> {
      if (!before.containsKey(name)) {
        gained.add(value);
      }
    });
    for (Map.Entry<?, ?> property : before.entrySet()) {
      Object name = property.getKey();
      String inner = path.isEmpty() ? name.toString() : path + "." + name;
      Optional<String> loss = firstLoss(inner, property.getValue(), after.get(name));
      // A mapper reads a renamed property by an alias, and writes the value under the new name.
      // The name of a nested value or of an object can be data instead: a map key or a subtype.
      boolean mayBeAlias =
          path.isEmpty() && !after.containsKey(name) && !(property.getValue() instanceof Map);
      if (loss.isPresent() && !(mayBeAlias && removeMatch(inner, property.getValue(), gained))) {
        return loss;
      }
    }
    return Optional.empty();
  }

  /** Accepts another order of the elements, because a set has none. */
  private Optional<String> lossInArray(String path, List<?> before, List<?> after) {
    Optional<String> loss =
        IntStream.range(0, before.size())
            .mapToObj(index -> firstLoss(path, before.get(index), after.get(index)))
            .flatMap(Optional::stream)
            .findFirst();
    if (loss.isEmpty()) {
      return loss;
    }
    Set<@Nullable Object> distinct = new HashSet<>(before);
    List<@Nullable Object> unmatched = new ArrayList<>(after);
    boolean isReordered =
        (distinct.size() == before.size() && distinct.equals(new HashSet<>(after)))
            || before.stream().allMatch(each -> each == null || removeMatch(path, each, unmatched));
    return isReordered ? Optional.empty() : loss;
  }

  private boolean removeMatch(
      String path, @Nullable Object value, List<@Nullable Object> candidates) {
    for (int index = 0; index < candidates.size(); index++) {
      if (firstLoss(path, value, candidates.get(index)).isEmpty()) {
        candidates.remove(index);
        return true;
      }
    }
    return false;
  }

  /** Mappers differ in how they write an offset, and can be set to convert it. */
  private static boolean isSameInstant(Object before, @Nullable Object after) {
    try {
      return before instanceof String first
          && after instanceof String second
          && first.indexOf('T') == "2000-01-01".length()
          && ZonedDateTime.parse(first).isEqual(ZonedDateTime.parse(second));
    } catch (DateTimeParseException otherText) {
      return false;
    }
  }
}
