package dev.synod.checker.visibility;

import dev.synod.checker.budget.BudgetMeter;
import dev.synod.checker.visibility.RequiredUpdates.Claim;
import dev.synod.core.guarantee.Consistency;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds answers that break a guarantee. */
final class ViolationSearch {

  /**
   * The checks in order, implied guarantees first, since their violations are found fast and are
   * easy to explain.
   */
  private enum Part {
    OWN_UPDATES,
    GROWING,
    EARLIER_UPDATES,
    SEEN_BEFORE,
    ORDERED_VIEWS,
    CAUSAL_VIEWS
  }

  private final Consistency guarantee;
  private final List<Part> parts;

  /** Refuses a guarantee that is not about views. */
  ViolationSearch(Consistency guarantee) {
    this.guarantee = guarantee;
    this.parts = parts(guarantee);
  }

  Consistency guarantee() {
    return guarantee;
  }

  /** An answer that breaks the guarantee; null if there is none, or if the meter is exhausted. */
  @Nullable Contradiction find(ElementHistory history, BudgetMeter meter) {
    SessionSteps index = SessionSteps.of(history, meter);
    SeenElements seenElements = index == null ? null : SeenElements.of(index, meter);
    if (index == null || seenElements == null) {
      return null;
    }
    Contradiction found = ImpossibleAnswers.find(index, seenElements, meter);
    for (Part part : parts) {
      if (found == null && meter.exhausted() == null) {
        found = find(part, index, seenElements, meter);
      }
    }
    return found;
  }

  private static List<Part> parts(Consistency guarantee) {
    return switch (guarantee) {
      case READ_YOUR_WRITES -> List.of(Part.OWN_UPDATES);
      case MONOTONIC_READS -> List.of(Part.GROWING);
      case MONOTONIC_WRITES -> List.of(Part.EARLIER_UPDATES);
      case WRITES_FOLLOW_READS -> List.of(Part.SEEN_BEFORE);
      case PRAM ->
          List.of(Part.OWN_UPDATES, Part.GROWING, Part.EARLIER_UPDATES, Part.ORDERED_VIEWS);
      case CAUSAL, CAUSAL_MEMORY, CAUSAL_CONVERGENCE ->
          List.of(
              Part.OWN_UPDATES,
              Part.GROWING,
              Part.EARLIER_UPDATES,
              Part.SEEN_BEFORE,
              Part.CAUSAL_VIEWS);
      case LINEARIZABLE, SEQUENTIAL, STRONG_EVENTUAL, EVENTUAL ->
          throw new IllegalArgumentException(
              guarantee.id() + " is no session guarantee, nor PRAM, nor a causal model");
    };
  }

  private static @Nullable Contradiction find(
      Part part, SessionSteps index, SeenElements seenElements, BudgetMeter meter) {
    return switch (part) {
      case OWN_UPDATES -> RequiredUpdates.find(index, seenElements, Claim.OWN, meter);
      case GROWING -> MonotonicReads.find(index, seenElements, meter);
      case EARLIER_UPDATES -> RequiredUpdates.find(index, seenElements, Claim.EARLIER, meter);
      case SEEN_BEFORE -> RequiredUpdates.find(index, seenElements, Claim.SEEN_BEFORE, meter);
      case ORDERED_VIEWS -> SessionViews.find(index, seenElements, null, meter);
      case CAUSAL_VIEWS -> {
        CausalPast past = CausalPast.of(index, seenElements, meter);
        Contradiction cycle = past == null ? null : past.cycle();
        yield past == null || cycle != null
            ? cycle
            : SessionViews.find(index, seenElements, past, meter);
      }
    };
  }
}
