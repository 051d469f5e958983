package dev.synod.protocols.abd;

import dev.synod.core.history.Value;

/** A value with the timestamp of its write. */
record Version(Timestamp timestamp, Value value) {

  /** The version of a key that was never written. */
  static final Version NONE = new Version(Timestamp.NONE, Value.NIL);

  Version newest(Version other) {
    return other.timestamp.compareTo(timestamp) > 0 ? other : this;
  }
}
