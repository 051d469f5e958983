package dev.synod.patterns.host;

import dev.synod.patterns.api.Internal;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * What a call of Synod's libraries has done, in the application's terms. Simulations and hunts use
 * these steps in place of the statements that implement them.
 *
 * @param subject the name of the lock, operation, queue, saga or job
 * @param id the idempotency key, the ID of the task or the name of the saga's step; otherwise empty
 * @param time the length of the lease, or the delay of the task; otherwise zero
 */
@Internal
public record LibraryStep(Kind kind, String subject, String id, Duration time) {

  /** What has happened. */
  public enum Kind {
    LOCKS("locks %s"),
    MISSES_LOCK("does not get the lock %s"),
    UNLOCKS("unlocks %s"),
    /** A claim in the caller's transaction has no lease. */
    CLAIMS_KEY("claims key %2$s"),
    REPLAYS_KEY("replays key %2$s"),
    FINDS_KEY_IN_USE("finds key %2$s in use"),
    FINDS_KEY_UNRESOLVED("finds key %2$s unresolved"),
    ADDS_TASK("adds task %2$s to %1$s"),
    DROPS_TASK("drops duplicate task %2$s of %1$s"),
    CANCELS_TASK("cancels task %2$s of %1$s"),
    RUNS_TASK("runs task %2$s of %1$s"),
    COMPLETES_TASK("completes task %2$s"),
    RETRIES_TASK("schedules a retry of task %2$s"),
    POSTPONES_TASK("postpones task %2$s"),
    DEAD_LETTERS_TASK("dead-letters task %2$s of %1$s"),
    /** A background thread takes on a saga, until {@link #LEAVES_SAGA}. */
    CONTINUES_SAGA(""),
    LEAVES_SAGA(""),
    RUNS_STEP("runs step %2$s of %1$s"),
    UNDOES_STEP("compensates step %2$s of %1$s"),
    PARKS_SAGA("parks saga %s at step %s"),
    /** A handler or a step has returned, and the store does not know that yet. */
    RETURNS(""),
    SKIPS_JOB("skips job %s"),
    TAKES_PERMIT("takes a permit of %s"),
    MISSES_PERMIT("gets no permit of %s");

    private final String format;

    Kind(String format) {
      this.format = format;
    }

    /** Reports a step that has neither a lease nor a delay. */
    public void report(String subject, String id) {
      report(subject, id, Duration.ZERO);
    }

    /** Reports a step of the calling thread. Outside of tests, this allocates nothing. */
    public void report(String subject, String id, Duration time) {
      Consumer<LibraryStep> listener = SimulationHook.stepListener();
      if (listener != null) {
        listener.accept(new LibraryStep(this, subject, id, time));
      }
    }
  }

  /** Returns the step's line in a trace, or an empty string if traces leave it out. */
  public String text() {
    return kind.format.formatted(subject, id);
  }
}
