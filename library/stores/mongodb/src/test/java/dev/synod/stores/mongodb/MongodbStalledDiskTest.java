package dev.synod.stores.mongodb;

import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.StalledDiskContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.DiskStall;
import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** MongoDB shows a write before it is in the journal. The remedy depends on the topology. */
@RequiresTool("mongod")
class MongodbStalledDiskTest {

  @Nested
  class Standalone extends Topology {
    @Override
    MongodbServer start() {
      return MongodbServer.start();
    }
  }

  @Nested
  @Tag("soak")
  class ReplicaSet extends Topology {
    @Override
    MongodbServer start() {
      return MongodbServer.replicaSet(1).getFirst();
    }
  }

  abstract static class Topology implements StalledDiskContract, OnMongodb {
    private MongodbServer server;
    private MongodbStore store;

    abstract MongodbServer start();

    @BeforeEach
    void open() {
      server = start();
      StoreCollection.emptied(server.client());
      store = MongodbStore.over(server.client(), StoreCollection.SETTINGS);
    }

    @AfterEach
    void stop() {
      server.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    @Override
    public DiskStall stallLog() {
      return server.stallLog();
    }

    @Override
    public void killAndRestart() {
      server.kill();
      server.restart();
    }
  }
}
