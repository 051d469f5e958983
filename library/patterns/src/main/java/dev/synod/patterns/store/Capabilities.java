package dev.synod.patterns.store;

/**
 * The guarantees of a store beyond the common contract. A pattern that needs more refuses the store
 * at construction.
 *
 * @param replication what an acknowledged operation survives
 * @param revisions where revisions come from
 * @param durability what an acknowledged operation survives on one machine
 * @param limits the sizes that it accepts
 */
public record Capabilities(
    Replication replication, Revisions revisions, Durability durability, Limits limits) {

  /** How the store is replicated. */
  public enum Replication {
    /** By consensus, or synchronously: no failover loses an acknowledged operation. */
    LINEARIZABLE,
    /** Not replicated: linearizable while its machine exists. */
    SINGLE_NODE,
    /**
     * Asynchronously: a failover may lose acknowledged operations, so that two clients hold one
     * key. Safe for efficiency, and for correctness only with a guarded resource.
     */
    ASYNC_REPLICA
  }

  /** The source of revisions, which determines the failures that they survive. */
  public enum Revisions {
    /** A counter of the whole store. It increases strictly as long as the store keeps its data. */
    STORE_COUNTER,
    /**
     * The maximum of the last revision plus one and the store's clock in microseconds. It also
     * increases after a failover or a restored backup that lost writes, if the clocks agree.
     */
    CLOCK_SEEDED
  }

  /** What an acknowledged operation survives on one machine. */
  public enum Durability {
    /** Nothing: the end of the process may lose it. */
    MEMORY,
    /** The end of the process, SIGKILL included, but not of the operating system. */
    PROCESS_CRASH,
    /** The loss of power: it was forced to the device before the answer. */
    POWER_LOSS
  }
}
