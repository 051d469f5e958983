package dev.synod.protocols.partitioned;

import dev.synod.core.history.Value;
import dev.synod.protocols.store.NumberValues;

/**
 * The move of a slot to another group. The table stores the last move, so that a new leader can
 * continue it. There is one move at a time.
 *
 * @param number counts the moves
 * @param from the group that has the slot
 * @param since the move that brought the slot to that group
 * @param to the group that gets the slot
 * @param done whether the move is complete
 */
record Move(long number, int slot, int from, long since, int to, boolean done) {

  /** The state before the first move. */
  static final Move NONE = new Move(0, 0, 0, 0, 0, true);

  /** The same move, completed. */
  Move completed() {
    return new Move(number, slot, from, since, to, true);
  }

  /** The owner of the slot after the move. */
  SlotOwner owner() {
    return new SlotOwner(to, number);
  }

  /** The move as a value of the table. */
  Value value() {
    return number == 0
        ? Value.NIL
        : NumberValues.value(number, slot, from, since, to, done ? 1 : 0);
  }

  /** The move for a value of the table. */
  static Move of(Value value) {
    long[] parts = NumberValues.of(value);
    return parts.length == 0
        ? NONE
        : new Move(
            parts[0], (int) parts[1], (int) parts[2], parts[3], (int) parts[4], parts[5] == 1);
  }
}
