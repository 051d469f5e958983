package dev.synod.stores.redis;

import dev.synod.fixtures.RedisServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.soak.SoakContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Integration;
import org.junit.jupiter.api.AfterEach;

@Integration
@UsesSharedServer
class RedisSoakTest implements SoakContract {

  private final RedisStore store = RedisStore.open(RedisServer.shared().uri(), Settings.in("soak"));

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }
}
