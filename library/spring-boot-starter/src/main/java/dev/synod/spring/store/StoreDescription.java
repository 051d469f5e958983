package dev.synod.spring.store;

import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.stores.h2.H2Store;

/** The name and the guarantees of a store, for log messages and start-up checks. */
public record StoreDescription(CoordinationStore store) {

  private static final String SUFFIX = "Store";

  /** The name of the engine, such as {@code Postgres}. */
  public String name() {
    String type = store.getClass().getSimpleName();
    return type.endsWith(SUFFIX) ? type.substring(0, type.length() - SUFFIX.length()) : type;
  }

  /** Whether the store is in the memory of this process, so that it ends with its clients. */
  public boolean endsWithProcess() {
    return store instanceof MemoryStore
        || (store instanceof H2Store && store.capabilities().durability() == Durability.MEMORY);
  }

  /** The name and the capabilities. */
  @Override
  public String toString() {
    Capabilities capabilities = store.capabilities();
    return "%s (%s, %s)".formatted(name(), capabilities.replication(), capabilities.durability());
  }
}
