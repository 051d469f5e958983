package dev.synod.checker.isolation;

/**
 * The dependencies between transactions that follow from reads, of the kinds of Adya (1999, section
 * 2.4). For lists, only the order of unread appends is missing. For registers, these are the
 * write-read dependencies, and the read-write dependencies of reads of the initial state.
 */
final class ReadDependencies {

  private final Observations found;
  private final TransactionHistory history;
  private final AppendOrders chains;

  ReadDependencies(Observations found) {
    this.found = found;
    this.history = found.history;
    this.chains = found.chains;
  }

  void addTo(DependencyList edges) {
    for (int key = 0; key < found.keys(); key++) {
      if (found.isList(key)) {
        addChain(key, edges);
      }
    }
    for (int operation = 0; operation < found.owners.length; operation++) {
      if (found.readFrom[operation] != Observations.NOTHING) {
        addRead(operation, edges);
      }
    }
  }

  private void addChain(int key, DependencyList edges) {
    int length = chains.length(key);
    for (int i = 1; i < length; i++) {
      edges.add(chains.entry(key, i - 1), chains.entry(key, i), DependencyKind.WW);
    }
    if (length > 0) {
      int last = chains.entry(key, length - 1);
      for (int i = 0; i < found.writerCount(key); i++) {
        if (found.isInTail(found.finalWrite(key, i)) && found.writer(key, i) != last) {
          edges.add(last, found.writer(key, i), DependencyKind.WW);
        }
      }
    }
  }

  private void addRead(int operation, DependencyList edges) {
    int reader = found.owners[operation];
    int from = found.readFrom[operation];
    if (from >= 0) {
      edges.add(from, reader, DependencyKind.WR);
    }
    int key = history.keys[operation];
    if (history.kinds[operation] == TransactionHistory.READ_LIST) {
      int next = found.versions[operation];
      if (next < chains.length(key)) {
        if (chains.entry(key, next) != reader) {
          edges.add(reader, chains.entry(key, next), DependencyKind.RW);
        }
      } else {
        addOverwriters(reader, key, edges);
      }
    } else if (from == Observations.INITIAL) {
      addOverwriters(reader, key, edges);
    }
  }

  /** All writers of a register, or the appenders of elements that were not read. */
  private void addOverwriters(int reader, int key, DependencyList edges) {
    for (int i = 0; i < found.writerCount(key); i++) {
      int writer = found.writer(key, i);
      if (writer != reader && found.isInTail(found.finalWrite(key, i))) {
        edges.add(reader, writer, DependencyKind.RW);
      }
    }
  }
}
