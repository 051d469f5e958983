package dev.synod.protocols.pbft;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a member, in the order of their sequence numbers. Nearly every step looks one up.
 * That takes constant time unless the numbers have gaps.
 */
final class SlotLog {

  private final List<Slot> slots = new ArrayList<>();

  /** The slot of a sequence number; null if there is none. */
  @Nullable Slot get(long sequence) {
    int index = index(sequence);
    return has(index, sequence) ? slots.get(index) : null;
  }

  /** The slot of a sequence number, which is added if there is none. */
  Slot getOrAdd(long sequence) {
    int index = index(sequence);
    if (!has(index, sequence)) {
      slots.add(index, new Slot(sequence));
    }
    return slots.get(index);
  }

  /** All slots, as a view. */
  List<Slot> all() {
    return slots;
  }

  /** The slots after a sequence number, as a view. */
  List<Slot> after(long sequence) {
    return slots.subList(index(sequence + 1), slots.size());
  }

  /** Removes the slots up to a sequence number. */
  void discardUpTo(long sequence) {
    slots.subList(0, index(sequence + 1)).clear();
  }

  private boolean has(int index, long sequence) {
    return index < slots.size() && slots.get(index).sequence == sequence;
  }

  /** The number of slots before a sequence number. */
  private int index(long sequence) {
    if (slots.isEmpty() || sequence > slots.getLast().sequence) {
      return slots.size();
    }
    // Where the slot is if no later one is missing. Each gap moves it towards the end.
    int index = (int) Math.max(0, slots.size() - 1 - (slots.getLast().sequence - sequence));
    while (slots.get(index).sequence < sequence) {
      index++;
    }
    return index;
  }
}
