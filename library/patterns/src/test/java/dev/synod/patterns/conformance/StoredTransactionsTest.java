package dev.synod.patterns.conformance;

import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;

/** What the next release will record can be read by the version that writes it. */
class StoredTransactionsTest implements StoredTransactionsContract {

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final MemoryStore store = new MemoryStore(now::get);

  @BeforeEach
  void write() throws InterruptedException {
    StoredData.write(store);
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {
    now.updateAndGet(instant -> instant.plus(Duration.ofMillis(1)));
  }
}
