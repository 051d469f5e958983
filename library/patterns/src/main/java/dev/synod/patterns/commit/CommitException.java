package dev.synod.patterns.commit;

import org.jspecify.annotations.Nullable;

/** A transaction was rolled back, or its outcome is unknown. */
public final class CommitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String transaction;
  private final Outcome outcome;

  /** The outcome of the transaction. */
  public enum Outcome {
    /** Rolled back everywhere, now or later by recovery. The caller may retry it. */
    ROLLED_BACK,
    /**
     * The outcome is still unknown. Recovery ends the transaction the same way everywhere, and
     * {@link TwoPhaseCommit#decision} returns the decision. With a single participant there is no
     * stored decision, and only its data show the outcome.
     */
    UNDECIDED,
    /** An operator ended a part manually, against the decision. The data needs a manual repair. */
    HEURISTIC
  }

  CommitException(
      TransactionId transaction, Outcome outcome, String reason, @Nullable Throwable cause) {
    super("transaction %s: %s".formatted(transaction, reason), cause);
    this.transaction = transaction.toString();
    this.outcome = outcome;
  }

  /** The id of the transaction. */
  public TransactionId transaction() {
    return TransactionId.parse(transaction);
  }

  /** The outcome of the transaction. */
  public Outcome outcome() {
    return outcome;
  }
}
