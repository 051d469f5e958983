package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.DiskStall;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;

@Integration
@Essential
class PostgresRestartTest implements RestartContract, StalledDiskContract {

  private final PostgresServer engine = StoreDatabase.start();
  private final HikariDataSource pool = SharedEngine.pool(engine.dataSource());
  private final PostgresStore store = PostgresStore.over(pool, PostgresOptions.DEFAULT);

  @AfterEach
  void close() {
    store.close();
    pool.close();
    engine.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void killAndRestart() {
    engine.killAndRestart();
  }

  @Override
  public void tick() {}

  @Override
  public DiskStall stallLog() {
    return engine.stallLog();
  }

  @Override
  public DataSource database() {
    return pool;
  }
}
