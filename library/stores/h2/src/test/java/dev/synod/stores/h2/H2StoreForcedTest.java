package dev.synod.stores.h2;

import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

@Scaled
@Large
class H2StoreForcedTest implements CoordinationStoreContract {

  @TempDir private Path folder;
  private H2Store store;

  @BeforeEach
  void open() {
    store = H2Store.open(folder.resolve("store"), Durability.POWER_LOSS);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public Engine engine() {
    return Engine.H2;
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  /** The database's time passes by itself. */
  @Override
  public void tick() {}

  @Override
  public int rounds(int full) {
    return Cases.of(full / 4, full);
  }
}
