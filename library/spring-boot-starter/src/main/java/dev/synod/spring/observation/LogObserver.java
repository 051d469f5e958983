package dev.synod.spring.observation;

import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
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
          LOG.warn("'{}' was lost while its holder was at work: {}", resource, reason);
      case Event.StaleTokenRefused(String resource, long token) ->
          LOG.warn(
              "'{}' refused a client that had lost its lock, with fencing token {}",
              resource,
              token);
      case Event.OutcomeUnknown(String scope, long token) ->
          LOG.warn("It is unknown whether a request had its effect; reconcile '{}'", scope);
      case Event.Elected(String election, long epoch) ->
          LOG.info("This instance leads '{}', epoch {}", election, epoch);
      case Event.LeadershipEnded(String election, long epoch, String reason) ->
          LOG.info("This instance leads '{}' no more: {}", election, reason);
      case Event.StoreUncertain(String key, String reason) ->
          LOG.debug("The store did not answer for '{}', and is asked again: {}", key, reason);
      default -> {} // ordinary events, which metrics count
    }
  }

  @Override
  public void happened(TransactionEvent event) {
    switch (event) {
      case TransactionEvent.SagaParked(String saga, String step) ->
          LOG.error("A saga '{}' waits for an operator at step '{}'", saga, step);
      case TransactionEvent.SagaUnreadable(String saga, String key, String reason) ->
          LOG.error("The saga '{}' cannot be continued: {}", key, reason);
      case TransactionEvent.SagaTakenOver(String saga) ->
          LOG.info("Goes on with a saga '{}' whose process has ended", saga);
      case TransactionEvent.StepFailed(String saga, String step, String reason) ->
          LOG.debug(
              "Step '{}' of a saga '{}' refused, so that it is undone: {}", step, saga, reason);
      default -> {} // ordinary events, which metrics count
    }
  }

  @Override
  public void happened(UnresolvedRequests event) {
    LOG.warn("{}", event.message());
  }

  @Override
  public void happened(TransactionEvent.StepFailed event, Throwable failure) {
    LOG.info("Step '{}' of a saga '{}' has failed", event.step(), event.saga(), failure);
  }
}
