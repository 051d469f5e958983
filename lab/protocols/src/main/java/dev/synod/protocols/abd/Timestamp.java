package dev.synod.protocols.abd;

/**
 * Orders the writes of a key. Timestamps are unique: those of one node differ in the counter or the
 * incarnation.
 *
 * @param counter one more than the greatest that the writer found
 * @param node the writer's number
 * @param incarnation the number of the writer's start
 */
record Timestamp(long counter, int node, long incarnation) implements Comparable<Timestamp> {

  /** Before all writes. */
  static final Timestamp NONE = new Timestamp(0, 0, 0);

  @Override
  public int compareTo(Timestamp other) {
    int order = Long.compare(counter, other.counter);
    if (order == 0) {
      order = Integer.compare(node, other.node);
    }
    return order == 0 ? Long.compare(incarnation, other.incarnation) : order;
  }
}
