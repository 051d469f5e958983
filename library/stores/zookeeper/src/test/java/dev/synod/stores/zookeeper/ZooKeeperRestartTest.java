package dev.synod.stores.zookeeper;

import dev.synod.fixtures.ZooKeeperServer;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.DiskStall;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

@Integration
@Essential
class ZooKeeperRestartTest implements RestartContract, StalledDiskContract {

  private ZooKeeperServer engine;
  private ZooKeeperStore store;

  @BeforeEach
  void open() {
    engine = ZooKeeperServer.start();
    store = ZooKeeperStore.open(engine.address(), Settings.at("/synod"));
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
