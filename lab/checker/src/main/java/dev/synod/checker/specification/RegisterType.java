package dev.synod.checker.specification;

import dev.synod.core.history.Call;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Registers, one a key, whose state is the value that a read returns: the data types on which the
 * models of registers are checked, as far as a history only reads and writes them.
 */
public sealed interface RegisterType extends Specification<Value>
    permits Register, CasRegister, KeyValueMap {

  /** Among the {@linkplain #statesBefore states before}, all values that no call names. */
  Value ANOTHER = Value.of("\0another value");

  /** What a read returns where nothing was written. */
  @Override
  Value initial();

  @Override
  default boolean isPure(Operation operation, @Nullable Value result) {
    return StoreOperations.isPure(operation, result);
  }

  @Override
  default boolean ignoresState(Operation operation, @Nullable Value result) {
    return operation instanceof Operation.Write && (result == null || result.equals(Value.TRUE));
  }

  @Override
  default boolean hasIndependentKeys() {
    return true;
  }

  @Override
  default @Nullable List<Value> statesBefore(List<Call> calls) {
    return StoreOperations.statesBefore(calls);
  }

  @Override
  default long bytes(Value state) {
    return StoreOperations.bytes(state);
  }
}
