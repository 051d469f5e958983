package dev.synod.spring.store;

import dev.synod.patterns.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Limits the transactions that hold or wait for locks at once. Each holds a connection, and the
 * store needs a free one from the same pool to release the lock that the others wait for.
 */
final class TransactionLimit {

  /** The names that pools have for their size: Commons DBCP, Tomcat and Druid, c3p0 and UCP. */
  private static final List<String> SIZES = List.of("maxTotal", "maxActive", "maxPoolSize");

  private final BooleanSupplier concerned;
  private final String pool;
  private final Semaphore free;

  private TransactionLimit(BooleanSupplier concerned, String pool, int places) {
    this.concerned = concerned;
    this.pool = pool;
    this.free = new Semaphore(places);
  }

  /** Returns no limit, for a store with connections of its own. */
  static TransactionLimit unlimited() {
    return new TransactionLimit(() -> false, "", 0);
  }

  /**
   * Returns a limit that leaves one connection of a pool free; no limit if its size is not known.
   *
   * @param database the data source under which Spring binds the pool's connections to transactions
   */
  static TransactionLimit in(DataSource pool, DataSource database) {
    return sizeOf(pool)
        .map(size ->
            new TransactionLimit(
                () -> TransactionSynchronizationManager.hasResource(database),
                "%s with %s=%d"
                    .formatted(pool.getClass().getName(), size.getKey(), size.getValue()),
                size.getValue() - 1))
        .orElseGet(TransactionLimit::unlimited);
  }

  /** Returns the name and value of the property that limits the size of a pool. */
  static Optional<Map.Entry<String, Integer>> sizeOf(DataSource pool) {
    BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(pool);
    for (String name : SIZES) {
      if (bean.isReadableProperty(name)
          && bean.getPropertyValue(name) instanceof Integer size
          && size > 0) {
        return Optional.of(Map.entry(name, size));
      }
    }
    return Optional.empty();
  }

  /**
   * Takes a permit for the current transaction, which is about to acquire a lock, if it holds a
   * connection of the pool.
   *
   * @return returns the permit at the end of the transaction
   * @throws StoreException if no permit is free; waiting for one would keep the connection occupied
   */
  Runnable enter() {
    if (!concerned.getAsBoolean()) {
      return () -> {};
    }
    if (!free.tryAcquire()) {
      throw new StoreException(
          ("Too many transactions are holding or waiting for locks, which would exhaust the"
               + " connection pool %s. Begin the transaction inside the lock, or increase the pool"
               + " size.")
              .formatted(pool),
          true,
          null);
    }
    return free::release;
  }
}
