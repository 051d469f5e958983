package dev.synod.rehearsal.workload;

import dev.synod.core.history.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A row of a table, without its key.
 *
 * @param columns the texts of its columns; none if there is no such row
 */
record Row(SortedMap<String, String> columns) {

  static final Row NONE = new Row(new TreeMap<>());

  Row {
    columns = Collections.unmodifiableSortedMap(new TreeMap<>(columns));
  }

  boolean exists() {
    return !columns.isEmpty();
  }

  /** This row with other values in some columns. */
  Row with(Map<String, String> changes) {
    SortedMap<String, String> changed = new TreeMap<>(columns);
    changed.putAll(changes);
    return new Row(changed);
  }

  /** The row as a value of a history, such as {@code ["stock=3", "value=a7"]}. */
  Value toValue() {
    return exists() ? value(columns) : Value.NIL;
  }

  static Value value(Map<String, String> columns) {
    return new Value.Sequence(
        columns.entrySet().stream()
            .map(column -> Value.of(column.getKey() + "=" + column.getValue()))
            .toList());
  }

  /** The columns that {@link #value} has made a value of. */
  static SortedMap<String, String> columns(Value value) {
    SortedMap<String, String> columns = new TreeMap<>();
    if (value instanceof Value.Sequence(List<Value> elements)) {
      for (Value element : elements) {
        String text = ((Value.Text) element).text();
        int end = text.indexOf('=');
        columns.put(text.substring(0, end), text.substring(end + 1));
      }
    }
    return columns;
  }

  @Override
  public String toString() {
    return exists() ? columns.toString() : "no row";
  }
}
