package dev.synod.protocols.store;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;

/**
 * Operations of a {@link Store} on all keys with a common prefix, and a condition for transactions.
 * For protocols that move parts of one store to another.
 */
public final class PrefixOperations {

  static final String EXPECT = "expect";
  static final String CONTENT = "content";
  static final String CLEAR = "clear";

  private PrefixOperations() {}

  /**
   * Returns whether a key has a value. If not, the transaction ends here: the remaining operations
   * are not executed, and have no result.
   */
  public static Operation expect(String key, Value value) {
    return new Operation.Apply(key, EXPECT, value);
  }

  /** Returns the keys with this prefix in order, each followed by its value. */
  public static Operation content(String prefix) {
    return new Operation.Apply(prefix, CONTENT, Value.NIL);
  }

  /** Removes the keys with this prefix. Returns {@link Value#TRUE}. */
  public static Operation clear(String prefix) {
    return new Operation.Apply(prefix, CLEAR, Value.NIL);
  }

  static boolean expects(Operation operation) {
    return operation instanceof Operation.Apply apply && apply.function().equals(EXPECT);
  }
}
