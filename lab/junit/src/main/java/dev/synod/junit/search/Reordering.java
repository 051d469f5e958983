package dev.synod.junit.search;

/** Takes the faults from a plan, and draws the order of the threads anew. */
record Reordering(Decider faults, Decider order) implements Decider {

  @Override
  public int select(Decision.Kind kind, long key, long[] options) {
    return (kind == Decision.Kind.FAULT ? faults : order).select(kind, key, options);
  }

  @Override
  public int number(Decision.Kind kind, long key, int bound) {
    return order.number(kind, key, bound);
  }

  @Override
  public boolean occurs(long key, double probability) {
    return faults.occurs(key, probability);
  }
}
