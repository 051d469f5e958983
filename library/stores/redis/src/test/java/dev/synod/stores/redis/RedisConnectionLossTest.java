package dev.synod.stores.redis;

import dev.synod.fixtures.RedisServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.ConnectionLossContract;
import dev.synod.patterns.conformance.FaultyProxy;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Integration;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

@Integration
@UsesSharedServer
class RedisConnectionLossTest implements ConnectionLossContract {

  private static final AtomicInteger NAMESPACES = new AtomicInteger();
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private FaultyProxy proxy;
  private RedisStore store;

  @BeforeEach
  void open() {
    proxy = FaultyProxy.to(RedisServer.shared().port());
    store =
        RedisStore.open(
            RedisServer.uri(proxy.port()),
            Settings.in("loss/" + NAMESPACES.incrementAndGet()).withTimeout(PATIENCE));
  }

  @AfterEach
  void close() {
    store.close();
    proxy.close();
  }

  @Override
  public FaultyProxy proxy() {
    return proxy;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {}
}
