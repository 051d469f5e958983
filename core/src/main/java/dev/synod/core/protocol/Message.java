package dev.synod.core.protocol;

/**
 * A message between nodes. A protocol's messages are a sealed interface of records that extends
 * this one.
 */
public interface Message {

  /** The approximate size on the wire in bytes, for drivers that model bandwidth or count cost. */
  default int bytes() {
    return 64;
  }

  /**
   * The number of operations to write that it carries, for drivers that model the time this takes.
   */
  default int writes() {
    return 0;
  }
}
