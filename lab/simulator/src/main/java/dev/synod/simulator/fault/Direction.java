package dev.synod.simulator.fault;

/** The messages of a node that a cut drops. */
public enum Direction {
  /** Those to the node. */
  IN,
  /** Those from the node. */
  OUT,
  /** Both. */
  BOTH
}
