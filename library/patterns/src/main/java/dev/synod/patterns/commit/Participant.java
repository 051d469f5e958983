package dev.synod.patterns.commit;

import java.util.List;
import java.util.Optional;

/**
 * A resource manager, such as a database: it prepares its part of a transaction, and then commits
 * or rolls back as the coordinator decides. Any method may throw a {@link RuntimeException} if the
 * resource does not answer; the outcome is then unknown. Thread-safe.
 *
 * @param <R> the resource that the work uses, such as a connection
 */
public interface Participant<R> {

  /**
   * Its name in decisions and logs: 1 to 40 letters, digits, dots, hyphens and underscores. It must
   * be the same in every process, and must not change while transactions are in doubt.
   */
  String name();

  /** Begins its part of a transaction, at most one per transaction. */
  Branch<R> begin(TransactionId transaction);

  /** Lists prepared transactions that have not ended, of all processes. */
  List<InDoubt> inDoubt();

  /**
   * Ends a prepared part, also of another process.
   *
   * @return whether it was prepared; if not, it has ended before, or never began
   */
  boolean end(TransactionId transaction, Decision decision);

  /**
   * How a prepared part ended, to detect manual changes.
   *
   * @param receipt from the vote of the part
   * @return empty if it has not ended, or if the participant cannot tell
   */
  default Optional<Decision> outcome(String receipt) {
    return Optional.empty();
  }
}
