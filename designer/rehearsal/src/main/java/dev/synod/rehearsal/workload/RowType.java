package dev.synod.rehearsal.workload;

import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rows with a key each, which are created, saved, changed, deleted and read, as a sequential data
 * type. A refused operation returns false and changes nothing.
 *
 * @param usual columns of a new row that its creator does not set
 * @param hasRulesAcrossRows whether a row can be refused because of another one, such as for a
 *     unique column; a refusal says little then
 */
public record RowType(Map<String, String> usual, boolean hasRulesAcrossRows)
    implements Specification<Row> {

  static final String CREATE = "create";
  static final String SAVE = "save";
  static final String CHANGE = "change";
  static final String DELETE = "delete";

  public RowType {
    usual = Map.copyOf(usual);
  }

  @Override
  public String name() {
    return "rows";
  }

  @Override
  public Row initial() {
    return Row.NONE;
  }

  @Override
  public boolean hasIndependentKeys() {
    return true;
  }

  @Override
  public boolean isPure(Operation operation, @Nullable Value result) {
    return operation instanceof Operation.Read || Value.FALSE.equals(result);
  }

  @Override
  public @Nullable Row step(Row row, Operation operation, @Nullable Value result) {
    if (operation instanceof Operation.Read) {
      return result == null || result.equals(row.toValue()) ? row : null;
    }
    if (!(operation instanceof Operation.Apply(var key, String function, Value argument))) {
      throw new IllegalArgumentException("rows have no " + operation);
    }
    if (Value.FALSE.equals(result)) {
      return mayRefuse(row, function) ? row : null;
    }
    Row after =
        switch (function) {
          case CREATE -> row.exists() ? null : created(Row.columns(argument));
          case SAVE ->
              row.exists() ? row.with(Row.columns(argument)) : created(Row.columns(argument));
          case CHANGE -> Change.of(argument).after(row);
          case DELETE -> row.exists() ? Row.NONE : null;
          default -> throw new IllegalArgumentException("rows have no " + function);
        };
    // Nobody knows whether a call without an answer was refused.
    return after == null && result == null ? row : after;
  }

  /** A condition may have been broken between the client's read and its change. */
  private boolean mayRefuse(Row row, String function) {
    return switch (function) {
      case CREATE -> row.exists() || hasRulesAcrossRows;
      case DELETE -> !row.exists() || hasRulesAcrossRows;
      case SAVE -> hasRulesAcrossRows;
      default -> true;
    };
  }

  private Row created(SortedMap<String, String> columns) {
    SortedMap<String, String> all = new TreeMap<>(usual);
    all.putAll(columns);
    return new Row(all);
  }
}
