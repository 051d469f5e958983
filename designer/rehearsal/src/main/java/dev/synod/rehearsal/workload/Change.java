package dev.synod.rehearsal.workload;

import dev.synod.core.history.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A change of a row that depends on what is in it.
 *
 * @param expected what columns must have before; the change is refused otherwise
 * @param set the new texts of columns
 * @param add what is added to numbers
 */
record Change(
    SortedMap<String, String> expected,
    SortedMap<String, String> set,
    SortedMap<String, String> add) {

  /** The row afterwards; null if the change is refused. */
  @Nullable Row after(Row before) {
    if (!before.exists()
        || expected.entrySet().stream()
            .anyMatch(column -> !column.getValue().equals(before.columns().get(column.getKey())))) {
      return null;
    }
    Map<String, String> changes = new TreeMap<>(set);
    add.forEach((column, amount) ->
        changes.put(
            column,
            Columns.number(
                new BigDecimal(before.columns().getOrDefault(column, "0"))
                    .add(new BigDecimal(amount)))));
    return before.with(changes);
  }

  Value toValue() {
    return new Value.Sequence(List.of(Row.value(expected), Row.value(set), Row.value(add)));
  }

  static Change of(Value value) {
    List<Value> parts = ((Value.Sequence) value).elements();
    return new Change(
        Row.columns(parts.get(0)), Row.columns(parts.get(1)), Row.columns(parts.get(2)));
  }
}
