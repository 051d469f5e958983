package dev.synod.patterns.saga;

import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.OrderedScan;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.util.Optional;

/** A store that refuses its client for some time. */
final class RefusingStore implements CoordinationStore {

  private final CoordinationStore store;
  private Optional<StoreException> refusal = Optional.empty();
  private int refusals;

  RefusingStore(CoordinationStore store) {
    this.store = store;
  }

  void answer() {
    refusal = Optional.empty();
  }

  void refuse(StoreException why) {
    refusal = Optional.of(why);
    refusals = 0;
  }

  /** Since it refuses. */
  int refusals() {
    return refusals;
  }

  private CoordinationStore asked() {
    if (refusal.isPresent()) {
      refusals++;
      throw refusal.get();
    }
    return store;
  }

  @Override
  public Capabilities capabilities() {
    return store.capabilities();
  }

  @Override
  public Result apply(Operation operation) {
    return asked().apply(operation);
  }

  @Override
  public Optional<Entry> read(String key) {
    return asked().read(key);
  }

  @Override
  public int cleanUp(int limit) {
    return asked().cleanUp(limit);
  }

  @Override
  public Optional<OrderedScan> orderedScan() {
    return store.orderedScan();
  }

  @Override
  public void close() {
    store.close();
  }
}
