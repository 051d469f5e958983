package dev.synod.checker.isolation;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Indexes;
import dev.synod.checker.columns.IntList;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth first for an order of events that explains all reads. An event can happen when its
 * predecessors have happened and no transaction still has to read a version that it overwrites.
 * Harmless events happen at once, without a branch. The set of past events determines the possible
 * next ones, so no set is tried twice (Biswas and Enea, OOPSLA 2019, section 5; polynomial for a
 * fixed number of sessions). Tried sets are stored as 128-bit fingerprints.
 */
final class ScheduleSearch {

  private static final int NOTHING = -1;
  private static final int DONE = -2;

  private final EventModel model;
  private final Graph graph;
  private final UnorderedKeys keys;
  private final BudgetMeter meter;
  private final int[] waiting;
  private final int[] current;
  private final int[] pending;
  private final int[] holders;
  private final IntList ready = new IntList();
  private final int[] readyAt;
  private final IntList trail = new IntList();
  private final IntList overwritten = new IntList();
  private final FingerprintSet failed;
  private final int[] ranks;
  private final int[] byRank;
  private final int[] places;
  private int expected;
  private long low;
  private long high;
  private final int total;

  ScheduleSearch(
      EventModel model, Graph graph, UnorderedKeys keys, Observations found, BudgetMeter meter) {
    this.model = model;
    this.graph = graph;
    this.keys = keys;
    this.meter = meter;
    this.failed = new FingerprintSet(meter);
    waiting = graph.predecessorCounts();
    current = Indexes.filled(found.keys(), NOTHING);
    holders = Indexes.filled(found.keys(), NOTHING);
    pending = new int[keys.places()];
    for (int place = 0; place < pending.length; place++) {
      pending[place] = keys.endReader(place) - keys.firstReader(place);
    }
    readyAt = Indexes.filled(graph.nodes(), NOTHING);
    int events = 0;
    for (int node = 0; node < graph.nodes(); node++) {
      if (found.isVisible(model.transaction(node))) {
        events++;
        if (waiting[node] == 0) {
          addReady(node);
        }
      }
    }
    total = events;
    ranks = CommitRanks.ranks(model, graph, found);
    byRank = byRank(found);
    places = new int[ranks.length];
    for (int i = 0; i < byRank.length; i++) {
      places[byRank[i]] = i;
    }
  }

  private int[] byRank(Observations found) {
    int[] all = Indexes.filled(ranks.length, NOTHING);
    for (int transaction = 0; transaction < ranks.length; transaction++) {
      all[ranks[transaction]] = transaction;
    }
    return Arrays.stream(all).filter(found::isVisible).toArray();
  }

  static long bytes(int nodes, int places) {
    return 24L * nodes + 12L * places;
  }

  /** A branch: the possible next events, and the length of the trail. */
  private static final class Choice {
    private final int depth;
    private final int[] candidates;
    private int next;

    Choice(int depth, int[] candidates) {
      this.depth = depth;
      this.candidates = candidates;
    }
  }

  /**
   * The events in order; null if there is no order or the budget ran out, which the meter shows.
   */
  int @Nullable [] run() {
    ArrayDeque<Choice> choices = new ArrayDeque<>();
    advance();
    while (trail.size() < total) {
      if (meter.exhausted() != null) {
        return null;
      }
      boolean fresh = failed.add(low, high);
      choices.push(new Choice(trail.size(), fresh ? candidates() : new int[0]));
      while (!choices.isEmpty()
          && choices.getFirst().next == choices.getFirst().candidates.length) {
        choices.pop();
        if (!choices.isEmpty()) {
          undo(choices.getFirst().depth);
        }
      }
      if (choices.isEmpty()) {
        return null;
      }
      Choice choice = choices.getFirst();
      happen(choice.candidates[choice.next++]);
      advance();
    }
    return trail.toArray();
  }

  private int[] candidates() {
    IntList possible = new IntList();
    for (int i = 0; i < ready.size(); i++) {
      if (isPossible(ready.get(i))) {
        possible.add(ready.get(i));
      }
    }
    return sorted(possible.toArray());
  }

  /**
   * Sorts events by likelihood. First come events of the transaction that is likely to commit next,
   * then of the readers of versions that it overwrites, then all others in the likely order of
   * commits.
   */
  private int[] sorted(int[] events) {
    int goal = goal();
    long[] keyed = new long[events.length];
    for (int i = 0; i < events.length; i++) {
      int transaction = model.transaction(events[i]);
      long tier = transaction == goal ? 0 : blocks(transaction, goal) ? 1 : 2;
      keyed[i] = tier << 62 | (long) ranks[transaction] << 31 | events[i];
    }
    Arrays.sort(keyed);
    int[] sorted = new int[events.length];
    for (int i = 0; i < sorted.length; i++) {
      sorted[i] = (int) (keyed[i] & Integer.MAX_VALUE);
    }
    return sorted;
  }

