package dev.synod.stores.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.PostgresServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.ConnectionLossContract;
import dev.synod.patterns.conformance.FaultyProxy;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Integration;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

@UsesSharedServer
@Integration
class PostgresConnectionLossTest implements ConnectionLossContract {

  private final FaultyProxy proxy = FaultyProxy.to(SharedEngine.engine().port());
  private final HikariDataSource pool = SharedEngine.pool(PostgresServer.dataSource(proxy.port()));
  private final PostgresStore store =
      PostgresStore.over(pool, new PostgresOptions(Duration.ofSeconds(1), false));

  @BeforeEach
  void clear() {
    StoreDatabase.clear(SharedEngine.engine());
  }

  @AfterEach
  void close() {
    store.close();
    pool.close();
    proxy.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public FaultyProxy proxy() {
    return proxy;
  }

  @Override
  public void tick() {}
}
