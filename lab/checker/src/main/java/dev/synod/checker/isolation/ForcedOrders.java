package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;

/**
 * Finds orders of versions that have no alternative, until there are no more. If two transactions
 * write a key and one order of them would close a cycle, the other order is forced. This is the
 * pruning of PolySI (VLDB 2023), with clocks instead of a transitive closure.
 */
final class ForcedOrders {

  private final EventModel model;
  private final ChainWriters writers;
  private final UnorderedKeys keys;
  private final int[] chains;
  private final DependencyList edges;
  private final BudgetMeter meter;
  private final int[] forcedStarts;
  private final int[] forced;

  /**
   * @param edges the known dependencies of transactions; the found ones are added
   */
  ForcedOrders(EventModel model, UnorderedKeys keys, DependencyList edges, BudgetMeter meter) {
    this.model = model;
    this.writers = keys.writers;
    this.keys = keys;
    this.chains = keys.chains;
    this.edges = edges;
    this.meter = meter;
    this.forcedStarts = new int[keys.places() + 1];
    for (int place = 0; place < keys.places(); ) {
      int key = keys.key(place);
      int blocks = keys.isOpen(key) ? blocks(key) : 0;
      for (int end = writers.end(key); place < end; place++) {
        forcedStarts[place + 1] = forcedStarts[place] + blocks;
      }
    }
    boolean fits = meter.take(4L * forcedStarts[keys.places()]);
    this.forced = Indexes.filled(fits ? forcedStarts[keys.places()] : 0, -1);
  }

  /** Returns the memory to the budget. */
  void release() {
    meter.giveBack(4L * forced.length);
  }

  private int blocks(int key) {
    int blocks = 0;
    for (int place = writers.first(key); place < writers.end(key); blocks++) {
      place = writers.chainEnd(place);
    }
    return blocks;
  }

  /**
   * One round.
   *
   * @param clocks the events that precede each event by the current edges
   * @return whether something was added
   */
  boolean round(ChainClocks clocks) {
    int before = edges.size();
    for (int place = 0; place < keys.places() && meter.exhausted() == null; place++) {
      int key = keys.key(place);
      if (keys.isOpen(key)) {
        constrainWrite(clocks, key, place);
        for (int i = keys.firstReader(place); i < keys.endReader(place); i++) {
          constrainRead(clocks, key, place, keys.reader(i));
        }
      }
    }
    return edges.size() > before;
  }

  /** Writers of the key that must come before this one. */
  private void constrainWrite(ChainClocks clocks, int key, int place) {
    meter.step();
    int writer = writers.writer(place);
    int commit = model.commit(writer);
    int memory = forcedStarts[place];
    for (int block = writers.first(key); block < writers.end(key); memory++) {
      int end = writers.chainEnd(block);
      int chain = writers.chain(block);
      int limit = model.lastOverwriting(clocks.latest(commit, chain));
      limit = chain == chains[writer] ? Math.min(limit, writer - 1) : limit;
      int earlier = limit < 0 ? -1 : writers.lastWithin(block, end, limit);
      if (earlier >= 0 && forced[memory] < earlier) {
        forced[memory] = earlier;
        order(clocks, earlier, place);
      }
      block = end;
    }
  }

  private void order(ChainClocks clocks, int earlier, int later) {
    int first = writers.writer(earlier);
    int second = writers.writer(later);
    int after = model.overwriting(second);
    if (clocks.latest(after, chains[first]) < model.commit(first)) {
      edges.add(first, second, DependencyKind.FORCED);
    }
    for (int i = keys.firstReader(earlier); i < keys.endReader(earlier); i++) {
      int reader = keys.reader(i);
      if (reader != second
          && clocks.latest(model.commit(second), chains[reader]) < model.begin(reader)) {
        edges.add(reader, second, DependencyKind.FORCED_RW);
      }
    }
  }

  /** Writers of the key that precede a reader of this write must come before this write. */
  private void constrainRead(ChainClocks clocks, int key, int place, int reader) {
    meter.step();
    int writer = writers.writer(place);
    int begin = model.begin(reader);
    for (int block = writers.first(key); block < writers.end(key); ) {
      int end = writers.chainEnd(block);
      int chain = writers.chain(block);
      int limit = model.lastCommitted(clocks.latest(begin, chain));
      int other = limit < 0 ? -1 : writers.lastWithin(block, end, limit);
      if (other >= 0 && other != place) {
        int earlier = writers.writer(other);
        if (earlier != reader
            && clocks.latest(model.overwriting(writer), chain) < model.commit(earlier)) {
          edges.add(earlier, writer, DependencyKind.FORCED);
        }
      }
      block = end;
    }
  }
}
