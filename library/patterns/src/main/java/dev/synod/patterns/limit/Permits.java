package dev.synod.patterns.limit;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts free permits in several stripes, so that threads on different cores seldom write to the
 * same cache line. A thread takes permits from its own stripe, or from others if that is empty, and
 * returns them to its own. Lock-free, without allocation.
 *
 * <p>Free permits plus permits in use equal the limit plus the debt. The debt is the number of
 * permits in use beyond a limit that was lowered.
 */
final class Permits {

  /**
   * The distance between two stripes in longs: two cache lines, since processors fetch pairs of
   * them.
   */
  private static final int SPACING = 16;

  private static final int MOST_STRIPES = 64;

  private final AtomicLongArray stripes;
  private final int mask;
  private final AtomicInteger debt = new AtomicInteger();
  private volatile int limit;

  Permits(int limit) {
    this(limit, 4 * Runtime.getRuntime().availableProcessors());
  }

  Permits(int limit, int wanted) {
    int count = Math.min(MOST_STRIPES, Integer.highestOneBit(2 * wanted - 1));
    mask = count - 1;
    stripes = new AtomicLongArray((count + 1) * SPACING);
    resize(limit);
  }

  /** Takes a permit if one is free. It may miss one that is returned concurrently. */
  boolean take() {
    int home = home();
    if (takeFrom(home)) {
      return true;
    }
    for (int next = 1; next <= mask; next++) {
      if (takeFrom(home + next & mask)) {
        return true;
      }
    }
    return false;
  }

  private boolean takeFrom(int stripe) {
    int slot = slot(stripe);
    long free = stripes.get(slot);
    while (free > 0) {
      if (stripes.compareAndSet(slot, free, free - 1)) {
        return true;
      }
      free = stripes.get(slot);
    }
    return false;
  }

  /** Returns a permit, or reduces the debt by it. */
  void giveBack() {
    if (debt.get() == 0 || !payDebt()) {
      stripes.getAndIncrement(slot(home()));
    }
  }

  private boolean payDebt() {
    int owed = debt.get();
    while (owed > 0) {
      if (debt.compareAndSet(owed, owed - 1)) {
        return true;
      }
      owed = debt.get();
    }
    return false;
  }

  /** Changes the limit. Not thread-safe. */
  void resize(int next) {
    int change = next - limit;
    limit = next;
    for (; change > 0; change--) {
      if (!payDebt()) {
        stripes.getAndIncrement(slot(change & mask));
      }
    }
    for (; change < 0; change++) {
      if (!take()) {
        debt.getAndIncrement();
      }
    }
  }

  int limit() {
    return limit;
  }

  /** The number of permits in use; approximate under concurrency. */
  int inUse() {
    long free = 0;
    for (int stripe = 0; stripe <= mask; stripe++) {
      free += stripes.get(slot(stripe));
    }
    return (int) Math.max(0, limit + debt.get() - free);
  }

  /**
   * Returns true once in {@code among} calls of a stripe. Concurrent threads may lose a count,
   * which is harmless.
   *
   * @param among a power of two
   */
  boolean isTurn(int among) {
    if (among == 1) {
      return true;
    }
    int slot = slot(home()) + 1;
    long count = stripes.getPlain(slot) + 1;
    stripes.setPlain(slot, count);
    return (count & among - 1) == 0;
  }

  private int home() {
    return (int) Thread.currentThread().threadId() & mask;
  }

  /**
   * The first stripe is on another cache line than the length of the array, which all threads read.
   */
  private static int slot(int stripe) {
    return (stripe + 1) * SPACING;
  }
}
