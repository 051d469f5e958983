package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.soak.SoakContract;
import dev.synod.patterns.store.CoordinationStore;
import org.junit.jupiter.api.AfterEach;

@UsesSharedServer
class PostgresSoakTest implements SoakContract {

  private final HikariDataSource pool = patientPool();
  private final PostgresStore store = PostgresStore.over(pool, PostgresOptions.DEFAULT);

  /** The clients outnumber the connections, and wait for seconds while other modules run. */
  private static HikariDataSource patientPool() {
    HikariDataSource pool = SharedEngine.pool(SharedEngine.engine().dataSource());
    pool.getHikariConfigMXBean().setConnectionTimeout(30_000);
    return pool;
  }

  @AfterEach
  void close() {
    store.close();
    pool.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }
}
