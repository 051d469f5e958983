package dev.synod.checker.isolation;

import dev.synod.core.guarantee.Isolation;

/** Anomalies that a single read can show, named as in Elle. */
enum Anomaly {
  /** A list was read with the same element twice. */
  DUPLICATE_ELEMENTS("duplicate-elements", Isolation.READ_UNCOMMITTED),
  /** An aborted transaction's write was read. */
  G1A("G1a", Isolation.READ_COMMITTED),
  /** A write was read that the writing transaction itself overwrote. */
  G1B("G1b", Isolation.READ_COMMITTED),
  /**
   * Two lists of one key were read, and neither is a prefix of the other. Or a list lacks elements
   * of a transaction, or has them in another order than they were appended in.
   */
  INCOMPATIBLE_ORDER("incompatible-order", Isolation.READ_COMMITTED),
  /** A committed transaction appended to a list that held an aborted transaction's element. */
  DIRTY_UPDATE("dirty-update", Isolation.READ_COMMITTED),
  /** A transaction read a value that it wrote only later. */
  FUTURE_READ("future-read", Isolation.READ_COMMITTED),
  /** A value was read that no transaction wrote. */
  GARBAGE_READ("garbage-read", Isolation.READ_COMMITTED),
  /** A transaction did not see its own write, or saw two states of a key without writing it. */
  INTERNAL("internal", Isolation.READ_ATOMIC, Isolation.SNAPSHOT_ISOLATION),
  /** Two transactions read the same version of a key and both overwrote it. */
  LOST_UPDATE("lost-update", Isolation.SNAPSHOT_ISOLATION);

  private final String id;
  private final Isolation weakest;
  private final Isolation other;

  Anomaly(String id, Isolation weakest) {
    this(id, weakest, weakest);
  }

  /** An anomaly forbidden by two levels, neither of which implies the other. */
  Anomaly(String id, Isolation weakest, Isolation other) {
    this.id = id;
    this.weakest = weakest;
    this.other = other;
  }

  String id() {
    return id;
  }

  boolean isForbiddenBy(Isolation level) {
    return level.implies(weakest) || level.implies(other);
  }
}
