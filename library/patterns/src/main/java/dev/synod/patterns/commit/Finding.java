package dev.synod.patterns.commit;

/** A transaction in doubt that recovery found, and what it did. */
public sealed interface Finding {

  /** The name of the participant. */
  String participant();

  /** It was in doubt, and recovery ended it according to the decision. */
  record Ended(InDoubt part, Decision decision) implements Finding {
    @Override
    public String participant() {
      return part.participant();
    }
  }

  /**
   * Recovery will try again: the coordinator may be alive, or a participant or the store did not
   * answer.
   */
  record Waiting(InDoubt part, String reason) implements Finding {
    @Override
    public String participant() {
      return part.participant();
    }
  }

  /**
   * The store has no decision, and no proof that none was made: the transaction belongs to another
   * store, or is too old. An operator has to {@linkplain Recovery#decide decide}.
   */
  record Undecidable(InDoubt part) implements Finding {
    @Override
    public String participant() {
      return part.participant();
    }
  }

  /**
   * An operator ended a participant's part manually, against the decision. The data needs a manual
   * repair.
   */
  record Heuristic(TransactionId transaction, String participant, Decision decision)
      implements Finding {}

  /**
   * A participant has ended its part of a committed transaction, but does not report how. It has
   * committed, unless an operator ended the part manually.
   */
  record Unconfirmed(TransactionId transaction, String participant) implements Finding {}

  /** A participant did not report its transactions in doubt. */
  record Unreachable(String participant, String reason) implements Finding {}
}
