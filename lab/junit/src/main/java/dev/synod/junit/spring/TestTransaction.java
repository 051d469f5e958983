package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The transaction of the calling thread, if the application has Spring's transactions. */
@Internal
public final class TestTransaction {

  private static final @Nullable Class<?> SYNCHRONIZATION =
      Reflection.type("org.springframework.transaction.support.TransactionSynchronizationManager")
          .orElse(null);

  private TestTransaction() {}

  /** Whether the calling thread has a transaction. */
  public static boolean isActive() {
    return SYNCHRONIZATION != null
        && (Boolean) Reflection.get(SYNCHRONIZATION, "isActualTransactionActive");
  }

  /** Sends the changes that the persistence contexts hold back. */
  public static void flush() {
    if (SYNCHRONIZATION == null
        || (Boolean) Reflection.get(SYNCHRONIZATION, "isCurrentTransactionReadOnly")) {
      return;
    }
    for (Object entities : persistenceContexts()) {
      if ((Boolean) Reflection.get(entities, "isJoinedToTransaction")) {
        Reflection.call(entities, "flush");
      }
    }
  }

  /**
   * Returns the tables of the entities that Hibernate finds without SQL, in lower case and without
   * their schemas.
   */
  public static Set<String> loadedTables() {
    Set<String> tables = new TreeSet<>();
    for (Object entities : persistenceContexts()) {
      Object session = Reflection.get(entities, "getDelegate");
      if (Reflection.is(session.getClass(), "org.hibernate.Session")) {
        Object keys = Reflection.get(Reflection.get(session, "getStatistics"), "getEntityKeys");
        for (Object key : (Set<?>) keys) {
          Object persister = Reflection.get(key, "getPersister");
          for (Object table : (Object[]) Reflection.get(persister, "getPropertySpaces")) {
            tables.add(table.toString().replaceAll(".*\\.|[\"`]", "").toLowerCase(Locale.ROOT));
          }
        }
      }
    }
    return tables;
  }

  private static List<Object> persistenceContexts() {
    List<Object> all = new ArrayList<>();
    if (SYNCHRONIZATION != null && isActive()) {
      Map<?, ?> resources = (Map<?, ?>) Reflection.get(SYNCHRONIZATION, "getResourceMap");
      for (Object holder : resources.values()) {
        if (Reflection.is(holder.getClass(), "org.springframework.orm.jpa.EntityManagerHolder")) {
          all.add(Reflection.get(holder, "getEntityManager"));
        }
      }
    }
    return all;
  }
}
