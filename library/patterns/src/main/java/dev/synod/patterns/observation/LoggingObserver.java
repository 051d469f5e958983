package dev.synod.patterns.observation;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Logs events that need attention, and failures of background work. */
record LoggingObserver(System.Logger log) implements Observer {

  @Override
  public void happened(Event event) {
    switch (event) {
      case Event.LeaseLost lost -> log.log(Level.WARNING, lost);
      case Event.StaleTokenRefused refused -> log.log(Level.WARNING, refused);
      case Event.OutcomeUnknown unknown -> log.log(Level.WARNING, unknown);
      default -> log.log(Level.DEBUG, event);
    }
  }

  @Override
  public void happened(TransactionEvent event) {
    switch (event) {
      case TransactionEvent.SagaParked parked -> log.log(Level.WARNING, parked);
      case TransactionEvent.SagaUnreadable unreadable -> log.log(Level.WARNING, unreadable);
      default -> log.log(Level.DEBUG, event);
    }
  }

  @Override
  public void happened(TransactionEvent.StepFailed event, Throwable failure) {
    log.log(Level.WARNING, event.toString(), failure);
  }

  @Override
  public void happened(UnresolvedRequests event) {
    log.log(Level.WARNING, event.message());
  }

  @Override
  public void happened(TaskEvent event) {
    switch (event) {
      case TaskEvent.Succeeded succeeded -> log.log(Level.DEBUG, succeeded);
      case TaskEvent.Postponed postponed -> log.log(Level.DEBUG, postponed);
      case TaskEvent.Failed failed -> log.log(Level.WARNING, failed.message(), failed.failure());
      case TaskEvent.DeadLettered dead -> log.log(Level.ERROR, dead.message());
      case TaskEvent.LeaseLost lost -> log.log(Level.WARNING, lost.message());
      case TaskEvent.CanceledIdReused reused -> log.log(Level.WARNING, reused.message());
    }
  }

  @Override
  public void happened(SkippedOccurrences event) {
    log.log(Level.WARNING, event.message());
  }

  @Override
  public Span begin(Activity activity) {
    return switch (activity) {
      case Activity.Leadership leadership -> failure -> failed(leadership, failure);
      case Activity.IdempotentAction action -> failure -> failed(action, failure);
      case Activity.LockWait toCaller -> failure -> {};
      case Activity.GuardedWork toCaller -> failure -> {};
    };
  }

  private void failed(Activity activity, @Nullable Throwable failure) {
    if (failure != null) {
      log.log(Level.WARNING, activity + " failed", failure);
    }
  }
}
