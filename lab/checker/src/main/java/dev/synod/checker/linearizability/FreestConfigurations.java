package dev.synod.checker.linearizability;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;
import java.util.Arrays;
import java.util.TreeSet;

/**
 * Visited configurations of a type whose state is replaced by calls such as writes. A configuration
 * need not be visited if another one was that differs only in calls that are free there: an order
 * that explains the remaining calls from this one also explains them from that one.
 */
final class FreestConfigurations implements Configurations {

  private static final int FIRST_CAPACITY = 64;
  private static final int NONE = -1;

  private final int words;
  private final int width;
  private final BudgetMeter meter;

  /** The first entry of each chain. */
  private int[] chains = new int[FIRST_CAPACITY];

  private int[] nextEntry = new int[FIRST_CAPACITY];

  /** For each entry its return and state, the calls that took effect, and those that are free. */
  private long[] entries;

  private int size;
  private long bytes;

  /**
   * An empty set.
   *
   * @param words how many words a set of open calls takes
   */
  FreestConfigurations(int words, BudgetMeter meter) {
    this.words = words;
    this.width = 1 + 2 * words;
    this.meter = meter;
    this.entries = new long[FIRST_CAPACITY * width];
    Arrays.fill(chains, NONE);
    this.bytes = meter.take(bytes(FIRST_CAPACITY)) ? bytes(FIRST_CAPACITY) : 0;
  }

  private long bytes(int capacity) {
    return (8L * width + 8) * capacity;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public boolean add(int next, int state, long[] calls, int offset) {
    long head = ((long) next << 32) | state;
    int chain = chain(head);
    int less = NONE;
    for (int entry = chains[chain]; entry != NONE; entry = nextEntry[entry]) {
      if (entries[entry * width] == head) {
        if (isAsFree(entries, entry * width + 1, calls, offset)) {
          return false;
        }
        if (less == NONE && isAsFree(calls, offset, entries, entry * width + 1)) {
          less = entry;
        }
      }
    }
    if (less == NONE) {
      if (size == nextEntry.length && !grow()) {
        return true;
      }
      less = size++;
      entries[less * width] = head;
      chain = chain(head);
      nextEntry[less] = chains[chain];
      chains[chain] = less;
    }
    System.arraycopy(calls, offset, entries, less * width + 1, 2 * words);
    return true;
  }

  /** Whether two configurations differ only in calls that are free in the first. */
  private boolean isAsFree(long[] first, int from, long[] second, int offset) {
    for (int word = 0; word < words; word++) {
      long free = first[from + words + word];
      long different =
          (first[from + word] ^ second[offset + word]) | (free ^ second[offset + words + word]);
      if ((different & ~free) != 0) {
        return false;
      }
    }
    return true;
  }

  private int chain(long head) {
    return (int) ((head * 0x9E3779B97F4A7C15L) >>> 33) & (chains.length - 1);
  }

  /** Doubles the capacity; false if that exhausts the meter. */
  private boolean grow() {
    int capacity = 2 * nextEntry.length;
    if ((long) capacity * width > Integer.MAX_VALUE - 8 || !meter.take(bytes(capacity) - bytes)) {
      return meter.take(Long.MAX_VALUE);
    }
    bytes = bytes(capacity);
    entries = Arrays.copyOf(entries, capacity * width);
    nextEntry = new int[capacity];
    chains = Indexes.filled(capacity, NONE);
    for (int entry = 0; entry < size; entry++) {
      int chain = chain(entries[entry * width]);
      nextEntry[entry] = chains[chain];
      chains[chain] = entry;
    }
    return true;
  }

  @Override
  public int[] statesAt(int next) {
    TreeSet<Integer> states = new TreeSet<>();
    for (int entry = 0; entry < size; entry++) {
      if (entries[entry * width] >>> 32 == next) {
        states.add((int) entries[entry * width]);
      }
    }
    return states.stream().mapToInt(Integer::intValue).toArray();
  }
}
