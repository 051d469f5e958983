package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;

/**
 * Vector clocks of the nodes of an acyclic graph. For each node and each chain, a clock has the
 * last node of the chain from which a path leads to the node. The nodes of a chain follow each
 * other in the graph, so this determines all predecessors.
 */
final class ChainClocks {

  private static final int NONE = -1;

  private final int chainCount;
  private final int[] latest;

  private ChainClocks(int nodes, int chainCount) {
    this.chainCount = chainCount;
    this.latest = Indexes.filled(nodes * chainCount, NONE);
  }

  /** The size of the clocks; more than an array can hold if there are too many chains. */
  static long bytes(long nodes, long chainCount) {
    long numbers = nodes * chainCount;
    return numbers > Integer.MAX_VALUE - 8 ? Long.MAX_VALUE : 4 * numbers;
  }

  /**
   * The clocks of a graph.
   *
   * @param order the nodes, in an order that agrees with the edges
   * @param chains the chain of each node, -1 for none; the nodes of a chain follow each other in
   *     the order of their numbers
   */
  static ChainClocks of(
      Graph graph, int mask, int[] order, int[] chains, int chainCount, BudgetMeter meter) {
    ChainClocks clocks = new ChainClocks(graph.nodes(), chainCount);
    for (int node : order) {
      meter.step();
      for (int edge = graph.first(node); edge < graph.end(node); edge++) {
        if (DependencyKind.in(mask, graph.kind(edge))) {
          clocks.join(graph.target(edge), node, chains[node]);
        }
      }
    }
    return clocks;
  }

  private void join(int target, int source, int chain) {
    int to = target * chainCount;
    int from = source * chainCount;
    for (int i = 0; i < chainCount; i++) {
      latest[to + i] = Math.max(latest[to + i], latest[from + i]);
    }
    if (chain >= 0) {
      latest[to + chain] = Math.max(latest[to + chain], source);
    }
  }

  /** The last node of a chain from which a path leads to the node; -1 if there is none. */
  int latest(int node, int chain) {
    return latest[node * chainCount + chain];
  }
}
