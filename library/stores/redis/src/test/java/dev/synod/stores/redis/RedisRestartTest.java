package dev.synod.stores.redis;

import dev.synod.fixtures.RedisServer;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.DiskStall;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

@Integration
@Essential
class RedisRestartTest implements RestartContract, StalledDiskContract {

  private RedisServer engine;
  private RedisStore store;

  @BeforeEach
  void open() {
    engine = RedisServer.startForced();
    store =
        RedisStore.open(engine.uri(), Settings.in("restart").withTimeout(Duration.ofMinutes(1)));
  }

  @AfterEach
  void close() {
    store.close();
    engine.close();
  }

  @Override
  public void killAndRestart() {
    engine.killAndRestart();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {}

  @Override
  public DiskStall stallLog() {
    return engine.stallLog();
  }
}
