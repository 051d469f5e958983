package dev.synod.checker.visibility;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.Groups;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a history by sessions. Steps are numbered session by session, each session's in its
 * order; a step's <em>place</em> is where it is in its session, from 0.
 */
final class SessionSteps {

  /** In place of an addition: the element was there before the first operation. */
  static final int INITIAL = -1;

  /** Stands for the addition of an element that was never added. */
  static final int NOBODY = -2;

  private static final long BYTES_PER_STEP = 64;
  private static final long BYTES_PER_ELEMENT = 48;

  private final ElementHistory history;
  private final Step[] steps;
  private final int[] session;

  /** The first step of each session, and the number of steps. */
  private final int[] first;

  /** The step that added each element. */
  private final int[] addition;

  /** The steps that may have removed each element. */
  private final int[][] removals;

  private SessionSteps(ElementHistory history) {
    this.history = history;
    this.steps = new Step[history.steps().size()];
    this.session = new int[steps.length];
    this.first = order();
    this.addition = new int[history.elements().size()];
    this.removals = new int[addition.length][];
    findUpdates();
  }

  /** Null if the meter is exhausted. */
  static @Nullable SessionSteps of(ElementHistory history, BudgetMeter meter) {
    long bytes =
        BYTES_PER_STEP * history.steps().size() + BYTES_PER_ELEMENT * history.elements().size();
    return meter.take(bytes) ? new SessionSteps(history) : null;
  }

  private int[] order() {
    Map<Integer, Integer> numbers = new HashMap<>();
    int[] sessionOf = new int[steps.length];
    for (int place = 0; place < steps.length; place++) {
      int process = history.steps().get(place).call().process();
      sessionOf[place] = numbers.computeIfAbsent(process, unknown -> numbers.size());
    }
    Groups sessions = Groups.of(sessionOf, numbers.size());
    for (int step = 0; step < steps.length; step++) {
      steps[step] = history.steps().get(sessions.item(step));
      session[step] = sessionOf[sessions.item(step)];
    }
    return sessions.starts();
  }

  private void findUpdates() {

    for (int element = 0; element < addition.length; element++) {
      addition[element] = history.elements().get(element).isInitial() ? INITIAL : NOBODY;
    }
    for (int step = 0; step < steps.length; step++) {
      if (steps[step].added() != Step.NONE) {
        addition[steps[step].added()] = step;
      }
    }
    int[] removed = new int[steps.length];
    Arrays.setAll(removed, step -> removes(step) ? steps[step].removed() : Step.NONE);
    Groups byElement = Groups.of(removed, addition.length);
    Arrays.setAll(
        removals, each -> byElement.size(each) == 0 ? Step.NOTHING : byElement.copy(each));
  }

  /** Whether a step may have removed something: not if its session added that only later. */
  boolean removes(int step) {
    int removed = steps[step].removed();
    return removed != Step.NONE && !isBefore(step, addition[removed]);
  }

  /** Whether a step comes before another in the same session. */
  boolean isBefore(int step, int other) {
    return step >= 0 && step < other && session[step] == session[other];
  }

  /** Whether a step cannot have seen another: that is itself, or comes later in its session. */
  boolean isToCome(int other, int step) {
    return other >= step && session[other] == session[step];
  }

  Element element(int number) {
    return history.elements().get(number);
  }

  int elements() {
    return addition.length;
  }

  /** How many sets or counters there are. */
  int objects() {
    return history.objects();
  }

  int steps() {
    return steps.length;
  }

  Step step(int number) {
    return steps[number];
  }

  int sessions() {
    return first.length - 1;
  }

  /** The first step of a session; for the number of sessions, the number of steps. */
  int first(int number) {
    return first[number];
  }

  int session(int step) {
    return session[step];
  }

  int place(int step) {
    return step - first[session[step]];
  }

  /** The step that added an element; {@link #INITIAL} or {@link #NOBODY} if none did. */
  int addition(int element) {
    return addition[element];
  }

  /** The steps that may have removed an element: not those before its addition in one session. */
  int[] removals(int element) {
    return removals[element];
  }

  /** Whether a step may have seen a removal of an element. */
  boolean mayBeGone(int element, int step) {
    for (int removal : removals[element]) {
      if (!isToCome(removal, step)) {
        return true;
      }
    }
    return false;
  }
}
