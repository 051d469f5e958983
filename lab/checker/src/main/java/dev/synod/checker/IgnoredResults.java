package dev.synod.checker;

import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import org.jspecify.annotations.Nullable;

/** A data type some of whose operations may return anything. */
record IgnoredResults<S>(Specification<S> type) implements Specification<S> {

  /** The result of an operation that may return anything. */
  static final Value RESULT = Value.of("\0unseen");

  @Override
  public String name() {
    return type.name();
  }

  @Override
  public S initial() {
    return type.initial();
  }

  @Override
  public @Nullable S step(S state, Operation operation, @Nullable Value result) {
    if (!RESULT.equals(result)) {
      return type.step(state, operation, result);
    }
    S after = type.step(state, operation, null);
    // An operation that is impossible in this state, such as acquiring a held lock, changes
    // nothing.
    return after == null ? state : after;
  }

  @Override
  public boolean isPure(Operation operation, @Nullable Value result) {
    return type.isPure(operation, RESULT.equals(result) ? null : result);
  }

  @Override
  public boolean hasIndependentKeys() {
    return type.hasIndependentKeys();
  }

  @Override
  public long bytes(S state) {
    return type.bytes(state);
  }
}
