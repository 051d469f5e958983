package dev.synod.checker.format;

import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the transactions of dbcop. Version 0 of a variable is its initial value, unless a
 * transaction writes it.
 */
final class DbcopTransactions {

  private static final Value ZERO = Value.of(0);

  private final String file;
  private final Sink sink;
  private final List<Transaction> transactions = new ArrayList<>();
  private final Set<String> zeros = new HashSet<>();

  DbcopTransactions(String file, Sink sink) {
    this.file = file;
    this.sink = sink;
  }

  /** A read or write of a version of a variable. */
  record Event(boolean write, String variable, Value version, Position at) {}

  private record Transaction(int session, boolean committed, List<Event> events) {}

  void add(int session, boolean committed, List<Event> events, Position at) {
    if (transactions.size() == Limits.OPERATIONS) {
      throw new HistoryFormatException(
          file, at, "more than " + Limits.OPERATIONS + " transactions", "no more than that");
    }
    for (Event event : events) {
      if (event.write && event.version.equals(ZERO)) {
        zeros.add(event.variable);
      }
    }
    if (!events.isEmpty()) {
      transactions.add(new Transaction(session, committed, events));
    }
  }

  /** Passes the transactions on, once all are known. */
  void end() {
    for (Transaction read : transactions) {
      UntimedTransaction transaction = new UntimedTransaction();
      for (Event event : read.events) {
        if (event.write) {
          transaction.write(event.variable, event.version, event.at);
        } else {
          boolean nothing = event.version.equals(ZERO) && !zeros.contains(event.variable);
          transaction.read(event.variable, nothing ? Value.NIL : event.version, event.at);
        }
      }
      transaction.end(read.session, read.committed, sink);
    }
  }
}
