package dev.synod.protocols.leaderless;

/**
 * The time of a write, by the clock of its coordinator. Timestamps are unique: those of one
 * coordinator differ in the reading or the incarnation.
 *
 * @param clock the reading: nanoseconds, or the number of a hybrid timestamp
 * @param node the coordinator's number
 * @param incarnation the number of the coordinator's start
 */
record Timestamp(long clock, int node, long incarnation) implements Comparable<Timestamp> {

  /** Before all writes. */
  static final Timestamp NONE = new Timestamp(Long.MIN_VALUE, 0, 0);

  @Override
  public int compareTo(Timestamp other) {
    int order = Long.compare(clock, other.clock);
    if (order == 0) {
      order = Integer.compare(node, other.node);
    }
    return order == 0 ? Long.compare(incarnation, other.incarnation) : order;
  }
}
