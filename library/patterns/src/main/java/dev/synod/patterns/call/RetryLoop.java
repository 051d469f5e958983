package dev.synod.patterns.call;

import dev.synod.patterns.call.Admission.Ending;
import dev.synod.patterns.call.CallEvent.Kind;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.work.CallRecord;
import dev.synod.patterns.work.UnitOfWork;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Makes the attempts of one call until one succeeds or no other may follow. It starts after the
 * first failure, or with the first attempt if the call needs admission or throttling, or is part of
 * a unit of work.
 */
final class RetryLoop {

  private final Policy policy;
  private final Host host;
  private final Caller caller;
  private final AttemptFrame frame;
  private final int mostAttempts;
  private final UnitOfWork unit;
  private int attempts;
  private long begun;
  private long due;

  /** When the next attempt begins. */
  private long next;

  private long lastWait;

  /** Creates the loop for a call in the innermost frame. The caller has to leave that frame. */
  RetryLoop(Policy policy, Caller caller, AttemptFrame frame, int mostAttempts, UnitOfWork unit) {
    this.policy = policy;
    this.host = policy.deadlines().host();
    this.caller = caller;
    this.frame = frame;
    this.mostAttempts = mostAttempts;
    this.unit = unit;
  }

  /** Makes a call from its beginning. */
  <T extends @Nullable Object, X extends Exception> T run(Attempt<T, X> attempt, boolean idempotent)
      throws X {
    boolean limited = unit.limitsCalls();
    start(limited || policy.isObserved() ? host.nanoTime() : policy.deadlines().reading());
    CallRefusedException refusal;
    if (limited && due - begun <= 0) {
      refusal = new CallRefusedException("no time is left to call " + policy.service());
    } else if (isThrottled()) {
      refusal = new CallRefusedException(policy.service() + " is overloaded");
    } else {
      refusal = enter();
    }
    if (refusal != null) {
      unit.calls().ifPresent(CallRecord::recordRejected);
      over(Kind.REFUSED, refusal);
      throw refusal;
    }
    unit.recordSent(idempotent);
    frame.count(policy.recentCalls());
    return repeat(attempt);
  }

  /**
   * Decides what follows a failed first attempt that was made outside this loop.
   *
   * @return whether to {@link #repeat}; otherwise the call is over, and the failure its outcome
   */
  boolean shouldRetryAfterFirst(Exception failure) {
    boolean late = endLate(failure);
    start(frame.start());
    attempts = 1;
    return shouldRetry(failure, late);
  }

  private void start(long now) {
    begun = now;
    next = now;
    due = now + unit.limitCall(Math.min(policy.deadlineNanos(), caller.dueAround(now) - now));
  }

  /** Makes attempts until one succeeds, or no other may follow. */
  <T extends @Nullable Object, X extends Exception> T repeat(Attempt<T, X> attempt) throws X {
    for (UnitOfWork repetition = mostAttempts > 1 ? unit.inNewLoop() : unit;
        ;
        repetition = repetition.repeated()) {
      begin();
      T answer;
      Scope entered = repetition.equals(unit) ? Scope.NONE : repetition.enter();
      try (entered) {
        answer = attempt.run();
      } catch (Exception failure) {
        if (shouldRetry(failure, endLate(failure))) {
          continue;
        }
        throw failure;
      } catch (Error error) {
        end();
        leaveAdmission(Ending.IGNORED);
        throw error;
      }
      end();
      if (policy.recentCalls().isThrottling()) {
        policy.recentCalls().accepted();
      }
      leaveAdmission(Ending.ANSWERED);
      over(Kind.ANSWERED, null);
      return answer;
    }
  }

  /** Requests admission for the next attempt; returns the refusal, or null. */
  private @Nullable CallRefusedException enter() {
    if (policy.admission() == null) {
      return null;
    }
    try {
      frame.permit = Permit.acquire(policy, due);
      next = host.nanoTime();
      return null;
    } catch (CallRefusedException full) {
      return full;
    }
  }

