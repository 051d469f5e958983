package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.RecordForm;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Progress.Phase;
import dev.synod.patterns.saga.SagaMessage.Signal;
import dev.synod.patterns.saga.SagaMessage.Timer;
import dev.synod.patterns.saga.StoredWaits.Waiting;
import dev.synod.patterns.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides how a saga at a wait continues. The caller writes the result, on the condition that the
 * entry has not changed.
 *
 * <p>The entry and the queue can be in different databases, so their order matters. The saga first
 * records that it has reached the wait, under an ordinary lease. It then looks for an early signal
 * and adds the timer, and only then writes the waiting entry. A crash in between ends the lease,
 * and recovery repeats these steps. A signal cannot be overlooked: either it was committed before
 * the saga looked, or its handler finds the saga at the wait and tries again shortly.
 *
 * @param progress at the wait, in the given definition
 */
record WaitAttempt<T>(
    Leases leases,
    SagaQueue queue,
    Saga<T> saga,
    Step.Pause<T> step,
    String id,
    Progress progress) {

  /** Begins the wait, unless it is already over. */
  Progress arrive() {
    return orParked(this::begin);
  }

  /** Ends the wait with its signal. */
  Progress receive(Signal signal) {
    return orParked(() -> received(signal));
  }

  /** Ends the wait at its deadline, unless a signal was first. */
  Progress expire() {
    return orParked(this::expired);
  }

  /** A function of the application that fails here would fail again, so nothing is retried. */
  private Progress orParked(Supplier<Progress> decision) {
    try {
      return decision.get();
    } catch (StoreException | HandOverException failure) {
      throw failure;
    } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError broken) {
      StepFailure failure = new StepFailure(step.name(), broken);
      new SagaEvents(leases, saga.name()).failed(failure, false);
      queue.manual().ifPresent(test -> test.failed(id, 1, failure));
      return progress
          .because(step.name() + ": " + failure.reason())
          .at(Phase.PARKED_FORWARD, progress.index());
    }
  }

  private Optional<String> signalName() {
    return step.until().signal().map(Wait.Signal::name);
  }

  private Progress begin() {
    if (signalName().filter(progress.waits()::hasReceived).isPresent()) {
      return progress.advanced();
    }
    Optional<StoredTask> decided = signalName().flatMap(name -> queue.findSignal(id, name));
    Optional<Signal> early = decided.flatMap(this::usable);
    if (early.isPresent()) {
      return orWaiting(() -> received(early.get()), () -> deferred(decided.orElseThrow()));
    }
    if (decided.map(queue::message).filter(SagaMessage.Closed.class::isInstance).isPresent()) {
      return orWaiting(
          this::timedOut, () -> waiting(Duration.ZERO, queue.timeOfDay(leases.host())));
    }
    Optional<Instant> now = queue.timeOfDay(leases.host());
    Duration delay = step.until().delay(data(), now);
    saga.waits().checkWindow(saga.compensationWindow(), step, delay);
    return delay.isZero()
        ? orWaiting(this::expired, () -> waiting(delay, now))
        : waiting(delay, now);
  }

  /** If only another version can end the wait, it begins, and its tasks go to any process. */
  private static Progress orWaiting(Supplier<Progress> end, Supplier<Progress> begin) {
    try {
      return end.get();
    } catch (HandOverException lossy) {
      return begin.get();
    }
  }

  private Progress deferred(StoredTask signal) {
    queue.makeDue(signal);
    Optional<Instant> now = queue.timeOfDay(leases.host());
    return waiting(step.until().delay(data(), now), now);
  }

  private Progress waiting(Duration delay, Optional<Instant> now) {
    String token = Long.toHexString(leases.host().randomLong());
    queue.startTimer(new Timer(id, step.name(), token), delay);
    Optional<Instant> deadline = now.map(start -> start.plus(delay));
    Waiting waiting =
        new Waiting(step.name(), token, deadline, step.until().signal().map(Wait.Signal::form));
    return progress.at(Phase.FORWARD, progress.index()).waits().beginning(waiting);
  }

  /**
   * The signal in a task, unless an operator has canceled it. A dead letter counts, because it came
   * before its saga began. An older one could belong to an earlier saga that has left no trace.
   */
  private Optional<Signal> usable(StoredTask task) {
    boolean stale = task.state() == TaskState.DEAD && task.age().compareTo(StepGuard.KEPT) >= 0;
    return !SagaQueue.isFinished(task) && !stale && queue.message(task) instanceof Signal signal
        ? Optional.of(signal)
        : Optional.empty();
  }

  private Progress expired() {
    return signalName()
        .flatMap(name ->
            progress.waits().signalsFrom(progress.index() + 1).contains(name)
                ? queue.findSignal(id, name)
                : queue.close(id, name))
        .flatMap(this::usable)
        .map(this::received)
        .orElseGet(this::timedOut);
  }

  private Progress received(Signal signal) {
    Optional<RecordForm> form = progress.waits().current().flatMap(Waiting::form);
    var data = new SagaData<>(saga.codec(), progress).stored();
    Progress merged = holding(step.until().signal().orElseThrow().merged(data, signal, form));
    if (!signal.operator().isEmpty()) {
      merged = merged.after("signal %s: %s".formatted(step.name(), signal.operator()));
    }
    return merged.waits().receiving(signal.name()).advanced();
  }

  private Progress timedOut() {
    String reason =
        "%s: timed out waiting for signal '%s'".formatted(step.name(), signalName().orElse(""));
    return step.until()
        .onTimeout()
        .map(continuation -> holding(continuation.apply(data())).advanced())
        .orElseGet(() -> progress.undoing(progress.index() - 1, reason));
  }

  private T data() {
    return saga.codec().decode(progress.data(), progress.version());
  }

  private Progress holding(T result) {
    Objects.requireNonNull(result, "the function returned null");
    Progress next = new SagaData<>(saga.codec(), progress).replacedBy(result);
    next.check(leases.store().capabilities().limits());
    saga.codec().decode(next.data(), next.version());
    return next;
  }
}
