package dev.synod.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Handles Spring transactions that begin inside a pattern's transaction, such as those of JPA
 * repositories. They cannot use the pattern's connection, because Spring would commit it and run
 * after-commit callbacks too early. A read-only transaction gets a connection of its own; any other
 * fails. It also tells {@link TransactionMark} of each begin, and {@link Suspension} of each
 * commit.
 */
final class NestedTransactions
    implements TransactionExecutionListener, BeanPostProcessor, SmartInitializingSingleton {

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager) {
      listenTo(manager);
    }
    return bean;
  }

  /** A manager of a parent context, or one that a post-processor needs, is not post-processed. */
  @Override
  public void afterSingletonsInstantiated() {
    TransactionBeans.all(ConfigurableTransactionManager.class).forEach(this::listenTo);
  }

  private void listenTo(ConfigurableTransactionManager manager) {
    if (manager.getTransactionExecutionListeners().stream()
        .noneMatch(NestedTransactions.class::isInstance)) {
      List<TransactionExecutionListener> all =
          new ArrayList<>(manager.getTransactionExecutionListeners());
      all.addFirst(this);
      manager.setTransactionExecutionListeners(all);
    }
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null) {
      TransactionMark.register(transaction);
    }
  }

  @Override
  public void beforeCommit(TransactionExecution transaction) {
    if (transaction.isNewTransaction()) {
      Suspension.watchCommit();
    }
  }

  @Override
  public void beforeBegin(TransactionExecution transaction) {
    EnlistedConnections enlistment = EnlistedConnections.current();
    if (enlistment != null && !transaction.isReadOnly()) {
      String name = transaction.getTransactionName();
      throw new IllegalStateException(
          ("The Spring transaction %sinside %s would commit independently. Write through"
               + " JdbcTemplate, JdbcClient or the supplied connection. For a saga step that uses"
               + " JPA or @Transactional, use the TransactionalStepGuard bean.")
              .formatted(name.isEmpty() ? "" : name + " ", enlistment.operation()));
    }
  }
}
