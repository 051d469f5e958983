package dev.synod.stores.h2;

import dev.synod.patterns.conformance.CoordinationStoreContract;
import dev.synod.patterns.reference.Engine;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Cases;
import dev.synod.testing.Scaled;
import java.nio.file.Path;
import java.sql.SQLException;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Over a pool, where transactions race. {@link H2StoreForcedTest} opens a file. */
@Scaled
class H2StoreTest implements CoordinationStoreContract {

  private static final String SETTINGS = ";WRITE_DELAY=0;LOCK_TIMEOUT=10000";

  @TempDir private Path folder;
  private JdbcConnectionPool pool;
  private H2Store store;

  @BeforeEach
  void open() throws SQLException {
    pool = H2Worker.pool("jdbc:h2:async:" + folder.resolve("store") + SETTINGS);
    store = H2Store.over(pool, Durability.PROCESS_CRASH);
  }

  @AfterEach
  void close() {
    store.close();
    pool.dispose();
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
