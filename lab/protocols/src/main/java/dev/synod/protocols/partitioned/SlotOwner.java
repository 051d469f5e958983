package dev.synod.protocols.partitioned;

import dev.synod.core.history.Value;
import dev.synod.protocols.store.NumberValues;

/**
 * The owner of a slot in the table.
 *
 * @param group the owner
 * @param move the number of the move that brings it the slot; 0 for the initial owner
 */
record SlotOwner(int group, long move) {

  /** The owner as a value of the table. */
  Value value() {
    return NumberValues.value(group, move);
  }

  /**
   * The owner for a value of the table.
   *
   * @param first the initial owner, if the table has no value yet
   */
  static SlotOwner of(Value value, SlotOwner first) {
    long[] parts = NumberValues.of(value);
    return parts.length == 0 ? first : new SlotOwner((int) parts[0], parts[1]);
  }
}
