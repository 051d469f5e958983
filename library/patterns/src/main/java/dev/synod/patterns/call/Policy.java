package dev.synod.patterns.call;

import dev.synod.patterns.call.CallEvent.Kind;
import dev.synod.patterns.host.SimulationHook;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The settings that attempts and retries need, and the state that all calls to a service share.
 *
 * @param timeoutNanos of an attempt
 * @param deadlineNanos of all attempts together
 * @param passing whether a failure is transient
 * @param retried whether a transient failure is retried
 * @param admission null without a limit
 * @param overrun reports attempts that exceed their timeout
 * @param observers of events, called one after the other
 */
record Policy(
    String service,
    Deadlines deadlines,
    long timeoutNanos,
    long deadlineNanos,
    Backoff backoff,
    Predicate<? super Exception> passing,
    Predicate<? super Exception> retried,
    RecentCalls recentCalls,
    @Nullable Admission admission,
    OverrunWarning overrun,
    List<Consumer<? super CallEvent>> observers) {

  /** Returns the policy on the calling thread's clock, which differs only in a simulated test. */
  Policy ofProcess() {
    SimulationHook.ProcessHost simulated = SimulationHook.current();
    return simulated == null || deadlines.isSimulated()
        ? this
        : simulated.counterpart(this, Policy.class, () -> in(simulated));
  }

  private Policy in(SimulationHook.ProcessHost process) {
    Deadlines own = Deadlines.ofJvm();
    own.expect(Math.min(timeoutNanos, deadlineNanos));
    AtomicLong random = new AtomicLong(process.randomLong());
    return new Policy(
        service,
        own,
        timeoutNanos,
        deadlineNanos,
        new Backoff(backoff.jitter(), backoff.firstNanos(), backoff.mostNanos(), random),
        passing,
        retried,
        process.counterpart(recentCalls, RecentCalls.class, () -> recentCalls.on(own::reading)),
        admission,
        new OverrunWarning(),
        observers);
  }

  /** Whether a call needs neither admission nor events. */
  boolean isPlain() {
    return admission == null && !isObserved();
  }

  boolean isObserved() {
    return !observers.isEmpty();
  }

  /** Ends an attempt; returns whether it was interrupted at its timeout. */
  boolean end(Caller caller, AttemptFrame frame) {
    boolean late = deadlines.end(caller, frame);
    if (late) {
      overrun.check(service, deadlines.host(), frame.interrupted());
    }
    return late;
  }

  /** Drops what an observer throws, so that it cannot change what it observes. */
  void tell(Kind kind, int attempts, long nanos, @Nullable Throwable failure) {
    for (Consumer<? super CallEvent> observer : observers) {
      try {
        observer.accept(new CallEvent(service, kind, attempts, nanos, failure));
      } catch (RuntimeException dropped) {
        // Exceptions of observers are dropped.
      }
    }
  }
}
