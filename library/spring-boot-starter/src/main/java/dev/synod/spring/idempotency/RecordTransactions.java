package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.lease.Leases;
import java.util.concurrent.Callable;

/**
 * Commits the record of a call together with its effects. It refers to no class of spring-tx, which
 * is optional.
 */
interface RecordTransactions {

  /**
   * Returns the transactions of a method, or throws {@link dev.synod.spring.StartRefusedException}.
   */
  Boundary of(AnnotatedMethod method);

  /** The transactions of one method. */
  interface Boundary {

    /** Commits if the work returns, and rolls back if it throws. It may run the work again. */
    <T> T run(Work<T> work) throws Exception;
  }

  /** A call with its record. */
  interface Work<T> {
    T run(Attempt attempt) throws Exception;
  }

  /** One transaction. The defaults suit an attempt without a database. */
  interface Attempt {

    /** Returns the instance that writes its records in this transaction. */
    Idempotency idempotency();

    /** Runs a call that has no key, and fails if the database has ended the transaction. */
    default <T> T runWithoutRecord(Callable<T> call) throws Exception {
      return call.call();
    }

    /** Sends the pending changes of an ORM to the database, unless the attempt has failed. */
    default void flushChanges() {}

    /** Marks the attempt as failed, and returns whether the work will run again. */
    default boolean fail(Exception failure) {
      return false;
    }

    /** Returns whether the transaction can no longer commit. */
    default boolean isRollbackOnly() {
      return false;
    }

    /** Runs a callback once the transaction has committed, which may be after the call. */
    default void onCommit(Runnable callback) {
      callback.run();
    }
  }

  /** Returns the stand-in for test slices without a database, where a failed call runs again. */
  static RecordTransactions withoutDatabase(Leases leases, IdempotencyOptions options) {
    Idempotency idempotency =
        new Idempotency(
            leases,
            options.withRecovery(Recovery.RUN_AGAIN),
            failure -> FailureClassifier.Meaning.RETRYABLE);
    return method ->
        new Boundary() {
          @Override
          public <T> T run(Work<T> work) throws Exception {
            return work.run(() -> idempotency);
          }
        };
  }
}
