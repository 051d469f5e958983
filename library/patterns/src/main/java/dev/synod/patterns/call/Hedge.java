package dev.synod.patterns.call;

import dev.synod.patterns.call.Admission.Ending;
import dev.synod.patterns.call.CallEvent.Kind;
import dev.synod.patterns.host.Host;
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
    Race<T, X> race = new Race<>(deadlines, begun + left);
    race.startAdmitted(policy.service(), attempt);
    if (delay < left && !race.isOverBy(begun + delay)) {
      Attempt<T, X> second = admitted(policy, attempt);
      if (second != null) {
        policy.tell(Kind.HEDGED, 1, delay, null);
        race.start(policy.service() + " again", second, () -> {});
      }
    }
    race.isOverBy(begun + Deadlines.FAR_NANOS);
    T answer = race.result();
    latencies.add(host.nanoTime() - begun);
    return answer;
  }

  /** A second attempt, if the budget and the admission have room for it at once; otherwise null. */
  private static <T extends @Nullable Object, X extends Exception> @Nullable Attempt<T, X> admitted(
      Policy policy, Attempt<T, X> attempt) {
    if (!policy.recentCalls().repeat()) {
      return null;
    }
    Admission admission = policy.admission();
    if (admission == null) {
      return attempt;
    }
    long ticket;
    try {
      ticket = admission.enter(policy.deadlines().host().nanoTime());
    } catch (CallRefusedException full) {
      return null;
    } catch (InterruptedException interrupted) {
      policy.deadlines().caller().task.interrupt();
      return null;
    }
    return () -> {
      Ending ending = Ending.IGNORED; // only the first attempt reports failures
      try {
        T answer = attempt.run();
        ending = Ending.ANSWERED;
        return answer;
      } finally {
        admission.leave(ticket, ending);
      }
    };
  }
}
