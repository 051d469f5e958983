package dev.synod.spring.transaction;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.framework.FrameworkTransactions;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.jdbc.CallTimeout;
import java.time.Duration;
import java.util.Optional;
import org.springframework.util.ClassUtils;

/**
 * Integrates the patterns with Spring's transaction management. Public only for {@link
 * java.util.ServiceLoader}. This class does not refer to any class in the optional spring-tx and
 * spring-jdbc modules.
 */
@Internal
public final class SpringTransactions implements FrameworkTransactions {

  private static final boolean HAS_TRANSACTIONS = isPresent("transaction.TransactionDefinition");
  private static final boolean HAS_JDBC = isPresent("jdbc.datasource.ConnectionHolder");

  private static boolean isPresent(String name) {
    return ClassUtils.isPresent(
        "org.springframework." + name, SpringTransactions.class.getClassLoader());
  }

  /**
   * Keeps a released signature.
   *
   * @deprecated Use {@link ThreadTransaction#leaveIfEnded}. A first call can deadlock with a thread
   *     that initializes {@link FrameworkTransactions}.
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The starter does not depend on Error Prone.
  public static Scope leaveIfEnded(String operation) {
    return ThreadTransaction.leaveIfEnded(operation);
  }

  @Override
  public Scope leave(String operation) {
    Scope suspended = HAS_TRANSACTIONS ? Suspension.ofReadOnly(operation) : Scope.NONE;
    Scope enclosing = HAS_JDBC ? EnlistedConnections.setAside() : Scope.NONE;
    return () -> {
      try (suspended) {
        enclosing.close();
      }
    };
  }

  @Override
  public Enlistment enlist(String operation) {
    return HAS_JDBC ? EnlistedConnections.open(operation) : new Enlistment() {};
  }

  /** Of several application contexts, the most patient one decides. */
  @Override
  public Optional<Duration> callTimeout() {
    return TransactionBeans.all(CallTimeout.class).stream()
        .map(CallTimeout::time)
        .max(Duration::compareTo);
  }

  @Override
  public boolean providesTaskQueues() {
    return true;
  }

  @Override
  public void stepRecorded() {
    if (HAS_TRANSACTIONS) {
      GuardedStepRollback.markCurrentTransaction();
    }
  }
}
