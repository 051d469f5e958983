package dev.synod.stores.mongodb;

import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The whole contract on a server that is no replica set, and is killed. */
@Tag("soak")
@RequiresTool("mongod")
class MongodbRestartSoakTest implements CoordinationStoreContract, RestartContract, OnMongodb {

  private static MongodbServer server;
  private MongodbStore store;

  @BeforeAll
  static void start() {
    server = MongodbServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void open() {
    StoreCollection.emptied(server.client());
    store = MongodbStore.over(server.client(), StoreCollection.SETTINGS);
  }

  @Override
  public void killAndRestart() {
    server.kill();
    server.restart();
  }

  @Override
  public Engine engine() {
    return Engine.MONGODB;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }
}
