package dev.synod.checker.visibility;

import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.SetOfValues;
import dev.synod.checker.specification.Specification;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The guarantees on sets and counters by their definitions: every view, every chain of views. Calls
 * are numbers, sets of calls are bits. Shares no code with the checkers. For a dozen calls.
 */
final class NaiveViews {

  private final Specification<?> type;
  private final List<Call> calls;

  /** All updates. */
  private final int updates;

  /** What comes before each call in its session. */
  private final int[] session;

  /** The additions that the answer of each call shows. */
  private final int[] shown;

  private final int[] causal;

  private final List<Fate> fates;

  NaiveViews(History history, Specification<?> type) {
    this.type = type;
    this.calls =
        history.calls().stream()
            .filter(call -> !(call.outcome() instanceof Outcome.Failed))
            .toList();
    this.session = new int[calls.size()];
    this.shown = new int[calls.size()];
    int found = 0;
    for (int call = 0; call < calls.size(); call++) {
      found |= isUpdate(call) ? 1 << call : 0;
      for (int other = 0; other < call; other++) {
        session[call] |= calls.get(other).process() == calls.get(call).process() ? 1 << other : 0;
      }
    }
    this.updates = found;
    this.fates = fates();
    for (int call = 0; call < calls.size(); call++) {
      shown[call] = shownBy(call);
    }
    this.causal = causalOrder();
  }

  private static boolean has(int calls, int call) {
    return (calls >> call & 1) != 0;
  }

  private String function(int call) {
    return calls.get(call).operation() instanceof Operation.Apply apply ? apply.function() : "read";
  }

  private Value argument(int call) {
    return ((Operation.Apply) calls.get(call).operation()).argument();
  }

  /** How many updates there are. */
  int additions() {
    return Integer.bitCount(updates);
  }

  /** What a call returned; nil if that is not known. */
  private Value result(int call) {
    return calls.get(call).outcome() instanceof Outcome.Ok(Value result) ? result : Value.NIL;
  }

  private boolean isKnown(int call) {
    return calls.get(call).outcome() instanceof Outcome.Ok;
  }

  private boolean isUpdate(int call) {
    return switch (function(call)) {
      case "add", "remove", "add-and-get" -> !result(call).equals(Value.FALSE);
      default -> false;
    };
  }

  // Sets.

  /**
   * What happened to a value of a set.
   *
   * @param removals those that may have removed it: not those before its addition in one session
   * @param certain those whose client had seen it
   * @param found the calls that show it
   * @param missed the calls that show that it is not there
   */
  private record Fate(
      boolean initial, int additions, int removals, int certain, int found, int missed) {}

  private List<Fate> fates() {
    List<Fate> fates = new ArrayList<>();
    if (type instanceof SetOfValues(List<Value> initially)) {
      for (String key : calls.stream().map(call -> call.operation().key()).distinct().toList()) {
        Set<Value> values = new HashSet<>(initially);
        for (int call : of(key)) {
          values.addAll(
              function(call).equals("read") ? elements(result(call)) : Set.of(argument(call)));
        }
        for (Value value : values) {
          fates.add(fate(key, value, initially.contains(value)));
        }
      }
    }
    return fates;
  }

  private List<Integer> of(String key) {
    return IntStream.range(0, calls.size())
        .filter(call -> calls.get(call).operation().key().equals(key))
        .boxed()
        .toList();
  }

  private static Set<Value> elements(Value read) {
    return read instanceof Value.Sequence(List<Value> elements)
        ? new HashSet<>(elements)
        : Set.of();
  }

  private Fate fate(String key, Value value, boolean initial) {
    int additions = 0;
    int removals = 0;
    int found = 0;
    int missed = 0;
    for (int call : of(key)) {
      boolean read = function(call).equals("read");
      if (read && isKnown(call)) {
        boolean there = elements(result(call)).contains(value);
        found |= there ? 1 << call : 0;
        missed |= there ? 0 : 1 << call;
      } else if (!read && argument(call).equals(value)) {
        boolean adds = function(call).equals("add");
        boolean told = result(call).equals(adds ? Value.FALSE : Value.TRUE);
        additions |= adds && isUpdate(call) ? 1 << call : 0;
        removals |= !adds && isUpdate(call) ? 1 << call : 0;
        found |= told ? 1 << call : 0;
        missed |= !adds && result(call).equals(Value.FALSE) ? 1 << call : 0;
      }
    }
    for (int call = 0; call < calls.size(); call++) {
      removals &= has(additions, call) ? ~session[call] : ~0;
    }
    int certain = 0;
    for (int call = 0; call < calls.size(); call++) {
      boolean seen = (session[call] & (found | additions)) != 0 || has(found, call);
      certain |= initial || seen ? 1 << call : 0;
    }
    return new Fate(initial, additions, removals, certain & removals, found, missed);
  }

  private boolean explainsSet(int view, int call) {
    for (Fate fate : fates) {
      boolean added = fate.initial || (view & fate.additions) != 0;
      if (has(fate.found, call) && !(added && (view & fate.certain) == 0)) {
        return false;
      }
      if (has(fate.missed, call) && added && (view & fate.removals) == 0) {
        return false;
      }
    }
    return true;
  }

  // Counters.

  private long sum(int additions) {
    long sum = type instanceof Counter(long initially) ? initially : 0;
    for (int call = 0; call < calls.size(); call++) {
      sum += has(additions, call) ? ((Value.Int) argument(call)).number() : 0;
    }
    return sum;
  }

