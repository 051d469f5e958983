package dev.synod.checker.judgement;

import dev.synod.checker.specification.Counter;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificates of linearizability by the definition alone (Herlihy and Wing, TOPLAS 1990,
 * section 2), as simply as possible and without any code of the checkers: so a verdict need not be
 * believed. Impossible calls are tried in every order, which takes time exponential in their
 * number; witnesses are small.
 *
 * @param type the data type that the verdict was relative to
 * @param attempts how many steps may be tried
 */
public record Verifier<S>(Specification<S> type, long attempts) {

  /** With ten million attempts. */
  public Verifier(Specification<S> type) {
    this(type, 10_000_000);
  }

  /** What is wrong with a certificate for a history; null if it is right. */
  public @Nullable String complaint(History history, Certificate certificate) {
    return switch (certificate) {
      case Certificate.Order(List<Call> calls) -> complaintOfOrder(history, calls);
      case Certificate.Impossibility(List<Call> calls) -> {
        String omission = new Omissions(type, history, calls, true).complaint();
        yield omission == null
            ? new Attempts(calls, Long.MIN_VALUE).complaint(Map.of())
            : isCountedTwice(history, calls) || isImpossibleLater(history, calls) ? null : omission;
      }
    };
  }

  /** Whether two additions returned the same sum, on a counter from which nothing is taken. */
  private boolean isCountedTwice(History history, List<Call> kept) {
    if (kept.size() != 2) {
      return false;
    }
    boolean growing =
        history.calls().stream()
            .filter(call -> call.operation().key().equals(kept.getFirst().operation().key()))
            .allMatch(call -> call.outcome() instanceof Outcome.Failed || added(call) >= 0);
    return type instanceof Counter
        && growing
        && kept.stream().allMatch(call -> added(call) > 0 && result(call) instanceof Value.Int)
        && Objects.equals(result(kept.getFirst()), result(kept.getLast()));
  }

  private static long added(Call call) {
    return call.operation()
            instanceof Operation.Apply(var key, var function, Value.Int(long number))
        ? number
        : 0;
  }

  /** Whether what the calls lack can be left out whatever else there was, also before them. */
  public boolean isFromStart(History history, List<Call> calls) {
    return new Omissions(type, history, calls, true).complaint() == null;
  }

  /**
   * Whether the calls are what remains of the last part of the history, and impossible whatever the
   * state was before it. Calls that were open then may have taken effect earlier.
   */
  private boolean isImpossibleLater(History history, List<Call> kept) {
    List<?> states = LaterPart.statesBefore(type, history);
    for (Call last : history.calls()) {
      long after = last.completed();
      LaterPart part = new LaterPart(type, after);
      History later = new History(part.of(history.calls()));
      if (!states.isEmpty()
          && kept.stream().allMatch(call -> call.completed() > after)
          && new Omissions(type, later, part.of(kept), false).complaint() == null
          && states.stream().allMatch(state -> isImpossibleFrom(state, kept, after))) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("unchecked") // LaterPart has listed states of this type
  private boolean isImpossibleFrom(Object state, List<Call> calls, long after) {
    Map<String, S> states = Map.of(calls.getFirst().operation().key(), (S) state);
    return new Attempts(calls, after).complaint(states) == null;
  }

  private @Nullable String complaintOfOrder(History history, List<Call> order) {
    List<Call> missing = new ArrayList<>(history.calls());
    Map<String, S> states = new HashMap<>();
    for (int i = 0; i < order.size(); i++) {
      Call call = order.get(i);
      if (!missing.remove(call) || call.outcome() instanceof Outcome.Failed) {
        return "not a call that may have taken effect: " + call;
      }
      for (Call other : order.subList(i + 1, order.size())) {
        if (isBefore(other, call, history.calls())) {
          return call + " comes before " + other;
        }
      }
      if (carryOut(call, states) == null) {
        return "at " + state(call, states) + " impossible: " + call;
      }
    }
    return missing.stream()
        .filter(call -> call.outcome() instanceof Outcome.Ok)
        .findFirst()
        .map(call -> "missing: " + call)
        .orElse(null);
  }

  /** Changes the state of the call's object; null if the call is impossible at it. */
  private @Nullable S carryOut(Call call, Map<String, S> states) {
    String object = type.hasIndependentKeys() ? call.operation().key() : "";
    S after = type.step(state(call, states), call.operation(), result(call));
    if (after != null) {
      states.put(object, after);
    }
    return after;
  }

  private S state(Call call, Map<String, S> states) {
    String object = type.hasIndependentKeys() ? call.operation().key() : "";
    return states.getOrDefault(object, type.initial());
  }

  private static @Nullable Value result(Call call) {
    return call.outcome() instanceof Outcome.Ok(Value value) ? value : null;
  }

  /** By time, and within a process by its order. */
  private static boolean isBefore(Call one, Call other, List<Call> history) {
    return one.precedes(other)
        || (one.process() == other.process()
            && one.invoked() <= other.invoked()
            && history.indexOf(one) < history.indexOf(other));
  }

  /** Tries all orders of few calls. */
  private final class Attempts {
    private final List<Call> calls;
    private final Set<List<Object>> failed = new HashSet<>();
    private final long after;
    private long left = attempts;

    /** Calls that were invoked until an instant may have taken effect before. */
    Attempts(List<Call> calls, long after) {
      this.calls = calls;
      this.after = after;
    }

    private boolean isEarly(Call call) {
      return call.invoked() <= after;
    }

    @Nullable String complaint(Map<String, S> states) {
      boolean explained = explains(calls, states);
      return left <= 0
          ? "not verified within " + attempts + " attempts"
          : explained ? "some order explains the calls" : null;
    }

    private boolean explains(List<Call> rest, Map<String, S> states) {
      if (rest.stream().noneMatch(call -> call.outcome() instanceof Outcome.Ok && !isEarly(call))) {
        return true;
      }
      List<Object> configuration = List.of(rest, states);
      if (failed.contains(configuration) || left-- <= 0) {
        return false;
      }
      for (Call call : rest) {
        boolean first =
            rest.stream().noneMatch(other -> !isEarly(other) && isBefore(other, call, calls));
        Map<String, S> after = new HashMap<>(states);
        if (first && carryOut(call, after) != null) {
          List<Call> others = new ArrayList<>(rest);
          others.remove(call);
          others.removeIf(other -> isEarly(other) && isBefore(other, call, calls));
          if (explains(others, after)) {
            return true;
          }
        }
      }
      failed.add(configuration);
      return false;
    }
  }
}
