package dev.synod.spring.store;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The connections of the store in the application's database.
 *
 * @param source for the store
 * @param places the limit of transactions with locks
 * @param end closes what was opened here
 */
record StoreConnections(DataSource source, TransactionLimit places, Runnable end)
    implements DisposableBean {

  private static final boolean HAS_HIKARI =
      ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", null);
  private static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent("org.springframework.jdbc.datasource.DelegatingDataSource", null);

  /**
   * Adds a second pool if the application's pool is HikariCP, the default.
   *
   * @param patience how long the store waits for a connection of another pool
   */
  static StoreConnections of(DataSource database, Duration patience) throws SQLException {
    if (!HAS_TRANSACTIONS) {
      return new StoreConnections(database, TransactionLimit.unlimited(), () -> {});
    }
    if (HAS_HIKARI && database.isWrapperFor(HikariDataSource.class)) {
      return TwoPools.over(database);
    }
    SharedPool shared = new SharedPool(database, patience);
    return new StoreConnections(shared, TransactionLimit.in(shared.pool(), database), () -> {});
  }

  @Override
  public void destroy() {
    end.run();
  }

  /**
   * Transactions that wait for a lock may hold all connections of the application's pool. The
   * holder's next request to the store then takes a connection of a second, small pool, which is
   * empty at other times.
   */
  private static final class TwoPools extends DelegatingDataSource {

    private static final int SIZE = 4;
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final HikariDataSource first;
    private final HikariDataSource second = new HikariDataSource();

    private TwoPools(DataSource database, HikariDataSource first) {
      super(database);
      this.first = first;
      first.copyStateTo(second);
      second.setPoolName("synod");
      second.setRegisterMbeans(false);
      second.setMinimumIdle(0);
      second.setMaximumPoolSize(SIZE);
      second.setIdleTimeout(IDLE.toMillis());
    }

    static StoreConnections over(DataSource database) throws SQLException {
      TwoPools pools = new TwoPools(database, database.unwrap(HikariDataSource.class));
      return new StoreConnections(pools, TransactionLimit.unlimited(), pools.second::close);
    }

    @Override
    public Connection getConnection() throws SQLException {
      if (!TransactionSynchronizationManager.isActualTransactionActive() && !isUsedUp()) {
        return super.getConnection();
      }
      second.setCredentials(first.getCredentials()); // they may have been rotated
      return second.getConnection();
    }

    private boolean isUsedUp() {
      HikariPoolMXBean pool = first.getHikariPoolMXBean();
      return pool != null && pool.getActiveConnections() >= first.getMaximumPoolSize();
    }
  }
}