  private void begin() {
    attempts++;
    if (due - next >= policy.timeoutNanos()) {
      policy.deadlines().wakeIfResting(); // also after a long wait for a retry or for admission
      frame.begin(next, policy.timeoutNanos());
    } else {
      policy.deadlines().begin(frame, next, due - next);
    }
  }

  /** Ends an attempt; returns whether it was interrupted at its timeout. */
  private boolean end() {
    return policy.end(caller, frame);
  }

  /**
   * Ends a failed attempt; returns whether it timed out. The watch may have interrupted a hedge or
   * a nested call instead of this attempt.
   */
  private boolean endLate(Exception failure) {
    return end()
        || (failure instanceof DeadlineExceededException
            && frame.due() - policy.deadlines().reading() <= 0);
  }

  /**
   * Waits for the next attempt; returns false if there is none. If that attempt is not admitted,
   * the caller gets the failure and not the refusal, which would mean that the call had no effect.
   *
   * @param late whether the attempt was interrupted since its time was over
   * @throws DeadlineExceededException if the attempt timed out and is not retried
   */
  private boolean shouldRetry(Exception failure, boolean late) {
    boolean passing = late;
    try {
      passing = late || policy.passing().test(failure);
    } finally { // the predicate of the application may fail
      leaveAdmission(ending(failure, passing));
    }
    if (passing) {
      RecentCalls recentCalls = policy.recentCalls();
      if (recentCalls.overloaded()) {
        frame.flush();
        recentCalls.throttle();
      }
      if (attempts < mostAttempts
          && policy.retried().test(late ? timedOut(failure) : failure)
          && waitBeforeRetry(failure)
          && enter() == null) {
        return true;
      }
    }
    over(Kind.FAILED, failure);
    if (late) {
      throw timedOut(failure);
    }
    return false;
  }

  private DeadlineExceededException timedOut(Exception failure) {
    return new DeadlineExceededException(
        "call to '%s' timed out on attempt %d".formatted(policy.service(), attempts), failure);
  }

  private static Ending ending(Exception failure, boolean passing) {
    if (passing) {
      return Ending.OVERLOADED;
    }
    return failure instanceof InterruptedException || failure instanceof CancellationException
        ? Ending.IGNORED
        : Ending.ANSWERED;
  }

  private void leaveAdmission(Ending ending) {
    Permit permit = frame.permit;
    if (permit != null) {
      frame.permit = null;
      permit.leave(ending);
    }
  }

  /** Waits for the next attempt; false if there must be none. */
  private boolean waitBeforeRetry(Exception failure) {
    long wait = policy.backoff().waitNanos(attempts, lastWait);
    lastWait = wait;
    wait += UnavailableException.retryAfterNanosIn(failure);
    next = policy.deadlines().reading();
    if (due - next <= wait || isThrottled()) {
      return false;
    }
    RecentCalls recentCalls = policy.recentCalls();
    if (!recentCalls.repeat() && !(frame.flush() && recentCalls.repeat())) {
      policy.tell(Kind.BUDGET_SPENT, attempts, 0, failure);
      return false;
    }
    policy.tell(Kind.RETRIED, attempts, wait, failure);
    return wait == 0 || sleep(wait);
  }

  private boolean isThrottled() {
    RecentCalls recentCalls = policy.recentCalls();
    if (!recentCalls.isThrottling()) {
      return false;
    }
    frame.flush(); // counts the accepted calls now
    return recentCalls.refuses(policy.backoff().chance());
  }

  private boolean sleep(long nanos) {
    long until = host.nanoTime() + nanos;
    if (due - until <= 0) {
      return false;
    }
    try {
      host.signal().awaitUntil(until);
    } catch (InterruptedException interrupted) {
      caller.task.interrupt();
      return false;
    }
    next = host.nanoTime();
    return due - next > 0;
  }

  private void over(Kind kind, @Nullable Throwable failure) {
    if (policy.isObserved()) {
      policy.tell(kind, attempts, host.nanoTime() - begun, failure);
    }
  }
}
