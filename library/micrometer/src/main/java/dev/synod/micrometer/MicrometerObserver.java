package dev.synod.micrometer;

import dev.synod.patterns.observation.Activity;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.observation.TransactionEvent.Ending;
import dev.synod.patterns.observation.UnresolvedRequests;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * An {@link Observer} that records Micrometer counters, timers and observations. The package
 * documentation lists the meters.
 */
public final class MicrometerObserver implements Observer {

  /** The default maximum number of distinct values of the {@code name} tag. */
  public static final int NAMES = 100;

  private static final String NAME = "name";
  private static final String OUTCOME = "outcome";

  private final MeterRegistry meters;
  private final ObservationRegistry observations;
  private final UnaryOperator<String> names;

  /** Queues have their own limit, so that many lock names do not push them under "other". */
  private final UnaryOperator<String> queues = new LimitedNames(NAMES);

  /**
   * Creates an observer that uses the first 100 names as tag values and groups all later names
   * under {@code other}.
   *
   * @param meters the registry for counters and timers
   * @param observations the registry for observations, or {@code ObservationRegistry.NOOP} to
   *     disable them
   */
  public MicrometerObserver(MeterRegistry meters, ObservationRegistry observations) {
    this(meters, observations, new LimitedNames(NAMES));
  }

  /**
   * Creates an observer with a custom mapping from names to tag values.
   *
   * @param meters the registry for counters and timers
   * @param observations the registry for observations, or {@code ObservationRegistry.NOOP} to
   *     disable them
   * @param names maps a resource, election or scope name to a low-cardinality tag value
   */
  public MicrometerObserver(
      MeterRegistry meters, ObservationRegistry observations, UnaryOperator<String> names) {
    this.meters = meters;
    this.observations = observations;
    this.names = names;
  }

  @Override
  public void happened(Event event) {
    switch (event) {
      case Event.LockAcquired(String resource, long token, long waitedNanos) ->
          waited(resource, "acquired", waitedNanos);
      case Event.LockTimedOut(String resource, long waitedNanos) ->
          waited(resource, "timed-out", waitedNanos);
      case Event.LockReleased(String resource, long token, long heldNanos) ->
          meters
              .timer("synod.lock.held", NAME, names.apply(resource))
              .record(Duration.ofNanos(heldNanos));
      case Event.LeaseRenewed(String resource, long token) ->
          count("synod.lease.renewed", resource);
      case Event.LeaseLost(String resource, long token, String reason) ->
          count("synod.lease.lost", resource);
      case Event.StaleTokenRefused(String resource, long token) ->
          count("synod.guard.refused", resource);
      case Event.Elected(String election, long epoch) -> changed(election, "began");
      case Event.LeadershipEnded(String election, long epoch, String reason) ->
          changed(election, "ended");
      case Event.ActionCompleted(String scope, long token) -> requested(scope, "completed");
      case Event.ActionReleased(String scope, long token) -> requested(scope, "released");
      case Event.OutcomeUnknown(String scope, long token) -> requested(scope, "unknown");
      case Event.Replayed(String scope) -> requested(scope, "replayed");
      case Event.Conflicted(String scope) -> requested(scope, "conflicted");
      case Event.FingerprintMismatched(String scope) -> requested(scope, "mismatched");
      case Event.StoreUncertain(String key, String reason) ->
          meters.counter("synod.store.uncertain").increment();
    }
  }

  @Override
  public void happened(TransactionEvent event) {
    switch (event) {
      case TransactionEvent.SagaEnded(String saga, Ending ending, long nanos) ->
          meters
              .timer("synod.saga", NAME, names.apply(saga), OUTCOME, word(ending))
              .record(Duration.ofNanos(nanos));
      case TransactionEvent.SagaParked(String saga, String step) ->
          stepped("synod.saga.parked", saga, step);
      case TransactionEvent.StepFailed(String saga, String step, String reason) ->
          stepped("synod.saga.step.failed", saga, step);
      case TransactionEvent.SagaTakenOver(String saga) -> count("synod.saga.taken.over", saga);
      case TransactionEvent.SagaUnreadable(String saga, String key, String reason) ->
          count("synod.saga.unreadable", saga);
      case TransactionEvent.CommitEnded(Ending ending, long nanos) ->
          meters.timer("synod.commit", OUTCOME, word(ending)).record(Duration.ofNanos(nanos));
      case TransactionEvent.DoubtFound(String participant, String finding) ->
          meters
              .counter("synod.commit.doubt", NAME, names.apply(participant), "finding", finding)
              .increment();
    }
  }

