package dev.synod.spring.task;

import dev.synod.patterns.queue.TaskStore.TransactionWork;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.transaction.RepeatableTransaction;
import dev.synod.spring.transaction.ThreadTransaction;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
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

  /** Runs a handler and the completion of its task in a new transaction. */
  <R> R run(TransactionWork<R> work) throws Exception {
    return RepeatableTransaction.run(
        manager.obtain(), "task handler", HandlerTransactions::currentSource, work);
  }

  private static DataSource currentSource() {
    if (ThreadTransaction.current() instanceof ThreadTransaction.Jdbc open) {
      return open.source();
    }
    throw new IllegalStateException("the handler's transaction has no JDBC connection");
  }
}
