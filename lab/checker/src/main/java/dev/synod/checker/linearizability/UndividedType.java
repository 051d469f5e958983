package dev.synod.checker.linearizability;

import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A view of a data type without its optional properties, except which operations are pure. */
record UndividedType<S>(Specification<S> type) implements Specification<S> {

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
    return type.step(state, operation, result);
  }

  @Override
  public boolean isPure(Operation operation, @Nullable Value result) {
    return type.isPure(operation, result);
  }

  @Override
  public @Nullable List<S> statesBefore(List<Call> calls) {
    return type.statesBefore(calls);
  }

  @Override
  public long bytes(S state) {
    return type.bytes(state);
  }
}