  @Override
  public void happened(SkippedOccurrences event) {
    String reason = event.reason().name().toLowerCase(Locale.ROOT);
    meters
        .counter("synod.task.skipped", NAME, queues.apply(event.queue()), "reason", reason)
        .increment((double) event.count());
  }

  @Override
  public void happened(UnresolvedRequests event) {
    meters.counter("synod.idempotency.reminders").increment();
  }

  @Override
  public void happened(TaskEvent event) {
    String queue = queues.apply(event.queue());
    switch (event) {
      case TaskEvent.Succeeded succeeded -> attempted(queue, "succeeded", succeeded.nanos());
      case TaskEvent.Failed failed -> attempted(queue, "failed", failed.nanos());
      case TaskEvent.Postponed postponed -> attempted(queue, "postponed", postponed.nanos());
      case TaskEvent.DeadLettered dead ->
          meters.counter("synod.task.dead.lettered", NAME, queue).increment();
      case TaskEvent.LeaseLost lost ->
          meters.counter("synod.task.lease.lost", NAME, queue).increment();
      case TaskEvent.CanceledIdReused reused -> {} // This is only logged.
    }
  }

  private void attempted(String queue, String outcome, long nanos) {
    meters.timer("synod.task", NAME, queue, OUTCOME, outcome).record(Duration.ofNanos(nanos));
  }

  private static String word(Ending ending) {
    return ending.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private void stepped(String meter, String saga, String step) {
    meters.counter(meter, NAME, names.apply(saga), "step", names.apply(step)).increment();
  }

  private void waited(String resource, String outcome, long nanos) {
    meters
        .timer("synod.lock.wait", NAME, names.apply(resource), OUTCOME, outcome)
        .record(Duration.ofNanos(nanos));
  }

  private void changed(String election, String change) {
    meters
        .counter("synod.election.changes", NAME, names.apply(election), "change", change)
        .increment();
  }

  private void requested(String scope, String outcome) {
    meters
        .counter("synod.idempotency.requests", NAME, names.apply(scope), OUTCOME, outcome)
        .increment();
  }

  private void count(String meter, String name) {
    meters.counter(meter, NAME, names.apply(name)).increment();
  }

  @Override
  public Span beginTask(String queue, String id, int attempt) {
    return started(
        Observation.createNotStarted("synod.task.attempt", observations)
            .lowCardinalityKeyValue(NAME, queues.apply(queue))
            .highCardinalityKeyValue("id", id)
            .highCardinalityKeyValue("attempt", Integer.toString(attempt)));
  }

  @Override
  public Span begin(Activity activity) {
    return started(of(activity));
  }

  private static Span started(Observation observation) {
    observation.start();
    Observation.Scope scope = observation.openScope();
    return failure -> {
      scope.close();
      if (failure != null) {
        observation.error(failure);
      }
      observation.stop();
    };
  }

  private Observation of(Activity activity) {
    return switch (activity) {
      case Activity.LockWait(String resource) -> named("synod.lock.waiting", resource);
      case Activity.GuardedWork(String resource, long token) ->
          withToken(named("synod.guarded.work", resource), token);
      case Activity.Leadership(String election, long epoch) ->
          withToken(named("synod.leadership", election), epoch);
      case Activity.IdempotentAction(String scope, long token) ->
          withToken(named("synod.idempotent.action", scope), token);
    };
  }

  private Observation named(String observation, String name) {
    return Observation.createNotStarted(observation, observations)
        .lowCardinalityKeyValue(NAME, names.apply(name));
  }

  private static Observation withToken(Observation observation, long token) {
    return observation.highCardinalityKeyValue("token", Long.toString(token));
  }
}
