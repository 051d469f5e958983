package dev.synod.checker.format;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.List;

/** A transaction of reads and writes while it is read from a format without clocks. */
final class UntimedTransaction {

  private final List<Operation> operations = new ArrayList<>();
  private final List<Value> results = new ArrayList<>();
  private final List<Position> positions = new ArrayList<>();

  int size() {
    return operations.size();
  }

  void write(String key, Value value, Position at) {
    operations.add(new Operation.Write(key, value));
    results.add(Value.TRUE);
    positions.add(at);
  }

  void read(String key, Value found, Position at) {
    operations.add(new Operation.Read(key));
    results.add(found);
    positions.add(at);
  }

  /** Adds the transaction to the history of its session. */
  void end(int session, boolean committed, Sink sink) {
    sink.transaction(
        session,
        new Operation.Transaction(operations),
        committed ? new Outcome.Ok(new Value.Sequence(results)) : new Outcome.Failed("aborted"),
        positions);
  }
}
