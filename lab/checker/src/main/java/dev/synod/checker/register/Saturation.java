package dev.synod.checker.register;

import dev.synod.checker.budget.BudgetMeter;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Derives the order of operations that every explanation of the reads must have, until nothing new
 * follows or there is a cycle.
 *
 * <ol>
 *   <li>If a write precedes a read of its key that returned another write, it also precedes that
 *       other write.
 *   <li>A read precedes all writes of its key that follow the write that it returned.
 *   <li>A read of the initial value precedes all writes of its key.
 * </ol>
 *
 * <p>The first rule alone, for the reads of one session, gives the relation "happened before" of
 * Bouajjani et al. (POPL 2017). All rules for all reads give the relation by which Zennou et al.
 * reject histories that are not sequentially consistent ("Gradual Consistency Checking", CAV 2019).
 *
 * <p>Operations whose past has grown are revisited in passes, in a fixed order, until none is left.
 * In histories of real stores, few passes are enough.
 */
public final class Saturation {

  /** The operations to be ordered. */
  private enum Scope {
    /** The reads of one session, with the reads of the others as part of the order. */
    CAUSAL_MEMORY,
    /** The reads of one session, without those of the others. */
    PRAM,
    /** All reads, in one order for all. */
    ALL
  }

  private static final int NONE = RegisterHistory.NONE;

  private final RegisterHistory history;
  private final Scope scope;
  private final BudgetMeter meter;

  /**
   * The initial clocks for each session; null if there is only one run, which changes the clocks
   * directly.
   */
  private final @Nullable SessionClocks base;

  private final SessionClocks clocks;

  /** All operations in an order that is likely to come out, and where each is in it. */
  private final int[] order;

  private final int[] place;

  /** The next operation of the same session to update, or none. */
  private final int[] next;

  private final BitSet dirty = new BitSet();
  private final OrderedPairs edges;

  /** The session whose reads count, unless all do. */
  private int reader = NONE;

  /** The pair that closes a cycle: the second comes before the first, and must come after it. */
  private int from = NONE;

  private int to = NONE;

  private Saturation(
      RegisterHistory history,
      Scope scope,
      @Nullable SessionClocks base,
      SessionClocks clocks,
      int[] order,
      BudgetMeter meter) {
    this.history = history;
    this.scope = scope;
    this.base = base;
    this.clocks = clocks;
    this.order = order;
    this.meter = meter;
    this.place = new int[order.length];
    this.next = new int[order.length];
    for (int at = 0; at < order.length; at++) {
      place[order[at]] = at;
    }
    for (int operation = order.length - 1; operation >= 0; operation--) {
      int after = history.isLast(operation) ? NONE : operation + 1;
      boolean idle = scope == Scope.PRAM && after != NONE && isRead(after);
      next[operation] = idle ? next[after] : after;
    }
    this.edges = new OrderedPairs(history.size(), meter);
  }

  /**
   * The order that each session must see, if it respects the causal order.
   *
   * @return null if the budget lacks the memory
   */
  public static @Nullable Saturation causalMemory(
      RegisterHistory history, CausalOrder causal, BudgetMeter meter) {
    SessionClocks clocks = causal.clocks().another(meter);
    return clocks == null || !meter.take(8L * history.size())
        ? null
        : new Saturation(
            history, Scope.CAUSAL_MEMORY, causal.clocks(), clocks, causal.order(), meter);
  }

  /**
   * The order that each session must see, if it respects the order of each session.
   *
   * @return null if the budget lacks the memory
   */
  public static @Nullable Saturation pram(RegisterHistory history, BudgetMeter meter) {
    SessionClocks sessions = SessionClocks.ofSessions(history, meter);
    SessionClocks clocks = sessions == null ? null : sessions.another(meter);
    return sessions == null || clocks == null || !meter.take(12L * history.size())
        ? null
        : new Saturation(history, Scope.PRAM, sessions, clocks, history.byInvocation(), meter);
  }

  /**
   * The common part of all total orders of the operations, as an extension of the causal order.
   *
   * @return null if the budget lacks the memory
   */
  public static @Nullable Saturation all(
      RegisterHistory history, CausalOrder causal, BudgetMeter meter) {
    return meter.take(8L * history.size())
        ? new Saturation(history, Scope.ALL, null, causal.clocks(), causal.order(), meter)
        : null;
  }

  /**
   * Saturates the order; false if it finds a cycle. Proves nothing if the meter is exhausted.
   *
   * @param session the session whose reads count; ignored if all do
   */
  public boolean run(int session) {
    if (base != null) {
      clocks.set(base, meter);
    }
    reader = scope == Scope.ALL ? NONE : session;
    edges.clear();
    dirty.clear();
    start();
    while (!dirty.isEmpty() && from == NONE) {
      int at = dirty.nextSetBit(0);
      for (; at >= 0 && from == NONE; at = dirty.nextSetBit(at + 1)) {
        dirty.clear(at);
        meter.step();
        if (meter.exhausted() != null) {
          return true;
        }
        revisit(order[at]);
      }
    }
    return from == NONE;
  }

