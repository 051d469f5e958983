package dev.synod.checker.format;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;

/** A read or a write of a transaction, in a format without clocks. */
record Access(boolean write, String key, Value value, Position at) {

  Operation operation() {
    return write ? new Operation.Write(key, value) : new Operation.Read(key);
  }

  Value result() {
    return write ? Value.TRUE : value;
  }
}
