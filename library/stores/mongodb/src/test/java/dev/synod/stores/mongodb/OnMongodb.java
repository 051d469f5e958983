package dev.synod.stores.mongodb;

import dev.synod.patterns.conformance.StoreUnderTest;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;

/** A test whose store follows the clock of a real server, and is closed afterwards. */
interface OnMongodb extends StoreUnderTest {

  @Override
  default void tick() {
    LockSupport.parkNanos(1_000_000);
  }

  @AfterEach
  default void closeTheStore() {
    store().close();
  }
}
