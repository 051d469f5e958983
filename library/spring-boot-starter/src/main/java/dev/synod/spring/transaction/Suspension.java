package dev.synod.spring.transaction;

import dev.synod.patterns.framework.Scope;
import java.util.ArrayDeque;
import java.util.Deque;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Suspends the transactions of the calling thread, as {@code NOT_SUPPORTED} does. */
final class Suspension implements Scope {

  private static final TransactionDefinition NONE_ACTIVE =
      new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);

  private final Deque<Runnable> resumptions = new ArrayDeque<>();

  private static final class Commit implements TransactionSynchronization {

    private boolean done;

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      done = true;
    }
  }

  private Suspension() {}

  /**
   * Suspends a transaction that is read-only or has ended, and rejects any other. Suspending an
   * open read-write transaction would hide its rows from the work, block the work on its row locks,
   * and leave the work committed after its rollback.
   */
  static Scope ofReadOnly(String operation) {
    if (TransactionSynchronizationManager.isActualTransactionActive()
        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
        && !hasEnded()) {
      throw new IllegalStateException(
          ("%s cannot be called inside %s, because a rollback would not undo its effects. Call it"
                  + " outside @Transactional and @Idempotent(inTransaction = true), and move the"
                  + " transaction's writes into the saga or two-phase commit.")
              .formatted(operation, currentTransaction()));
    }
    return TransactionSynchronizationManager.isActualTransactionActive()
        ? ofAny(operation)
        : Scope.NONE;
  }

  /** Suspends a transaction that has ended, and leaves any other as it is. */
  static Scope ofEnded(String operation) {
    return TransactionSynchronizationManager.isActualTransactionActive() && hasEnded()
        ? ofAny(operation)
        : Scope.NONE;
  }

  /** Lets the callbacks after the current transaction's commit find out that it has ended. */
  static void watchCommit() {
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new Commit());
    }
  }

  /** Spring still reports a transaction as active while it runs the callbacks after its end. */
  static boolean hasEnded() {
    return isInAfterCompletion()
        || TransactionSynchronizationManager.getSynchronizations().stream()
            .anyMatch(each -> each instanceof Commit commit && commit.done);
  }

  /** This is where {@code @TransactionalEventListener} methods run. */
  private static boolean isInAfterCompletion() {
    return TransactionSynchronizationManager.isActualTransactionActive()
        && !TransactionSynchronizationManager.isSynchronizationActive();
  }

  /** Suspends any transaction. Synchronization is active afterwards if there is a manager. */
  static Scope ofAny(String operation) {
    String transaction = currentTransaction();
    Suspension suspension = new Suspension();
    if (isInAfterCompletion()) {
      // Spring resumes the resources but not this flag, so the next call would not suspend them.
      suspension.resumptions.push(
          () -> TransactionSynchronizationManager.setActualTransactionActive(true));
    }
    try {
      // Spring does not tell which manager owns the transaction. For the others this does nothing.
      for (PlatformTransactionManager manager :
          TransactionBeans.all(PlatformTransactionManager.class)) {
        TransactionStatus status = manager.getTransaction(NONE_ACTIVE);
        suspension.resumptions.push(() -> manager.commit(status));
      }
      if (TransactionSynchronizationManager.isActualTransactionActive()) {
        throw new IllegalStateException(
            "%s cannot suspend %s, because its transaction manager is not a bean."
                .formatted(operation, transaction));
      }
      return suspension;
    } catch (RuntimeException failure) {
      suspension.close();
      throw failure;
    }
  }

  private static String currentTransaction() {
    String name = TransactionSynchronizationManager.getCurrentTransactionName();
    return name == null ? "a Spring transaction" : "the transaction of " + name;
  }

  @Override
  public void close() {
    while (!resumptions.isEmpty()) {
      resumptions.pop().run();
    }
  }
}
