package dev.synod.patterns.saga;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Progress.Attempt;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Keeps a step that ends its process from doing so forever. All sagas that ran in the process look
 * alike to recovery, so they are first retried at different times, which lets the sound ones
 * finish.
 *
 * @param found a saga whose lease has expired
 */
record CrashLoop(SagaRunner<?> runner, Entry entry, Progress found) {

  private static final int DELAYED_FROM = 3;
  private static final int PARKED_AT = 8;

  /** A wait runs no action, and is also left to recovery when the queue is unavailable. */
  private boolean hasCrashed() {
    return !found.attempt().failed() && !found.waits().isAtWait();
  }

  private int crashes() {
    return found.attempt().crashes() + (hasCrashed() ? 1 : 0);
  }

  /** Returns the next attempt with the count, unless it starts to compensate. */
  Progress counted(Progress next) {
    return next.phase() == found.phase() ? withCount(next, false) : next;
  }

  private Progress withCount(Progress progress, boolean failed) {
    Attempt attempt = new Attempt(progress.attempt().number(), failed, false, crashes());
    return progress.with(progress.texts().with(attempt));
  }

  /** Delays or parks the saga in place of its next attempt if necessary, and returns whether so. */
  boolean prevents(Progress next) {
    if (!hasCrashed() || crashes() < DELAYED_FROM || next.phase() != found.phase()) {
      return false;
    }
    Leases leases = runner.leases();
    SagaEvents events = new SagaEvents(leases, runner.name());
    String reason =
        "%s consecutive attempts did not finish; the step may crash or hang its process"
            .formatted(crashes());
    Progress failed = found.because(found.step() + ": " + reason);
    if (crashes() >= PARKED_AT) {
      Phase phase = found.phase().isForward() ? Phase.PARKED_FORWARD : Phase.PARKED_BACKWARD;
      Progress parked = failed.at(phase, found.index());
      runner.replace(entry, parked).ifPresent(written -> events.ended(parked));
      return true;
    }
    Limits limits = runner.limits();
    long least = runner.options().lease().toNanos() << (crashes() - DELAYED_FROM);
    Duration random = Duration.ofNanos(least + Math.floorMod(leases.host().randomLong(), least));
    Duration delay = Collections.min(List.of(random, limits.greatestLease()));
    var put = new Mutation.Put(withCount(failed, true).encode(), delay, limits.greatestRetention());
    runner.replace(entry, put).ifPresent(written -> events.unfinished(found.step(), reason));
    return true;
  }
}