  /** The transaction that is likely to commit next. */
  private int goal() {
    while (expected < byRank.length && readyAt[model.commit(byRank[expected])] == DONE) {
      expected++;
    }
    return expected < byRank.length ? byRank[expected] : NOTHING;
  }

  /** Whether a transaction still has to read a version that the other overwrites. */
  private boolean blocks(int transaction, int goal) {
    if (goal == NOTHING) {
      return false;
    }
    for (int i = keys.firstWrite(goal); i < keys.endWrite(goal); i++) {
      int place = current[keys.key(keys.write(i))];
      if (place != NOTHING && reads(transaction, place)) {
        return true;
      }
    }
    return false;
  }

  /** Executes all harmless events. */
  private void advance() {
    boolean progress = true;
    while (progress && meter.exhausted() == null) {
      progress = false;
      for (int i = ready.size() - 1; i >= 0; i--) {
        if (i < ready.size()) {
          int event = ready.get(i);
          meter.step();
          if (isHarmless(event) && isPossible(event)) {
            happen(event);
            progress = true;
          }
        }
      }
    }
  }

  /**
   * Whether a possible event is harmless: it overwrites no version that a later event needs, and
   * does not block other writers. A commit under snapshot isolation is harmless, because no other
   * transaction may write its keys before it.
   */
  private boolean isHarmless(int event) {
    int transaction = model.transaction(event);
    boolean writes = keys.firstWrite(transaction) < keys.endWrite(transaction);
    return switch (model) {
      case SERIAL -> !writes;
      case SNAPSHOT -> !writes || model.isCommit(event);
      case PREFIX -> !writes || model.isBegin(event);
    };
  }

  private boolean isPossible(int event) {
    int transaction = model.transaction(event);
    for (int i = keys.firstWrite(transaction); i < keys.endWrite(transaction); i++) {
      int key = keys.key(keys.write(i));
      if (model == EventModel.SNAPSHOT && model.isBegin(event) && holders[key] != NOTHING) {
        return false;
      }
      if (model.isCommit(event) && current[key] != NOTHING) {
        int left = pending[current[key]];
        if (left > 1
            || (left == 1 && !(model == EventModel.SERIAL && reads(transaction, current[key])))) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean reads(int transaction, int place) {
    for (int i = keys.firstRead(transaction); i < keys.endRead(transaction); i++) {
      if (keys.read(i) == place) {
        return true;
      }
    }
    return false;
  }

  private void happen(int event) {
    removeReady(event);
    readyAt[event] = DONE;
    trail.add(event);
    toggle(event);
    int transaction = model.transaction(event);
    if (model.isBegin(event)) {
      for (int i = keys.firstRead(transaction); i < keys.endRead(transaction); i++) {
        pending[keys.read(i)]--;
      }
    }
    for (int i = keys.firstWrite(transaction); i < keys.endWrite(transaction); i++) {
      int place = keys.write(i);
      int key = keys.key(place);
      if (model.isCommit(event)) {
        overwritten.add(current[key]);
        current[key] = place;
        holders[key] = NOTHING;
      } else if (model == EventModel.SNAPSHOT) {
        holders[key] = transaction;
      }
    }
    for (int edge = graph.first(event); edge < graph.end(event); edge++) {
      int next = graph.target(edge);
      if (--waiting[next] == 0) {
        addReady(next);
      }
    }
  }

  private void undo(int depth) {
    while (trail.size() > depth) {
      int event = trail.removeLast();
      readyAt[event] = NOTHING;
      expected = model.isCommit(event) ? Math.min(expected, place(event)) : expected;
      toggle(event);
      for (int edge = graph.first(event); edge < graph.end(event); edge++) {
        int next = graph.target(edge);
        if (waiting[next]++ == 0) {
          removeReady(next);
        }
      }
      int transaction = model.transaction(event);
      for (int i = keys.endWrite(transaction) - 1; i >= keys.firstWrite(transaction); i--) {
        int key = keys.key(keys.write(i));
        if (model.isCommit(event)) {
          current[key] = overwritten.removeLast();
          holders[key] = model == EventModel.SNAPSHOT ? transaction : NOTHING;
        } else {
          holders[key] = NOTHING;
        }
      }
      if (model.isBegin(event)) {
        for (int i = keys.firstRead(transaction); i < keys.endRead(transaction); i++) {
          pending[keys.read(i)]++;
        }
      }
      addReady(event);
    }
  }

  private int place(int event) {
    return places[model.transaction(event)];
  }

  private void toggle(int event) {
    low ^= mix(event + 0x9E3779B97F4A7C15L);
    high ^= mix(~event * 0xD1B54A32D192ED03L);
  }

  /** The finalizer of SplittableRandom (Steele, Lea and Flood, OOPSLA 2014). */
  private static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }

  private void addReady(int event) {
    readyAt[event] = ready.size();
    ready.add(event);
  }

  private void removeReady(int event) {
    int last = ready.removeLast();
    if (last != event) {
      ready.set(readyAt[event], last);
      readyAt[last] = readyAt[event];
    }
    readyAt[event] = NOTHING;
  }
}
