package dev.synod.stores.postgres;

import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Cases;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

@UsesSharedServer
@Scaled
@Large
@Essential
class PostgresStoreTest implements CoordinationStoreContract {

  private final PostgresStore store =
      PostgresStore.over(SharedEngine.pool(), PostgresOptions.DEFAULT.withNotifications());

  @BeforeEach
  void clear() {
    StoreDatabase.clear(SharedEngine.engine());
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public Engine engine() {
    return Engine.POSTGRESQL;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  /** The server's time passes by itself. */
  @Override
  public void tick() {}

  @Override
  public int rounds(int full) {
    return Cases.of(full / 4, full);
  }
}
