package dev.synod.checker.visibility;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.columns.IntList;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The elements that each session saw appear and vanish, and the removals that are certain. */
final class SeenElements {

  private static final long BYTES_PER_ELEMENT = 16;
  private static final long BYTES_PER_STEP = 16;

  private final SessionSteps index;
  private final int[][] appeared;
  private final int[][] vanished;
  private final BitSet certain = new BitSet();

  // Sessions are looked at one after the other. An entry of these arrays is set for the current
  // session if it holds that session's number, from 1.
  private final int[] seen;
  private final int[] there;
  private final int[] lookedAt;

  /** The last step that showed each element, from 1. */
  private final int[] shown;

  private final int[][] initially;

  /** The elements that may be present, by object, and the used length of each array. */
  private final int[][] candidates;

  private final int[] candidateCounts;

  private final IntList gone = new IntList();

  private SeenElements(SessionSteps index) {
    this.index = index;
    this.appeared = new int[index.steps()][];
    this.vanished = new int[index.steps()][];
    this.seen = new int[index.elements()];
    this.there = new int[index.elements()];
    this.shown = new int[index.elements()];
    this.lookedAt = new int[index.objects()];
    this.initially = new int[index.objects()][];
    this.candidates = new int[index.objects()][];
    Arrays.fill(candidates, Step.NOTHING);
    this.candidateCounts = new int[index.objects()];
    for (int element = 0; element < index.elements(); element++) {
      if (index.addition(element) == SessionSteps.INITIAL) {
        add(index.element(element).object(), element);
      }
    }
    for (int object = 0; object < initially.length; object++) {
      initially[object] = Arrays.copyOf(candidates[object], candidateCounts[object]);
    }
  }

  /** Adds a candidate. A shared array is always full, so it is copied before the change. */
  private void add(int object, int candidate) {
    int count = candidateCounts[object]++;
    if (count == candidates[object].length) {
      candidates[object] = Arrays.copyOf(candidates[object], 2 * count + 2);
    }
    candidates[object][count] = candidate;
  }

  private void know(int object, int[] elements) {
    candidates[object] = elements;
    candidateCounts[object] = elements.length;
  }

  /** Null if the meter is exhausted. */
  static @Nullable SeenElements of(SessionSteps index, BudgetMeter meter) {
    if (!meter.take(
        BYTES_PER_ELEMENT * (index.elements() + index.objects())
            + BYTES_PER_STEP * index.steps())) {
      return null;
    }
    SeenElements seenElements = new SeenElements(index);
    for (int step = 0; step < index.steps(); step++) {
      meter.step();
      if (!meter.take(4L * seenElements.look(step))) {
        return null;
      }
    }
    return seenElements;
  }

  SessionSteps index() {
    return index;
  }

  /** The elements that a step showed to its session for the first time. */
  int[] appeared(int step) {
    return appeared[step];
  }

  /**
   * The elements that a step did not find, although its session had been shown them before, and not
   * found them gone since; or they were there from the start.
   */
  int[] vanished(int step) {
    return vanished[step];
  }

  /**
   * Whether a removal removes its element in every view with both, because its session had added or
   * seen the element.
   */
  boolean isCertain(int removal) {
    return certain.get(removal);
  }

  /** Returns how many elements appeared or vanished. */
  private int look(int number) {
    Step step = index.step(number);
    int reader = index.session(number) + 1;
    gone.clear();
    for (int element : step.shown()) {
      shown[element] = number + 1;
      begin(index.element(element).object(), reader);
    }
    if (step.object() != Step.NONE) {
      lookAtAll(step, number, reader);
    }
    if (step.missing() != Step.NONE) {
      begin(index.element(step.missing()).object(), reader);
      lose(step.missing(), reader);
    }
    vanished[number] = gone.isEmpty() ? Step.NOTHING : gone.toArray();
    appeared[number] = find(step, reader);
    int removed = step.removed();
    if (removed != Step.NONE
        && (seen[removed] == reader
            || index.addition(removed) == SessionSteps.INITIAL
            || index.isBefore(index.addition(removed), number))) {
      certain.set(number);
    }
    return appeared[number].length + vanished[number].length;
  }

  private void begin(int object, int reader) {
    if (lookedAt[object] != reader) {
      lookedAt[object] = reader;
      know(object, initially[object]);
      for (int element : initially[object]) {
        there[element] = reader;
      }
    }
  }

  private void lookAtAll(Step step, int number, int reader) {
    begin(step.object(), reader);
    for (int at = 0; at < candidateCounts[step.object()]; at++) {
      int element = candidates[step.object()][at];
      if (shown[element] != number + 1) {
        lose(element, reader);
      }
    }
    know(step.object(), step.shown());
  }

  private void lose(int element, int reader) {
    if (there[element] == reader) {
      there[element] = 0;
      gone.add(element);
    }
  }

  private int[] find(Step step, int reader) {
    int count = 0;
    int[] found = Step.NOTHING;
    for (int element : step.shown()) {
      if (there[element] != reader) {
        there[element] = reader;
        if (step.object() == Step.NONE) {
          add(index.element(element).object(), element);
        }
      }
      if (seen[element] != reader) {
        seen[element] = reader;
        found = count == 0 ? new int[step.shown().length] : found;
        found[count++] = element;
      }
    }
    return count == found.length ? found : Arrays.copyOf(found, count);
  }
}
