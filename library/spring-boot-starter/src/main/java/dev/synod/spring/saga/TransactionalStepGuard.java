package dev.synod.spring.saga;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.saga.Compensation;
import dev.synod.patterns.saga.StepAction;
import dev.synod.patterns.saga.StepGuard;
import dev.synod.patterns.saga.StepGuard.Precondition;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.spring.transaction.RepeatableTransaction;
import dev.synod.spring.transaction.ThreadTransaction;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs saga steps in Spring transactions, so that each step takes effect once, and never after its
 * compensation. This is the equivalent of {@link StepGuard} for code that uses JPA, {@code
 * JdbcTemplate} or {@code @Transactional} beans. Instances are thread-safe.
 *
 * <pre>{@code
 * Saga.of("order", Order.class)
 *     .step("stock", guard.action(stock::reserve), guard.compensation(stock::release))
 * }</pre>
 *
 * <p>The guard record and the step's effect are written in one transaction: the caller's, or a new
 * one if there is none. Any exception, including a checked exception, rolls the transaction back.
 * So does a database error that ends the transaction, even if the effect catches it. If the effect
 * calls a {@code @Transactional} method that requires a higher isolation level, a transaction that
 * the guard began is rolled back and retried at that level.
 *
 * <p>The starter defines a bean for the primary data source. Create another instance for each
 * additional database.
 */
public final class TransactionalStepGuard {

  private final PlatformTransactionManager transactions;
  private final DataSource database;

  /** The effect of an action or a compensation. */
  @FunctionalInterface
  public interface Effect {

    /** Applies the change, using any Spring API that participates in the current transaction. */
    void run() throws Exception;
  }

  /**
   * An effect that receives the saga's data.
   *
   * @param <T> the type of the saga's data
   */
  @FunctionalInterface
  public interface DataEffect<T> {

    /** Applies the change, using any Spring API that participates in the current transaction. */
    void run(T data) throws Exception;
  }

  /**
   * Creates a guard that uses the default isolation level.
   *
   * @param database the transaction manager's data source, which must contain the {@code
   *     synod_step} table
   */
  public TransactionalStepGuard(PlatformTransactionManager transactions, DataSource database) {
    this.transactions = transactions;
    this.database =
        database instanceof TransactionAwareDataSourceProxy proxy
                && proxy.getTargetDataSource() != null
            ? proxy.getTargetDataSource()
            : database;
  }

  /**
   * Runs the effect of an action, unless it has already run.
   *
   * @param key the string form of the {@link StepKey}, as a remote participant receives it
   * @return {@code true} if this call ran the effect
   * @throws StepRefusedException if the step has already been compensated
   * @throws Exception if the effect or the database fails
   */
  public boolean once(String key, Effect effect) throws Exception {
    return within(key, StepGuard::begins, effect);
  }

  /**
   * Runs the effect of an action, unless it has already run.
   *
   * @see #once(String, Effect)
   */
  public boolean once(StepKey key, Effect effect) throws Exception {
    return once(key.toString(), effect);
  }

  /**
   * Runs the effect of a compensation, if the action took effect and has not been compensated yet.
   * Afterward, the action can no longer take effect.
   *
   * @return {@code true} if this call ran the effect
   * @throws Exception if the effect or the database fails
   */
  public boolean undo(String key, Effect effect) throws Exception {
    return within(key, StepGuard::undoes, effect);
  }

  /**
   * Runs the effect of a compensation, if the action took effect and has not been compensated yet.
   *
   * @see #undo(String, Effect)
   */
  public boolean undo(StepKey key, Effect effect) throws Exception {
    return undo(key.toString(), effect);
  }

  /** Returns an action that runs the effect once and leaves the saga's data unchanged. */
  public <T> StepAction<T> action(DataEffect<T> effect) {
    return (data, key) -> {
      once(key, () -> effect.run(data));
      return data;
    };
  }

  /** Returns a compensation that runs an effect if the action took effect. */
  public <T> Compensation<T> compensation(DataEffect<T> effect) {
    return (data, key) -> undo(key, () -> effect.run(data));
  }

  private boolean within(String key, Precondition precondition, Effect effect) throws Exception {
    Scope outside = ThreadTransaction.leaveIfEnded("TransactionalStepGuard");
    try (outside) {
      boolean applied =
          RepeatableTransaction.run(
              transactions,
              "saga step " + key,
              this::managedDatabase,
              connection -> StepGuard.apply(connection, key, precondition, same -> effect.run()));
      if (!TransactionSynchronizationManager.hasResource(database)) { // The transaction has ended.
        StepGuard.cleanUp(database::getConnection, key);
      }
      return applied;
    }
  }

  private DataSource managedDatabase() {
    if (!TransactionSynchronizationManager.hasResource(database)) {
      throw new IllegalTransactionStateException(
          "The transaction manager does not manage the guard's data source. Create the"
              + " TransactionalStepGuard with the data source of that manager.");
    }
    return database;
  }
}
