package dev.synod.patterns.saga;

import dev.synod.patterns.host.LibraryStep;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;

/** Reports the events of one run of a saga to the observer. */
final class SagaEvents {

  private final Leases leases;
  private final String saga;
  private final long began;

  SagaEvents(Leases leases, String saga) {
    this.leases = leases;
    this.saga = saga;
    this.began = leases.host().nanoTime();
  }

  /** A refusal that undoes the saga is an ordinary outcome, which needs no stack trace. */
  void failed(StepFailure failure, boolean turnsBack) {
    var event = new TransactionEvent.StepFailed(saga, failure.step(), failure.reason());
    if (turnsBack && failure.isRefusal()) {
      leases.observer().happened(event);
    } else {
      leases.observer().happened(event, failure.thrown());
    }
  }

  /** An attempt has left no result and no exception. */
  void unfinished(String step, String reason) {
    leases.observer().happened(new TransactionEvent.StepFailed(saga, step, reason));
  }

  /** The saga has finished or was parked. */
  void ended(Progress last) {
    if (!last.phase().isOver()) {
      LibraryStep.Kind.PARKS_SAGA.report(saga, last.step());
    }
    long nanos = leases.host().nanoTime() - began;
    leases
        .observer()
        .happened(
            switch (last.phase()) {
              case COMPLETED ->
                  new TransactionEvent.SagaEnded(saga, TransactionEvent.Ending.COMMITTED, nanos);
              case COMPENSATED ->
                  new TransactionEvent.SagaEnded(saga, TransactionEvent.Ending.ROLLED_BACK, nanos);
              case PARKED_FORWARD, PARKED_BACKWARD ->
                  new TransactionEvent.SagaParked(saga, last.step());
              case FORWARD, BACKWARD ->
                  throw new IllegalStateException("the saga is still running");
            });
  }
}
