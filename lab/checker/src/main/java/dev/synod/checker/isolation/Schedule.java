package dev.synod.checker.isolation;

import dev.synod.core.history.Call;
import java.util.Arrays;
import java.util.List;

/**
 * An order of events that shows that a history satisfies a level. Event {@code 2 t} is the begin of
 * transaction {@code t}, with its snapshot if the level has snapshots; event {@code 2 t + 1} is its
 * commit. If the level runs transactions one after the other, or only orders commits, the two
 * events are adjacent. Transactions without effect are left out.
 */
// Arrays for speed; they are neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
record Schedule(int[] events) {

  static Schedule serial(int[] transactions) {
    int[] events = new int[2 * transactions.length];
    for (int i = 0; i < transactions.length; i++) {
      events[2 * i] = 2 * transactions[i];
      events[2 * i + 1] = 2 * transactions[i] + 1;
    }
    return new Schedule(events);
  }

  /** The transactions in the order in which they commit. */
  int[] commits() {
    return Arrays.stream(events)
        .filter(event -> (event & 1) == 1)
        .map(event -> event >> 1)
        .toArray();
  }

  /** The same as calls. */
  List<Call> calls(TransactionHistory history) {
    return Arrays.stream(commits()).mapToObj(history::call).toList();
  }
}
