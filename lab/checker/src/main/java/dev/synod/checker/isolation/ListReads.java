package dev.synod.checker.isolation;

import java.util.Arrays;

/** Finds which transaction each read of a list read from, and anomalies in the lists. */
final class ListReads {

  private final Observations found;
  private final TransactionHistory history;
  private final AppendOrders chains;
  private final int[] lastRead;
  private final int[] lastWrite;

  ListReads(Observations found, int[] lastRead, int[] lastWrite) {
    this.found = found;
    this.history = found.history;
    this.chains = found.chains;
    this.lastRead = lastRead;
    this.lastWrite = lastWrite;
  }

  /** Checks whether the element of an append was read before. */
  void append(int transaction, int operation, int key) {
    if (lastRead[key] < 0) {
      return;
    }
    for (int i = lastRead[key]; i >= history.firstOperations[transaction]; i--) {
      if (history.keys[i] == key && !history.isWrite(i) && contains(i, operation)) {
        found.anomalies.add(Anomaly.FUTURE_READ, transaction, i, transaction);
      }
    }
  }

  private boolean contains(int read, int append) {
    if (ListEncoding.isPrefix(history.values[read])) {
      int position = chains.position(append);
      return position >= 0 && position < ListEncoding.length(history.values[read]);
    }
    for (long element : history.listOfOthers(read)) {
      if (element == history.values[append]) {
        return true;
      }
    }
    return false;
  }

  void read(int transaction, int operation, int key) {
    long code = history.values[operation];
    int own = checkOwn(transaction, operation, key);
    int last = lastElement(operation, key);
    if ((own > 0 && ListEncoding.own(code) == 0) || !agreesWithLastRead(operation, key)) {
      found.anomalies.add(Anomaly.INTERNAL, transaction, operation, transaction);
      if (last >= 0 && last < operation && found.owners[last] == transaction) {
        found.anomalies.add(Anomaly.G1B, transaction, operation, transaction);
      }
    }
    int elements = ListEncoding.length(code);
    boolean empty = elements == 0;
    if (ListEncoding.isPrefix(code)) {
      inspect(transaction, operation, key, elements);
    } else {
      long[] otherList = history.listOfOthers(operation);
      found.anomalies.add(Anomaly.INCOMPATIBLE_ORDER, transaction, operation, transaction);
      inspect(transaction, operation, otherList);
      empty = otherList.length == 0;
      elements = commonPrefix(last);
    }
    found.versions[operation] = chains.entriesWithin(key, elements);
    found.readFrom[operation] = empty ? Observations.INITIAL : source(transaction, operation, last);
  }

  /**
   * The number of elements that the transaction has appended to the key. Duplicates are anomalies.
   */
  private int checkOwn(int transaction, int operation, int key) {
    int count = 0;
    if (lastWrite[key] >= 0) {
      for (int i = history.firstOperations[transaction]; i < operation; i++) {
        if (history.keys[i] == key && history.isWrite(i)) {
          count++;
          if (ListEncoding.own(history.values[operation]) > 0 && contains(operation, i)) {
            found.anomalies.add(Anomaly.DUPLICATE_ELEMENTS, transaction, operation, transaction);
          }
        }
      }
    }
    return count;
  }

  private boolean agreesWithLastRead(int operation, int key) {
    int read = lastRead[key];
    if (read < 0) {
      return true;
    }
    long before = history.values[read];
    long now = history.values[operation];
    return (ListEncoding.isPrefix(before) && ListEncoding.isPrefix(now))
        ? ListEncoding.length(before) == ListEncoding.length(now)
        : Arrays.equals(history.listOfOthers(read), history.listOfOthers(operation));
  }

  /**
   * A list that is not a prefix counts as the version of its last element, if the longest list has
   * that element.
   */
  private int commonPrefix(int last) {
    return last < 0 ? 0 : chains.position(last) + 1;
  }

  /**
   * The append of the last element in a read list that is from another transaction; -1 if there is
   * none.
   */
  int lastElement(int operation, int key) {
    long code = history.values[operation];
    LongList longest = history.longestLists[key];
    if (ListEncoding.isPrefix(code)) {
      int length = ListEncoding.length(code);
      return (length == 0 || longest == null)
          ? -1
          : history.writes.writer(key, longest.get(length - 1));
    }
    long[] list = history.listOfOthers(operation);
    return list.length == 0 ? -1 : history.writes.writer(key, list[list.length - 1]);
  }

  private int source(int transaction, int operation, int writer) {
    if (writer < 0 || history.isAborted(found.owners[writer])) {
      return Observations.GARBAGE;
    }
    int from = found.owners[writer];
    if (from == transaction) {
      return Observations.OWN;
    }
    if (!found.finalWrites.get(writer)) {
      found.anomalies.add(Anomaly.G1B, transaction, operation, from);
    }
    return from;
  }

  private void inspect(int transaction, int operation, int key, int elements) {
    chains
        .flaws(key)
        .forEach((anomaly, element) -> {
          if (element < elements) {
            boolean ofWriter = anomaly == Anomaly.G1A || anomaly == Anomaly.DIRTY_UPDATE;
            int other = ofWriter ? owner(key, element, transaction) : transaction;
            found.anomalies.add(anomaly, transaction, operation, other);
          }
        });
  }

  private int owner(int key, int element, int otherwise) {
    LongList longest = history.longestLists[key];
    int writer = longest == null ? -1 : history.writes.writer(key, longest.get(element));
    return writer < 0 ? otherwise : found.owners[writer];
  }

  private void inspect(int transaction, int operation, long[] list) {
    int key = history.keys[operation];
    ReadAnomalies anomalies = found.anomalies;
    boolean aborted = false;
    for (long element : list) {
      int writer = history.writes.writer(key, element);
      if (writer < 0) {
        anomalies.add(Anomaly.GARBAGE_READ, transaction, operation, transaction);
      } else if (history.isAborted(found.owners[writer])) {
        aborted = true;
        anomalies.add(Anomaly.G1A, transaction, operation, found.owners[writer]);
      } else if (aborted) {
        anomalies.add(Anomaly.DIRTY_UPDATE, transaction, operation, found.owners[writer]);
      }
    }
    long[] sorted = list.clone();
    Arrays.sort(sorted);
    for (int i = 1; i < sorted.length; i++) {
      if (sorted[i] == sorted[i - 1]) {
        anomalies.add(Anomaly.DUPLICATE_ELEMENTS, transaction, operation, transaction);
      }
    }
  }
}
