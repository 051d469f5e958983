package dev.synod.report.picture;

import dev.synod.core.history.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The horizontal positions of invocations and completions: in order, with enough room for the text
 * of each call. Distances have no meaning.
 */
final class CallPositions {

  private static final double APART = 18;

  /** The overlap of concurrent calls that share only one instant. */
  private static final double OVERLAP = 10;

  private final Map<Long, Double> invocations = new HashMap<>();
  private final Map<Long, Double> completions = new HashMap<>();
  private final double end;

  private CallPositions(List<Call> calls, ToDoubleFunction<Call> room, double left) {
    double at = left - APART;
    for (Map.Entry<Long, List<Call>> instant : completed(calls).entrySet()) {
      at += APART;
      invocations.put(instant.getKey(), at);
      if (!instant.getValue().isEmpty()) {
        at += OVERLAP;
        for (Call call : instant.getValue()) {
          at = Math.max(at, invocation(call) + room.applyAsDouble(call));
        }
      }
      completions.put(instant.getKey(), at);
    }
    double furthest = at + APART;
    for (Call call : calls) {
      if (call.completed() == Call.NEVER) {
        furthest = Math.max(furthest, invocation(call) + room.applyAsDouble(call));
      }
    }
    end = furthest;
  }

  /** The instants in order, each with the calls that completed then. */
  private static NavigableMap<Long, List<Call>> completed(List<Call> calls) {
    NavigableMap<Long, List<Call>> completed = new TreeMap<>();
    for (Call call : calls) {
      completed.computeIfAbsent(call.invoked(), at -> new ArrayList<>());
      if (call.completed() != Call.NEVER) {
        completed.computeIfAbsent(call.completed(), at -> new ArrayList<>()).add(call);
      }
    }
    return completed;
  }

  /**
   * Computes the positions.
   *
   * @param room the width that a call needs
   * @param left the position of the first instant
   */
  static CallPositions of(List<Call> calls, ToDoubleFunction<Call> room, double left) {
    return new CallPositions(calls, room, left);
  }

  /** The left end of a call. */
  double invocation(Call call) {
    return invocations.getOrDefault(call.invoked(), 0.0);
  }

  /** The right end of a call; the edge for a call without completion. */
  double completion(Call call) {
    return completions.getOrDefault(call.completed(), end);
  }

  double end() {
    return end;
  }
}