  private boolean explainsCount(int view, int call) {
    if (!isKnown(call) || function(call).equals("add")) {
      return true;
    }
    int counted = function(call).equals("read") ? 0 : 1 << call;
    for (int other = 0; other < calls.size(); other++) {
      boolean same = calls.get(other).operation().key().equals(calls.get(call).operation().key());
      counted |= has(view, other) && same ? 1 << other : 0;
    }
    return result(call).equals(Value.of(sum(counted)));
  }

  private boolean explains(int view, int call) {
    return type instanceof Counter ? explainsCount(view, call) : explainsSet(view, call);
  }

  private int shownBy(int call) {
    int shown = 0;
    for (Fate fate : fates) {
      shown |= has(fate.found, call) ? fate.additions : 0;
    }
    return type instanceof Counter ? summands(call) : shown;
  }

  /** The additions that make up a count. */
  private int summands(int call) {
    if (isKnown(call) && !function(call).equals("add")) {
      int ofKey = of(calls.get(call).operation().key()).stream().mapToInt(each -> 1 << each).sum();
      for (int view : views()) {
        if ((view & ~ofKey) == 0 && !has(view, call) && explainsCount(view, call)) {
          return view;
        }
      }
    }
    return 0;
  }

  // Guarantees.

  private int[] causalOrder() {
    int[] before = session.clone();
    for (int call = 0; call < calls.size(); call++) {
      before[call] |= shown[call];
      for (Fate fate : fates) {
        boolean gone =
            has(fate.missed, call) && (fate.initial || (session[call] & fate.found) != 0);
        int reasons = fate.removals & ~toCome(call);
        before[call] |= gone && Integer.bitCount(reasons) == 1 ? reasons : 0;
      }
    }
    return closed(before);
  }

  private static int[] closed(int[] relation) {
    int[] closed = relation.clone();
    for (int middle = 0; middle < closed.length; middle++) {
      for (int call = 0; call < closed.length; call++) {
        closed[call] |= has(closed[call], middle) ? closed[middle] : 0;
      }
    }
    return closed;
  }

  boolean satisfies(Consistency guarantee) {
    return switch (guarantee) {
      case READ_YOUR_WRITES -> eachHasView(call -> session[call] & updates);
      case MONOTONIC_WRITES -> eachHasView(call -> before(seen(call), session) & updates);
      case WRITES_FOLLOW_READS -> eachHasView(call -> before(seen(call), seenBefore()));
      case MONOTONIC_READS -> eachSessionHasViews(false, new int[calls.size()]);
      case PRAM -> eachSessionHasViews(true, session);
      case CAUSAL, CAUSAL_MEMORY, CAUSAL_CONVERGENCE -> eachSessionHasViews(true, causal);
      case LINEARIZABLE, SEQUENTIAL, STRONG_EVENTUAL, EVENTUAL ->
          throw new IllegalArgumentException("not here: " + guarantee);
    };
  }

  /** The additions that a session was shown until a call. */
  private int seen(int call) {
    int seen = shown[call];
    for (int earlier = 0; earlier < call; earlier++) {
      seen |= has(session[call], earlier) ? shown[earlier] : 0;
    }
    return seen;
  }

  private int before(int some, int[] relation) {
    int before = 0;
    for (int call = 0; call < calls.size(); call++) {
      before |= has(some, call) ? relation[call] : 0;
    }
    return before;
  }

  private int[] seenBefore() {
    int[] relation = new int[calls.size()];
    for (int call = 0; call < calls.size(); call++) {
      relation[call] = before(session[call], shown);
    }
    return closed(relation);
  }

  /** A call, and those that come later in its session: no view of it has them. */
  private int toCome(int call) {
    int toCome = 1 << call;
    for (int other = 0; other < calls.size(); other++) {
      toCome |= has(session[other], call) ? 1 << other : 0;
    }
    return toCome;
  }

  /** Whether some view explains each call that has at least this. */
  private boolean eachHasView(IntUnaryOperator least) {
    for (int call = 0; call < calls.size(); call++) {
      int owed = least.applyAsInt(call);
      boolean explained = false;
      for (int view : views()) {
        explained |= (view & owed) == owed && (view & toCome(call)) == 0 && explains(view, call);
      }
      if (!explained) {
        return false;
      }
    }
    return true;
  }

  private List<Integer> views() {
    List<Integer> views = new ArrayList<>(List.of(0));
    for (int view = updates; view > 0; view = (view - 1) & updates) {
      views.add(view);
    }
    return views;
  }

  /** Whether growing views explain each session that have, with each call, those before it. */
  private boolean eachSessionHasViews(boolean own, int[] before) {
    for (int last = 0; last < calls.size(); last++) {
      List<Integer> possible = List.of(0);
      for (int call = 0; call <= last; call++) {
        if (call != last && !has(session[last], call)) {
          continue;
        }
        int owed = own ? session[call] & updates : 0;
        List<Integer> next = new ArrayList<>();
        for (int view : views()) {
          int needed = owed | (before(view, before) & updates);
          if ((view & needed) == needed
              && (view & toCome(call)) == 0
              && possible.stream().anyMatch(smaller -> (view & smaller) == smaller)
              && explains(view, call)) {
            next.add(view);
          }
        }
        possible = next;
      }
      if (possible.isEmpty()) {
        return false;
      }
    }
    return true;
  }
}
