package dev.synod.junit.spring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The transaction of the calling thread, if the application has Spring's transactions. */
final class TestTransaction {

  private static final @Nullable Class<?> SYNCHRONIZATION =
      Reflection.type("org.springframework.transaction.support.TransactionSynchronizationManager")
          .orElse(null);

  private TestTransaction() {}

  static boolean isActive() {
    return SYNCHRONIZATION != null
        && (Boolean) Reflection.get(SYNCHRONIZATION, "isActualTransactionActive");
  }

  /** Sends the changes that the persistence contexts hold back. */
  static void flush() {
    if (SYNCHRONIZATION == null
        || !isActive()
        || (Boolean) Reflection.get(SYNCHRONIZATION, "isCurrentTransactionReadOnly")) {
      return;
    }
    Map<?, ?> resources = (Map<?, ?>) Reflection.get(SYNCHRONIZATION, "getResourceMap");
    for (Object holder : List.copyOf(resources.values())) {
      if (Reflection.is(holder.getClass(), "org.springframework.orm.jpa.EntityManagerHolder")) {
        Object entities = Reflection.get(holder, "getEntityManager");
        if ((Boolean) Reflection.get(entities, "isJoinedToTransaction")) {
          Reflection.call(entities, "flush");
        }
      }
    }
  }
}
