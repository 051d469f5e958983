package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;

/** The events of a transaction in the order that explains a history. */
enum EventModel {
  /** One event per transaction, which runs atomically. */
  SERIAL,
  /** A snapshot and a commit; transactions that write the same key do not overlap. */
  SNAPSHOT,
  /** A snapshot and a commit. */
  PREFIX;

  /** The event in which a transaction reads. */
  int begin(int transaction) {
    return this == SERIAL ? transaction : 2 * transaction;
  }

  /** The event in which a transaction writes. */
  int commit(int transaction) {
    return this == SERIAL ? transaction : 2 * transaction + 1;
  }

  /** The event that must follow the commit of an earlier writer of the same key. */
  int overwriting(int transaction) {
    return this == SNAPSHOT ? begin(transaction) : commit(transaction);
  }

  int transaction(int event) {
    return this == SERIAL ? event : event >> 1;
  }

  boolean isCommit(int event) {
    return this == SERIAL || (event & 1) == 1;
  }

  boolean isBegin(int event) {
    return this == SERIAL || (event & 1) == 0;
  }

  /** The number of events of this many transactions. */
  int events(int transactions) {
    return this == SERIAL ? transactions : 2 * transactions;
  }

  /** The last transaction of a chain that has begun and committed according to a clock. */
  int lastCommitted(int latest) {
    return latest < 0 ? -1 : this == SERIAL ? latest : (latest - 1) >> 1;
  }

  /** The last transaction of a chain that must have begun to overwrite according to a clock. */
  int lastOverwriting(int latest) {
    return this == SNAPSHOT ? latest >> 1 : lastCommitted(latest);
  }

  /**
   * The order of all events that the dependencies require. A transaction that another reads from or
   * follows commits before the other's snapshot; one that it does not see commits after the
   * snapshot. A history satisfies snapshot isolation if this graph has no cycle for some order of
   * the versions of each key (Cerone and Gotsman, JACM 2018, theorem 10). For prefix consistency,
   * writers of one key only have to commit in their order.
   */
  Graph graph(int transactions, DependencyList dependencies, BudgetMeter meter) {
    if (this == SERIAL) {
      return dependencies.toGraph(transactions);
    }
    DependencyList order = new DependencyList(meter);
    for (int transaction = 0; transaction < transactions; transaction++) {
      order.add(begin(transaction), commit(transaction), DependencyKind.SESSION);
    }
    for (int i = 0; i < dependencies.size(); i++) {
      int source = dependencies.source(i);
      int target = dependencies.target(i);
      int kind = dependencies.kind(i);
      if (DependencyKind.in(DependencyKind.ANTI, kind)) {
        order.add(begin(source), commit(target), kind);
      } else {
        boolean overwrites = DependencyKind.in(DependencyKind.OVERWRITE, kind);
        order.add(commit(source), overwrites ? overwriting(target) : begin(target), kind);
      }
    }
    Graph graph = order.toGraph(events(transactions));
    order.release();
    return graph;
  }
}
