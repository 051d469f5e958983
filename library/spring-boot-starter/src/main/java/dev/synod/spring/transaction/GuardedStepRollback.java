package dev.synod.spring.transaction;

import dev.synod.patterns.saga.StepRefusedException;
import java.util.Optional;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes {@code @Transactional} roll back on checked exceptions once the transaction has recorded a
 * saga step. Otherwise the record would commit without the effect, and the compensation would undo
 * something that never happened. Other transactions keep Spring's rules.
 */
final class GuardedStepRollback implements BeanPostProcessor, PriorityOrdered {

  /**
   * Synchronizations are suspended and discarded with their transaction, so one is the mark.
   *
   * @param recorder the status of the {@code @Transactional} method that has recorded the step
   */
  private record Mark(Optional<TransactionStatus> recorder) implements TransactionSynchronization {}

  private static final RollbackRuleAttribute RULE = new Rule();

  static void markCurrentTransaction() {
    if (TransactionSynchronizationManager.isActualTransactionActive()
        && TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new Mark(currentMethod()));
    }
  }

  static Optional<TransactionStatus> currentMethod() {
    try {
      return Optional.of(TransactionAspectSupport.currentTransactionStatus());
    } catch (NoTransactionException programmatic) {
      return Optional.empty();
    }
  }

  /** The attribute source is created while the other post-processors are, so this comes first. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    Object source =
        bean instanceof TransactionAspectSupport aspect
            ? aspect.getTransactionAttributeSource()
            : bean;
    if (source instanceof AnnotationTransactionAttributeSource annotations) {
      annotations.addDefaultRollbackRule(RULE);
    }
    return bean;
  }

  /**
   * The first rule with the smallest depth decides, so only an exact {@code noRollbackFor} wins.
   */
  private static final class Rule extends RollbackRuleAttribute {

    private static final long serialVersionUID = 1;

    Rule() {
      super(StepRefusedException.class);
    }

    @Override
    public int getDepth(Throwable failure) {
      return TransactionSynchronizationManager.isSynchronizationActive()
              && TransactionSynchronizationManager.getSynchronizations().stream()
                  .anyMatch(each -> each instanceof Mark mark && failsStep(mark, failure))
          ? 0
          : -1;
    }

    /** The step may catch other exceptions of the methods that it calls, and still succeed. */
    private static boolean failsStep(Mark mark, Throwable failure) {
      Optional<TransactionStatus> ending = currentMethod();
      return failure instanceof StepRefusedException
          || ending.equals(mark.recorder())
          || ending.filter(TransactionStatus::isNewTransaction).isPresent();
    }
  }
}
