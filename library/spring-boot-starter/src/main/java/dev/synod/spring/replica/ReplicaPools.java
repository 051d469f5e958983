package dev.synod.spring.replica;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.AbstractDataSource;

/** Opens a copy of the application's pool for each replica. */
final class ReplicaPools implements AutoCloseable {

  /** A read waits this long for a dead replica, once. HikariCP's default is 30 seconds. */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final List<HikariDataSource> pools = new ArrayList<>();

  /** Returns a read-only pool with the settings of the primary's. */
  DataSource forReplica(HikariDataSource primary, ReplicaUrl url) throws UnroutableException {
    if (primary.getJdbcUrl() == null
        || primary.getDataSource() != null
        || primary.getDataSourceClassName() != null) {
      throw new UnroutableException(
          "the HikariCP pool gets its connections from a dataSource, dataSourceClassName or"
              + " dataSourceJNDI, whose server Synod cannot change",
          "configure the pool with a JDBC URL instead");
    }
    String completed = url.completedFrom(primary);
    try {
      return open(
          primary,
          config -> {
            config.setJdbcUrl(completed);
            config.setReadOnly(true);
            config.setPoolName("synod-replica-" + (pools.size() + 1));
          });
    } catch (HikariPool.PoolInitializationException failure) {
      if (primary.getConnectionInitSql() == null) {
        throw failure;
      }
      throw new UnroutableException(
          "the pool's connectionInitSql fails on replica '%s' (%s)"
              .formatted(url.name(), failure.getMessage()),
          "use only statements that a read-only server accepts");
    }
  }

  /** Returns a connection to the primary that the application's load cannot take. */
  DataSource forMonitor(HikariDataSource primary) {
    return open(
        primary,
        config -> {
          config.setMinimumIdle(1);
          config.setMaximumPoolSize(1);
          config.setPoolName("synod-replica-monitor");
        });
  }

  private DataSource open(HikariDataSource original, Consumer<HikariConfig> changes) {
    HikariConfig config = new HikariConfig();
    original.copyStateTo(config);
    changes.accept(config);
    config.setValidationTimeout(TIMEOUT_MILLIS);
    // Zero tries to connect once, and starts the pool even if the replica is down.
    config.setInitializationFailTimeout(0);
    HikariDataSource pool = new HikariDataSource(config);
    pools.add(pool);
    return new ShortTimeout(pool, original);
  }

  @Override
  public void close() {
    pools.forEach(HikariDataSource::close);
  }

  /** A pool's own connectionTimeout would also change the login timeout of the whole JVM. */
  private static final class ShortTimeout extends AbstractDataSource {

    private final HikariDataSource pool;

    private final HikariDataSource original;

    ShortTimeout(HikariDataSource pool, HikariDataSource original) {
      this.original = original;
      this.pool = pool;
    }

    @Override
    public Connection getConnection() throws SQLException {
      // The credentials may have been rotated.
      pool.setCredentials(original.getCredentials());
      return !pool.isClosed() && pool.getHikariPoolMXBean() instanceof HikariPool running
          ? running.getConnection(TIMEOUT_MILLIS)
          : pool.getConnection();
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
      return pool.getConnection(user, password);
    }
  }
}
