package dev.synod.spring.task;

import dev.synod.patterns.queue.TaskStore.TransactionWork;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.transaction.RequiredIsolation;
import dev.synod.spring.transaction.ThreadTransaction;
import java.sql.Connection;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Runs transactional handlers in the application's transaction manager. */
final class HandlerTransactions {

  private static final String JPA = "jakarta.persistence.EntityManagerFactory";

  private final TaskTable table;
  private final SingletonSupplier<PlatformTransactionManager> manager;

  HandlerTransactions(TaskTable table, ListableBeanFactory beans) {
    this.table = table;
    this.manager =
        SingletonSupplier.of(() -> select(beans.getBeanProvider(PlatformTransactionManager.class)));
  }

  /** Fails the startup unless a transaction manager uses the database of the tasks. */
  void require() {
    manager.obtain();
  }

  /** The primary manager comes first, because {@code @Transactional} methods use it. */
  private PlatformTransactionManager select(ObjectProvider<PlatformTransactionManager> beans) {
    PlatformTransactionManager primary = beans.getIfUnique();
    if (primary != null && usesTaskDatabase(primary)) {
      return primary;
    }
    List<PlatformTransactionManager> matching =
        beans.stream().filter(this::usesTaskDatabase).toList();
    if (matching.size() != 1) {
      throw new StartRefusedException(
          ("handleInTransaction requires one JDBC or JPA transaction manager for the database that"
                  + " holds the tasks, but found %d.")
              .formatted(matching.size()),
          "Define such a transaction manager, mark one as @Primary, or set"
              + " synod.tasks.data-source.",
          null);
    }
    return matching.getFirst();
  }

  /** Only a transaction shows which data source is behind a JPA manager or a wrapper. */
  private boolean usesTaskDatabase(PlatformTransactionManager candidate) {
    if (!(candidate instanceof ResourceTransactionManager resource)
        || !isRelational(resource.getResourceFactory())) {
      return false;
    }
    TransactionStatus status =
        candidate.getTransaction(
            new DefaultTransactionDefinition(
                DefaultTransactionDefinition.PROPAGATION_REQUIRES_NEW));
    try {
      return ThreadTransaction.current() instanceof ThreadTransaction.Jdbc open
          && table.database().isReachedBy(open.holder().getConnection(), open.source());
    } finally {
      candidate.rollback(status);
    }
  }

  private static boolean isRelational(Object factory) {
    return factory instanceof DataSource
        || ClassUtils.getAllInterfacesAsSet(factory).stream()
            .anyMatch(HandlerTransactions::isPersistenceUnit);
  }

  private static boolean isPersistenceUnit(Class<?> type) {
    return type.getName().equals(JPA)
        || Stream.of(type.getInterfaces()).anyMatch(HandlerTransactions::isPersistenceUnit);
  }

  /**
   * Runs work in a new transaction. If it calls a {@code @Transactional} method that requires a
   * higher isolation level, the transaction is rolled back and runs again at that level.
   */
  <R> R run(TransactionWork<R> work) throws Exception {
    PlatformTransactionManager transactions = manager.obtain();
    DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
    definition.setName("task handler");
    while (true) {
      TransactionStatus status = transactions.getTransaction(definition);
      RequiredIsolation isolation = null;
      R result;
      try {
        if (!(ThreadTransaction.current() instanceof ThreadTransaction.Jdbc open)) {
          throw new IllegalStateException("the handler's transaction has no JDBC connection");
        }
        isolation = RequiredIsolation.watch(open.source());
        Connection connection = open.holder().getConnection();
        RequiredIsolation.applyInside(connection, definition.getIsolationLevel());
        result = work.run(connection);
        isolation.check();
        if (status.isRollbackOnly()) {
          throw new UnexpectedRollbackException(
              "the handler returned normally, but its transaction was marked as rollback-only");
        }
      } catch (Throwable failure) {
        rollBack(transactions, status, failure);
        if (isolation == null || isolation.missing().isEmpty()) {
          throw failure;
        }
        definition.setIsolationLevel(isolation.missing().getAsInt());
        continue;
      }
      transactions.commit(status);
      return result;
    }
  }

  private static void rollBack(
      PlatformTransactionManager transactions, TransactionStatus status, Throwable failure) {
    try {
      transactions.rollback(status);
    } catch (RuntimeException broken) {
      failure.addSuppressed(broken);
    }
  }
}
