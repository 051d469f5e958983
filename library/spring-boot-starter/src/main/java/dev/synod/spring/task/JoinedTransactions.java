package dev.synod.spring.task;

import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.TransactionWork;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskTransactions;
import dev.synod.spring.transaction.ThreadTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Adds and cancels tasks in the calling thread's Spring transaction. If the thread has a
 * transaction that would not commit the change, the call fails instead of committing separately.
 */
final class JoinedTransactions implements TaskTransactions {

  private static final String ENDED =
      "the transaction has already ended, so the change would never commit. Call it before the"
          + " commit, for example from an @EventListener or a"
          + " @TransactionalEventListener(phase = BEFORE_COMMIT), or in a REQUIRES_NEW transaction";
  private static final String FOREIGN =
      "the current transaction does not use the database that holds the tasks, or its transaction"
          + " manager is not a JDBC or JPA transaction manager bean. Use a transaction on that"
          + " database, set synod.tasks.data-source, or pass a connection with in(connection)";
  private static final String TENANT =
      "the current transaction uses a database or schema that no worker polls. If Hibernate"
          + " switches schemas for tenants, set synod.store.schema; if it switches databases,"
          + " create TaskQueues for each tenant and pass the connection with in(connection)";
  private static final String KAFKA =
      "the thread has a Kafka transaction but no database transaction, so the change would commit"
          + " by itself. Use @Transactional with the database's transaction manager";
  private static final String KAFKA_HOLDER = "org.springframework.kafka.core.KafkaResourceHolder";
  private static final String READ_ONLY =
      "the current transaction is read-only. Remove readOnly = true, or use a REQUIRES_NEW"
          + " transaction";
  private static final String NEVER_COMMITTED =
      "there is no transaction, and the thread's connection has auto-commit disabled, so the task"
          + " would commit without the caller's changes. Use a transaction instead of SUPPORTS or"
          + " NOT_SUPPORTED";
  private static final String REACTIVE =
      "the application has a reactive transaction manager, and tasks cannot join or detect reactive"
          + " transactions. Use a JDBC or JPA transaction on a thread that may block";

  private final TaskTable table;
  private final Supplier<TaskStore> store;
  private final HandlerTransactions handlers;
  private final SingletonSupplier<Boolean> reactive;
  private final SingletonSupplier<Boolean> tenants;

