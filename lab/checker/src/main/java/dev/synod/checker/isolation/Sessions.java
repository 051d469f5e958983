package dev.synod.checker.isolation;

import dev.synod.checker.columns.Indexes;
import java.util.HashMap;
import java.util.Map;

/**
 * The order of transactions in each session, and the resulting chains: sets of transactions in
 * which each precedes the next. A session is one chain, except for its transactions of unknown
 * outcome that are not its last. These may take effect after their successors, so each is a
 * separate chain.
 */
final class Sessions {

  private final Observations found;
  private final int[] sessions;
  private final int sessionCount;
  private final int[] chains;
  private final int chainCount;

  Sessions(Observations found) {
    this.found = found;
    TransactionHistory history = found.history;
    sessions = new int[history.size()];
    Map<Integer, Integer> known = new HashMap<>();
    for (int transaction = 0; transaction < history.size(); transaction++) {
      sessions[transaction] =
          known.computeIfAbsent(history.sessions[transaction], session -> known.size());
    }
    sessionCount = known.size();
    chains = new int[history.size()];
    int[] last = new int[sessionCount];
    for (int transaction = 0; transaction < history.size(); transaction++) {
      last[sessions[transaction]] =
          found.isVisible(transaction) ? transaction : last[sessions[transaction]];
    }
    int count = sessionCount;
    for (int transaction = 0; transaction < history.size(); transaction++) {
      boolean own =
          found.isVisible(transaction)
              && !history.isCommitted(transaction)
              && last[sessions[transaction]] != transaction;
      chains[transaction] = own ? count++ : sessions[transaction];
    }
    chainCount = count;
  }

  /** The number of chains. */
  int chains() {
    return chainCount;
  }

  /** The chain of each transaction. */
  int[] all() {
    return chains;
  }

  /** The chain of a transaction; within one, the order is that of the transactions' numbers. */
  int chain(int transaction) {
    return chains[transaction];
  }

  /** Adds the order of each session. */
  void addTo(DependencyList edges) {
    int[] last = Indexes.filled(sessionCount, -1);
    for (int transaction = 0; transaction < sessions.length; transaction++) {
      if (found.isVisible(transaction)) {
        int session = sessions[transaction];
        if (last[session] >= 0) {
          edges.add(last[session], transaction, DependencyKind.SESSION);
        }
        if (found.history.isCommitted(transaction)) {
          last[session] = transaction;
        }
      }
    }
  }
}
