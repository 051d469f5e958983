package dev.synod.review.source;

/** Limits the YAML and JSON values that a review keeps, so that they fit into the heap. */
final class ValueBudget {

  /** A value takes about half of this. The rest is for texts, stores and Java source. */
  private static final int HEAP_BYTES_PER_VALUE = 160;

  private long remaining;

  ValueBudget(long heapBytes) {
    remaining = heapBytes / HEAP_BYTES_PER_VALUE;
  }

  static ValueBudget ofHeap() {
    return new ValueBudget(Runtime.getRuntime().maxMemory());
  }

  /** Returns whether one file may have so many values. It must leave room for the next files. */
  boolean allows(long values) {
    return values <= remaining * 3 / 4;
  }

  void spend(long values) {
    remaining -= values;
  }
}
