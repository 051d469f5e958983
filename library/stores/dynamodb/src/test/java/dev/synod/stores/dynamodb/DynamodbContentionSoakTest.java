package dev.synod.stores.dynamodb;

import dev.synod.fixtures.Dynalite;
import dev.synod.patterns.conformance.ContentionContract;
import dev.synod.patterns.conformance.RetryContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The contracts on concurrency and retries at their full length. */
@Tag("soak")
@RequiresTool("dynalite")
class DynamodbContentionSoakTest implements ContentionContract, RetryContract {

  private final Wire wire = new Wire(Dynalite.port());
  private final DynamodbStore store = DynamodbStore.over(wire.client(), StoreTable.newNamespace());

  @AfterEach
  void close() {
    store.close();
    wire.client().close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {
    wire.pass(Duration.ofMinutes(2));
  }
}
