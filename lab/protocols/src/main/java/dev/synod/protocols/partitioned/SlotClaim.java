package dev.synod.protocols.partitioned;

import dev.synod.core.history.Value;
import dev.synod.protocols.store.NumberValues;

/**
 * A group's own record of a slot: the group has had it since a move, or gave it away in one. Every
 * command for the slot is executed only if the claim has the expected value at the command's
 * position in the log. The numbers of moves increase, so no claim occurs twice.
 */
final class SlotClaim {

  private SlotClaim() {}

  /** The claim of a group that has had the slot since this move; 0 for the initial owner. */
  static Value held(long move) {
    return move == 0 ? Value.NIL : Value.of(move);
  }

  /** The claim of a group that gave the slot away in this move. */
  static Value given(long move) {
    return Value.of(-move);
  }

  /** The last move that changed the claim; 0 if there was none. */
  static long move(Value claim) {
    return Math.abs(NumberValues.one(claim));
  }

  /**
   * Whether the group has the slot.
   *
   * @param first whether it is the initial owner
   */
  static boolean isHeld(Value claim, boolean first) {
    long number = NumberValues.one(claim);
    return number > 0 || (number == 0 && first);
  }
}
