package dev.synod.checker.isolation;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The likely order of commits, which the search tries first. It follows the completions in real
 * time if they are known; otherwise it assumes that all sessions advance at the same pace. It never
 * contradicts a known order.
 */
final class CommitRanks {

  /** Snapshots come as early as possible, since commits wait for them. */
  private static final double FIRST = Double.NEGATIVE_INFINITY;

  private CommitRanks() {}

  /** The rank of each transaction's commit. */
  static int[] ranks(EventModel model, Graph graph, Observations found) {
    double[] guesses = guesses(found);
    int[] waiting = graph.predecessorCounts();
    PriorityQueue<Integer> ready =
        new PriorityQueue<>(
            Comparator.comparingDouble((Integer node) ->
                    model.isCommit(node) ? guesses[model.transaction(node)] : FIRST)
                .thenComparingInt(node -> node));
    for (int node = 0; node < graph.nodes(); node++) {
      if (waiting[node] == 0) {
        ready.add(node);
      }
    }
    int[] ranks = new int[found.transactions()];
    int rank = 0;
    for (Integer node = ready.poll(); node != null; node = ready.poll()) {
      if (model.isCommit(node)) {
        ranks[model.transaction(node)] = rank++;
      }
      for (int edge = graph.first(node); edge < graph.end(node); edge++) {
        if (--waiting[graph.target(edge)] == 0) {
          ready.add(graph.target(edge));
        }
      }
    }
    return ranks;
  }

  private static double[] guesses(Observations found) {
    TransactionHistory history = found.history;
    Sessions sessions = new Sessions(found);
    int[] sizes = new int[sessions.chains()];
    for (int transaction = 0; transaction < history.size(); transaction++) {
      sizes[sessions.chain(transaction)]++;
    }
    double[] guesses = new double[history.size()];
    int[] before = new int[sizes.length];
    boolean timed = new RealTime(found).isKnown();
    for (int transaction = 0; transaction < history.size(); transaction++) {
      int chain = sessions.chain(transaction);
      long completed = history.completed[transaction];
      guesses[transaction] =
          !timed
              ? (double) ++before[chain] / sizes[chain]
              : completed != Long.MAX_VALUE ? completed : history.invoked[transaction];
    }
    return guesses;
  }
}
