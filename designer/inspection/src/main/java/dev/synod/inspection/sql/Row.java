package dev.synod.inspection.sql;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A row of an answer: texts, numbers, truth values, lists of texts, or nothing, by column. */
public record Row(Map<String, @Nullable Object> values) {

  public Row(Map<String, @Nullable Object> values) {
    this.values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  public boolean has(String column) {
    return values.get(column) != null;
  }

  /** The text of a value, empty if there is none. */
  public String text(String column) {
    Object value = values.get(column);
    return value == null ? "" : value.toString();
  }

  /** A number, 0 if there is none. */
  public double number(String column) {
    return values.get(column) instanceof Number number ? number.doubleValue() : 0;
  }

  /** A whole number, 0 if there is none. */
  public long count(String column) {
    return values.get(column) instanceof Number number ? number.longValue() : 0;
  }

  public boolean is(String column) {
    return Boolean.TRUE.equals(values.get(column));
  }

  /** The texts of a list, empty if there is none. */
  public List<String> list(String column) {
    return values.get(column) instanceof Object[] array
        ? Arrays.stream(array).map(String::valueOf).toList()
        : List.of();
  }
}
