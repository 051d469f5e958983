package dev.synod.stores.h2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class ContendedRowTest {

  private static final int THREADS = 16;
  private static final int ATTEMPTS = 500;
  private static final Duration LEASE = Duration.ofHours(1);

  @TempDir private Path folder;

  /** H2 may restore an older row when a transaction that has waited for it is rolled back. */
  @Test
  void whatWasReleasedDoesNotComeBack() throws Exception {
    List<H2Store> sessions = new ArrayList<>();
    try (ExecutorService executor = Executors.newFixedThreadPool(THREADS)) {
      List<Callable<Integer>> threads = new ArrayList<>();
      for (int thread = 1; thread <= THREADS; thread++) {
        long high = thread;
        H2Store store = H2Store.open(folder.resolve("store"), Durability.PROCESS_CRASH);
        sessions.add(store);
        threads.add(() -> claims(store.unforced(), high));
      }
      int granted = 0;
      for (Future<Integer> thread : executor.invokeAll(threads)) {
        granted += thread.get();
      }
      assertThat(granted).isPositive();
    } finally {
      sessions.forEach(H2Store::close);
    }
  }

  /** Returns how many were granted. */
  private static int claims(CoordinationStore store, long high) {
    int granted = 0;
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      Operation claim =
          Operation.claim("key", new Nonce(high, 2L * attempt), Bytes.EMPTY, LEASE, LEASE);
      if (store.apply(claim) instanceof Result.Applied(Entry held)) {
        granted++;
        Operation release = Operation.release(held, new Nonce(high, 2L * attempt + 1));
        Entry released = ((Result.Applied) store.apply(release)).entry();
        Entry now = store.read("key").orElseThrow();
        assertThat(now.revision()).isGreaterThanOrEqualTo(released.revision());
      }
    }
    return granted;
  }
}
