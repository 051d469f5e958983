package dev.synod.patterns.saga;

import dev.synod.patterns.saga.Saga.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules for the waits among the steps of a definition. */
record WaitSteps<T>(String saga, List<Step<T>> steps) {

  private List<Step.Pause<T>> pauses() {
    List<Step.Pause<T>> pauses = new ArrayList<>();
    for (Step<T> step : steps) {
      if (step instanceof Step.Pause<T> pause) {
        pauses.add(pause);
      }
    }
    return pauses;
  }

  Optional<Wait.Signal<T, ?>> signal(String name) {
    return pauses().stream()
        .filter(pause -> pause.until().isFor(name))
        .findFirst()
        .flatMap(pause -> pause.until().signal());
  }

  /**
   * Returns a wait as the next step. It has no effect of its own, so it takes the kind that the
   * previous step allows.
   *
   * @throws IllegalArgumentException if the wait cannot follow the steps
   */
  Step.Pause<T> next(String name, Wait<T> wait) {
    boolean compensable = steps.isEmpty() || steps.getLast().kind() == Kind.COMPENSABLE;
    if (!compensable && wait.onTimeout().isEmpty()) {
      throw new IllegalArgumentException(
          ("saga '%s': a timeout of '%s' cannot compensate the saga after step '%s';"
                  + " pass a function that continues after the timeout")
              .formatted(saga, name, steps.getLast().name()));
    }
    List<Wait<T>> earlier =
        pauses().stream()
            .map(Step.Pause::until)
            .filter(other -> wait.signal().isPresent() && other.isFor(name))
            .toList();
    if (!earlier.isEmpty() && !earlier.getLast().canBeRepeatedBy(wait)) {
      throw new IllegalArgumentException(
          ("saga '%s' can wait for signal '%s' again only with the same payload type, and if"
                  + " the earlier wait continues after its timeout")
              .formatted(saga, name));
    }
    String unique = earlier.isEmpty() ? name : name + Wait.REPEAT_MARK + (earlier.size() + 1);
    return new Step.Pause<>(unique, compensable ? Kind.COMPENSABLE : Kind.RETRIABLE, wait);
  }

  /** The waits after which an earlier action may have to be compensated. */
  private List<Step.Pause<T>> withinWindow() {
    List<Step.Pause<T>> found = new ArrayList<>();
    boolean acted = false;
    for (Step<T> step : steps) {
      if (!(step instanceof Step.Pause<T> pause)) {
        acted = true;
      } else if (acted && pause.kind() == Kind.COMPENSABLE) {
        found.add(pause);
      }
    }
    return found;
  }

  private Duration fixedWaits() {
    Duration sum = Duration.ZERO;
    for (Step.Pause<T> pause : withinWindow()) {
      if (pause.until().deadline() instanceof Wait.After<T>(Duration delay)) {
        sum = sum.plus(delay);
      }
    }
    return sum;
  }

  /** Throws {@link IllegalArgumentException} if the waits of fixed duration exceed the window. */
  void checkWindow(Duration window) {
    if (fixedWaits().compareTo(window) > 0) {
      throw tooLong(fixedWaits(), window);
    }
  }

  /** Checks a computed wait. Such waits get equal shares of what the others leave. */
  void checkWindow(Duration window, Step.Pause<T> step, Duration delay) {
    List<String> computed =
        withinWindow().stream()
            .filter(pause -> pause.until().deadline() instanceof Wait.At)
            .map(Step.Pause::name)
            .toList();
    if (computed.contains(step.name())) {
      Duration share = window.minus(fixedWaits()).dividedBy(computed.size());
      if (delay.compareTo(share) > 0) {
        throw tooLong(delay, share);
      }
    }
  }

  private IllegalArgumentException tooLong(Duration waits, Duration most) {
    return new IllegalArgumentException(
        ("saga '%s' can wait %d hours while earlier steps may need compensation, expected at"
                + " most %d. StepGuard forgets a step after %d days and would then skip its"
                + " compensation. Wait before the first step or after the pivot, or call"
                + " withCompensationWindow() if the participants remember their steps longer.")
            .formatted(saga, waits.toHours(), most.toHours(), StepGuard.KEPT.toDays()));
  }
}
