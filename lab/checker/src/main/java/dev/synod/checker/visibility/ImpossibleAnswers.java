package dev.synod.checker.visibility;

import dev.synod.checker.budget.BudgetMeter;
import org.jspecify.annotations.Nullable;

/** Finds violations of every guarantee: answers that no single view explains. */
final class ImpossibleAnswers {

  private ImpossibleAnswers() {}

  static @Nullable Contradiction find(SeenElements seenElements, BudgetMeter meter) {
    SessionSteps index = seenElements.index();
    for (int step = 0; step < index.steps() && meter.exhausted() == null; step++) {
      meter.step();
      String complaint = complaint(index, seenElements, step);
      if (complaint != null) {
        return new Contradiction(index.step(step).words() + complaint, index.step(step).call());
      }
    }
    return null;
  }

  private static @Nullable String complaint(
      SessionSteps index, SeenElements seenElements, int step) {
    if (index.step(step).flaw() != null) {
      return ": " + index.step(step).flaw() + ".";
    }
    for (int element : index.step(step).shown()) {
      int addition = index.addition(element);
      if (addition == SessionSteps.NOBODY) {
        return " shows " + index.element(element) + ", which was never added.";
      }
      if (addition >= 0 && index.isToCome(addition, step)) {
        return " shows " + index.element(element) + ", which was added only later.";
      }
    }
    for (int element : seenElements.vanished(step)) {
      if (index.addition(element) == SessionSteps.INITIAL && !index.mayBeGone(element, step)) {
        return " lacks "
            + index.element(element)
            + ", which was there at the start and was never removed.";
      }
    }
    return null;
  }
}