  private void start() {
    if (scope == Scope.ALL) {
      for (int operation = 0;
          operation < history.size() && meter.exhausted() == null;
          operation++) {
        meter.step();
        touch(operation);
        if (isRead(operation) && history.writer(operation) == RegisterHistory.INITIAL) {
          orderBeforeAllWrites(operation);
        }
      }
      return;
    }
    for (int read = history.first(reader); read < history.first(reader + 1); read++) {
      touch(read);
      if (scope == Scope.PRAM && isRead(read) && history.writer(read) >= 0) {
        touch(history.writer(read));
      }
    }
  }

  private void orderBeforeAllWrites(int read) {
    for (int chain : history.chainsOf(history.key(read))) {
      orderBefore(read, history.firstOf(chain), NONE);
    }
  }

  private boolean isRead(int operation) {
    return !history.isWrite(operation);
  }

  private void touch(int operation) {
    dirty.set(place[operation]);
  }

  private void revisit(int operation) {
    if (isRead(operation)) {
      if (scope == Scope.ALL || history.session(operation) == reader) {
        orderWritesSeen(operation);
      }
    } else {
      if (scope == Scope.ALL) {
        orderReadsOverwritten(operation);
      }
      for (int place = 0; place < history.readers(operation) && from == NONE; place++) {
        int read = history.reader(operation, place);
        if (scope != Scope.PRAM || history.session(read) == reader) {
          raise(operation, read);
        }
      }
    }
    int after = history.session(operation) == reader ? operation + 1 : next[operation];
    boolean last = after == NONE || history.isLast(operation);
    if (from == NONE && !last) {
      raise(operation, after);
    }
    for (int edge = edges.firstFrom(operation);
        edge != NONE && from == NONE;
        edge = edges.nextFrom(edge)) {
      raise(operation, edges.to(edge));
    }
  }

  /** The first rule. */
  private void orderWritesSeen(int read) {
    int writer = history.writer(read);
    int[] chains = history.chainsOf(history.key(read));
    for (int at = 0; at < chains.length && from == NONE; at++) {
      int seen = clocks.lastBefore(chains[at], read);
      if (seen == NONE || seen == writer) {
        continue;
      }
      if (writer >= 0) {
        orderBefore(seen, writer, read);
      } else {
        from = read;
        to = seen;
      }
    }
  }

  /** The second rule. */
  private void orderReadsOverwritten(int write) {
    int[] chains = history.chainsOf(history.key(write));
    for (int at = 0; at < chains.length && from == NONE; at++) {
      int chain = chains[at];
      int older =
          chain == history.chainOf(write)
              ? history.previousOf(write)
              : clocks.lastBefore(chain, write);
      if (older == NONE) {
        continue;
      }
      int readers = history.readers(older);
      for (int place = 0; place < readers && from == NONE; place++) {
        int read = history.reader(older, place);
        boolean lastOfSession =
            place + 1 == readers
                || history.session(history.reader(older, place + 1)) != history.session(read);
        if (lastOfSession) {
          orderBefore(read, write, older);
        }
      }
    }
  }

  private void orderBefore(int one, int other, int because) {
    if (one != other && clocks.precedes(one, other)) {
      return;
    }
    if (edges.add(one, other, because)) {
      raise(one, other);
    }
  }

  /** Lets an operation come before another. */
  private void raise(int earlier, int later) {
    if (scope == Scope.CAUSAL_MEMORY && !isInPastOfReader(later)) {
      return;
    }
    if (clocks.precedes(later, earlier)) {
      from = earlier;
      to = later;
    } else if (clocks.join(earlier, later)) {
      touch(later);
    }
  }

  private boolean isInPastOfReader(int operation) {
    return clocks.precedes(operation, history.first(reader + 1) - 1);
  }

  /** After a cycle: the operations that show it, with all that they rest on. */
  public int[] cycle() {
    OrderProof proof = new OrderProof(history, edges, scope == Scope.PRAM ? reader : NONE, meter);
    proof.path(to, from, edges.size());
    proof.addStep(from, to);
    return proof.operations();
  }

  /** The last read among these that counts, or the last operation. */
  public int impossible(int[] cycle) {
    int last = cycle[cycle.length - 1];
    int lastRead = NONE;
    for (int operation : cycle) {
      boolean counts = scope == Scope.ALL || history.session(operation) == reader;
      lastRead = isRead(operation) && counts ? operation : lastRead;
    }
    return lastRead == NONE ? last : lastRead;
  }
}
