package dev.synod.checker.isolation;

import dev.synod.checker.columns.Indexes;
import dev.synod.checker.columns.IntList;
import java.util.stream.IntStream;

/**
 * The order of transactions in real time: a transaction precedes those that were invoked after it
 * completed. It adds only the transitive reduction, with as many dependencies per transaction as
 * there were concurrent ones.
 */
final class RealTime {

  private final Observations found;
  private final long[] invoked;
  private final long[] completed;

  RealTime(Observations found) {
    this.found = found;
    this.invoked = found.history.invoked;
    this.completed = found.history.completed;
  }

  boolean precedes(int earlier, int later) {
    return completed[earlier] < invoked[later] && invoked[earlier] != TransactionHistory.UNTIMED;
  }

  /** Whether the instants of any transaction are known. */
  boolean isKnown() {
    return IntStream.range(0, invoked.length)
        .anyMatch(i -> found.isVisible(i) && invoked[i] != TransactionHistory.UNTIMED);
  }

  void addTo(DependencyList edges) {
    IntList timed = new IntList();
    IntList ended = new IntList();
    for (int transaction = 0; transaction < invoked.length; transaction++) {
      if (found.isVisible(transaction) && invoked[transaction] != TransactionHistory.UNTIMED) {
        timed.add(transaction);
        if (completed[transaction] != Long.MAX_VALUE) {
          ended.add(transaction);
        }
      }
    }
    int[] byInvocation = Indexes.sortedBy(timed.toArray(), each -> invoked[each]);
    int[] byCompletion = Indexes.sortedBy(ended.toArray(), each -> completed[each]);
    IntList frontier = new IntList();
    int next = 0;
    for (int transaction : byInvocation) {
      while (next < byCompletion.length && completed[byCompletion[next]] < invoked[transaction]) {
        advance(frontier, byCompletion[next++]);
      }
      for (int i = 0; i < frontier.size(); i++) {
        edges.add(frontier.get(i), transaction, DependencyKind.REAL_TIME);
      }
    }
  }

  /** Replaces the predecessors of the completed transaction by this one. */
  private void advance(IntList frontier, int transaction) {
    int kept = 0;
    for (int i = 0; i < frontier.size(); i++) {
      if (!precedes(frontier.get(i), transaction)) {
        frontier.set(kept++, frontier.get(i));
      }
    }
    while (frontier.size() > kept) {
      frontier.removeLast();
    }
    frontier.add(transaction);
  }
}
