package dev.synod.protocols.pbft;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a member, in the order of their sequence numbers. Nearly every step looks one up.
 * That takes constant time unless the numbers have gaps.
 */
final class SlotLog {

  private static final int RECENT = 64;

  private final List<Slot> slots = new ArrayList<>();

  /** The latest slots, at the last bits of their numbers. */
  private final @Nullable Slot[] recent = new Slot[RECENT];

  /** The number of the last slot, if there is one. */
  private long last;

  /** The slot of a sequence number; null if there is none. */
  @Nullable Slot get(long sequence) {
    Slot slot = recent[(int) sequence & RECENT - 1];
    if (slot != null && slot.sequence == sequence) {
      return slot;
    }
    int index = index(sequence);
    return has(index, sequence) ? slots.get(index) : null;
  }

  /** The slot of a sequence number, which is added if there is none. */
  Slot getOrAdd(long sequence) {
    Slot slot = get(sequence);
    if (slot == null) {
      slot = new Slot(sequence);
      slots.add(index(sequence), slot);
      recent[(int) sequence & RECENT - 1] = slot;
      last = slots.getLast().sequence;
    }
    return slot;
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
    List<Slot> discarded = slots.subList(0, index(sequence + 1));
    discarded.forEach(slot -> recent[(int) slot.sequence & RECENT - 1] = null);
    discarded.clear();
  }

  private boolean has(int index, long sequence) {
    return index < slots.size() && slots.get(index).sequence == sequence;
  }

  /** The number of slots before a sequence number. */
  private int index(long sequence) {
    if (sequence > last || slots.isEmpty()) {
      return slots.size();
    }
    // Where the slot is if no later one is missing. Each gap moves it towards the end.
    int index = (int) Math.max(0, slots.size() - 1 - (last - sequence));
    while (slots.get(index).sequence < sequence) {
      index++;
    }
    return index;
  }
}
