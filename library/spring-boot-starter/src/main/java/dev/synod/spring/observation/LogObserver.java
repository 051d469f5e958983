package dev.synod.spring.observation;

import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.observation.UnresolvedRequests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs events that need attention. */
final class LogObserver implements Observer {

  private static final Logger LOG = LoggerFactory.getLogger(LogObserver.class);

  @Override
  public void happened(Event event) {
    switch (event) {
      case Event.LeaseLost(String resource, long token, String reason) ->
          LOG.warn("Lost the lease on '{}' while it was in use: {}", resource, reason);
      case Event.StaleTokenRefused(String resource, long token) ->
          LOG.warn(
              "Rejected a write to '{}' with stale fencing token {}: the client no longer holds the"
                  + " lock",
              resource,
              token);
      case Event.OutcomeUnknown(String scope, long token) ->
          LOG.warn(
              "The outcome of a request in scope '{}' is unknown and must be reconciled", scope);
      case Event.Elected(String election, long epoch) ->
          LOG.info("Elected leader of '{}' in epoch {}", election, epoch);
      case Event.LeadershipEnded(String election, long epoch, String reason) ->
          LOG.info("No longer the leader of '{}': {}", election, reason);
      case Event.StoreUncertain(String key, String reason) ->
          LOG.debug("No response from the store for '{}', retrying: {}", key, reason);
      default -> {} // ordinary events, which metrics count
    }
  }

  @Override
  public void happened(TransactionEvent event) {
    switch (event) {
      case TransactionEvent.SagaParked(String saga, String step) ->
          LOG.error("Saga '{}' is parked at step '{}' and requires operator action", saga, step);
      case TransactionEvent.SagaUnreadable(String saga, String key, String reason) ->
          LOG.error("Cannot resume saga '{}': {}", key, reason);
      case TransactionEvent.SagaTakenOver(String saga) ->
          LOG.info("Taking over saga '{}' after its lease expired", saga);
      case TransactionEvent.StepFailed(String saga, String step, String reason) ->
          LOG.debug("Step '{}' of saga '{}' failed: {}", step, saga, reason);
      default -> {} // ordinary events, which metrics count
    }
  }

  @Override
  public void happened(TaskEvent event) {
    switch (event) {
      case TaskEvent.Failed failed -> LOG.warn("{}", failed.message(), failed.failure());
      case TaskEvent.DeadLettered dead -> LOG.error("{}", dead.message());
      case TaskEvent.LeaseLost lost -> LOG.warn("{}", lost.message());
      case TaskEvent.CanceledIdReused reused -> LOG.warn("{}", reused.message());
      default -> {} // ordinary events, which metrics count
    }
  }

  @Override
  public void happened(SkippedOccurrences event) {
    LOG.warn("{}", event.message());
  }

  @Override
  public void happened(UnresolvedRequests event) {
    LOG.warn("{}", event.message());
  }

  @Override
  public void happened(TransactionEvent.StepFailed event, Throwable failure) {
    LOG.info("Step '{}' of saga '{}' failed", event.step(), event.saga(), failure);
  }
}