  JoinedTransactions(TaskTable table, Supplier<TaskStore> store, ListableBeanFactory beans) {
    this.table = table;
    this.store = store;
    this.handlers = new HandlerTransactions(table, beans);
    this.tenants = SingletonSupplier.of(() -> JpaTenants.exist(beans));
    this.reactive =
        SingletonSupplier.of(() ->
            BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                        beans, ReactiveTransactionManager.class)
                    .length
                > 0);
  }

  HandlerTransactions handlers() {
    return handlers;
  }

  @Override
  public <R> R inCurrent(Function<Connection, R> work) {
    DataSource own = table.database().resourceKey();
    return switch (ThreadTransaction.current()) {
      case ThreadTransaction.None none -> {
        checkAlone(own);
        yield alone(work);
      }
      case ThreadTransaction.Enlisted enlisted -> on(own, work);
      case ThreadTransaction.Ended ended -> throw rejected(ENDED);
      case ThreadTransaction.Foreign foreign -> throw rejected(FOREIGN);
      case ThreadTransaction.Jdbc open -> joining(open, work);
    };
  }

  @Override
  public <R> R reading(Function<Connection, R> work) {
    DataSource own = table.database().resourceKey();
    return switch (ThreadTransaction.current()) {
      case ThreadTransaction.Jdbc open when holdsTasks(open) -> on(open.source(), work);
      case ThreadTransaction.Enlisted enlisted -> on(own, work);
      case ThreadTransaction other -> alone(work);
    };
  }

  @Override
  public boolean hasCurrent() {
    ThreadTransaction current = ThreadTransaction.current();
    return !(current instanceof ThreadTransaction.None
        || current instanceof ThreadTransaction.Ended);
  }

  @Override
  public void checkAlone() {
    if (ThreadTransaction.current() instanceof ThreadTransaction.None && table.hasDataSource()) {
      checkAlone(table.database().resourceKey());
    }
  }

  private boolean holdsTasks(ThreadTransaction.Jdbc open) {
    if (tenants.obtain()) {
      return on(open.source(), table.database()::isLocationOf);
    }
    // The store checks where the application's own data source has routed a connection.
    return open.source().equals(table.database().resourceKey())
        || on(open.source(), joined -> table.database().isReachedBy(joined, open.source()));
  }

  private <R> R joining(ThreadTransaction.Jdbc open, Function<Connection, R> work) {
    if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      throw rejected(READ_ONLY);
    }
    if (!holdsTasks(open)) {
      throw rejected(tenants.obtain() ? TENANT : FOREIGN);
    }
    try {
      return on(open.source(), work);
    } catch (StoreException failure) {
      // If the caller catches this, the rest of the transaction must not commit without the task.
      open.holder().setRollbackOnly();
      TransactionSynchronizationManager.registerSynchronization(new Veto(open.holder(), failure));
      throw failure;
    }
  }

  private void checkAlone(DataSource own) {
    if (reactive.obtain()) {
      throw rejected(REACTIVE);
    }
    // A listener container's transaction shows only in the producer that it binds to the thread.
    if (TransactionSynchronizationManager.getResourceMap().values().stream()
        .anyMatch(bound -> bound.getClass().getName().equals(KAFKA_HOLDER))) {
      throw rejected(KAFKA);
    }
    if (TransactionSynchronizationManager.hasResource(own)
        && !on(own, JoinedTransactions::autoCommits)) {
      throw rejected(NEVER_COMMITTED);
    }
  }

  private static boolean autoCommits(Connection connection) {
    try {
      return connection.getAutoCommit();
    } catch (SQLException failure) {
      throw new StoreException("cannot read the auto-commit mode: " + failure, false, failure);
    }
  }

  private <R> R alone(Function<Connection, R> work) {
    try {
      return store.get().transaction(work::apply);
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new StoreException("the task's transaction failed: " + failure, false, failure);
    }
  }

  private static <R> R on(DataSource source, Function<Connection, R> work) {
    Connection connection = DataSourceUtils.getConnection(source);
    try {
      return work.apply(connection);
    } finally {
      DataSourceUtils.releaseConnection(connection, source);
    }
  }

  private static IllegalTransactionStateException rejected(String reason) {
    return new IllegalTransactionStateException(
        "Cannot add or cancel a task, change a schedule, or start or signal a saga: "
            + reason
            + ".");
  }

  @Override
  public <R> R inNew(TransactionWork<R> work) throws Exception {
    return handlers.run(work);
  }

  @Override
  public void afterCommit(Runnable listener) {
    if (!(ThreadTransaction.current() instanceof ThreadTransaction.Jdbc)) {
      listener.run();
      return;
    }
    // Spring copies and sorts the synchronizations at each lookup, so all tasks share one.
    for (TransactionSynchronization each :
        TransactionSynchronizationManager.getSynchronizations()) {
      if (each instanceof WakeUps known) {
        known.listeners.add(listener);
        return;
      }
    }
    WakeUps first = new WakeUps();
    first.listeners.add(listener);
    TransactionSynchronizationManager.registerSynchronization(first);
  }

  private static final class WakeUps implements TransactionSynchronization {

    private final Set<Runnable> listeners = new LinkedHashSet<>();

    @Override
    public void afterCompletion(int status) {
      if (status != STATUS_ROLLED_BACK) {
        listeners.forEach(Runnable::run);
      }
    }
  }

  /** JPA ignores the holder's rollback-only flag, which a rollback to a savepoint resets. */
  private record Veto(ConnectionHolder holder, StoreException failure)
      implements TransactionSynchronization {

    @Override
    public void beforeCommit(boolean readOnly) {
      if (holder.isRollbackOnly()) {
        throw new UnexpectedRollbackException(
            "The transaction was rolled back because it could not store a task", failure);
      }
    }
  }
}
