package dev.synod.patterns.observation;

/**
 * An event of a saga or a two-phase commit. The application names sagas, steps and participants, so
 * observers can use them as labels. Keys and reasons are for logs.
 */
public sealed interface TransactionEvent {

  /** How a transaction ended, as far as its process knows. */
  enum Ending {
    /** Committed, or completed. */
    COMMITTED,
    /** Rolled back, or compensated. */
    ROLLED_BACK,
    /** Still unknown; recovery ends it. */
    UNDECIDED,
    /** An operator has ended a part manually, against the decision. */
    HEURISTIC
  }

  /**
   * A saga has ended.
   *
   * @param saga the name of its definition
   * @param ending committed or rolled back
   * @param nanos since this process began it, or took it over
   */
  record SagaEnded(String saga, Ending ending, long nanos) implements TransactionEvent {}

  /**
   * A saga waits for an operator. Recovery repeats this once a day.
   *
   * @param saga the name of its definition
   * @param step that has failed too often, or its compensation
   */
  record SagaParked(String saga, String step) implements TransactionEvent {}

  /**
   * A process has taken over a saga of another one.
   *
   * @param saga the name of its definition
   */
  record SagaTakenOver(String saga) implements TransactionEvent {}

  /**
   * A step of a saga, or its compensation, failed or refused.
   *
   * @param saga the name of its definition
   * @param step that failed
   * @param reason a human-readable explanation
   */
  record StepFailed(String saga, String step, String reason) implements TransactionEvent {}

  /**
   * Recovery skipped a saga that it cannot read or migrate.
   *
   * @param saga the name of its definition
   * @param key of its entry
   * @param reason a human-readable explanation
   */
  record SagaUnreadable(String saga, String key, String reason) implements TransactionEvent {}

  /**
   * A two-phase commit has ended for its coordinator.
   *
   * @param ending the outcome that the coordinator reports
   * @param nanos since it began
   */
  record CommitEnded(Ending ending, long nanos) implements TransactionEvent {}

  /**
   * Recovery found a part of a two-phase commit in doubt, or a participant did not answer.
   *
   * @param participant whose part
   * @param finding the name of the type of finding
   */
  record DoubtFound(String participant, String finding) implements TransactionEvent {}
}
