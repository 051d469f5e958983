package dev.synod.stores.mongodb;

import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.ContentionContract;
import dev.synod.patterns.conformance.RetryContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The contracts on concurrency and retries at their full length, on a replica set. */
@Tag("soak")
@RequiresTool("mongod")
class MongodbContentionSoakTest implements ContentionContract, RetryContract, OnMongodb {

  private MongodbStore store;

  @BeforeEach
  void open() {
    StoreCollection.emptied(MongodbServer.shared().client());
    store = MongodbStore.over(MongodbServer.shared().client(), StoreCollection.SETTINGS);
  }

  @Override
  public CoordinationStore store() {
    return store;
  }
}
