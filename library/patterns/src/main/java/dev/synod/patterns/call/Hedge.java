package dev.synod.patterns.call;

import dev.synod.patterns.call.CallEvent.Kind;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Sends a second attempt when the first answer takes long. Source: Dean and Barroso, The tail at
 * scale, CACM 2013 (hedged requests).
 *
 * @param delayNanos the delay of the second attempt; 0 for the 95th percentile
 */
record Hedge(long delayNanos, Latencies latencies) {

  /** Runs an attempt, and a concurrent second one if the first is slow. */
  <T extends @Nullable Object, X extends Exception> T run(Policy policy, Attempt<T, X> attempt)
      throws X {
    Deadlines deadlines = policy.deadlines();
    Host host = deadlines.host();
    long begun = host.nanoTime();
    long left = deadlines.caller().due(begun) - begun;
    long delay = delayNanos == 0 ? latencies.p95() : delayNanos;
    Race<T, X> race = new Race<>(deadlines, begun + left, UnitOfWork.current().inNewLoop());
    race.startAdmitted(policy.service(), attempt);
    if (delay < left && !race.isOverBy(begun + delay) && policy.recentCalls().repeat()) {
      startSecond(policy, race, attempt, delay);
    }
    race.isOverBy(begun + Deadlines.FAR_NANOS);
    T answer = race.result();
    latencies.add(host.nanoTime() - begun);
    return answer;
  }

  /** Starts the second attempt, if the admission has room for it at once. */
  private static <T extends @Nullable Object, X extends Exception> void startSecond(
      Policy policy, Race<T, X> race, Attempt<T, X> attempt, long delay) {
    Permit permit;
    try {
      permit = Permit.acquire(policy, policy.deadlines().host().nanoTime());
    } catch (CallRefusedException full) {
      return;
    }
    policy.tell(Kind.HEDGED, 1, delay, null);
    String name = policy.service() + " again";
    if (permit == null) {
      race.start(name, attempt, () -> {});
    } else {
      race.start(name, () -> permit.answered(attempt.run()), permit::release);
    }
  }
}
