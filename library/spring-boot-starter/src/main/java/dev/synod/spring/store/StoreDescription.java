package dev.synod.spring.store;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.store.UnsafeSetting;
import dev.synod.stores.h2.H2Store;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Describes a store's engine and guarantees, for log messages and startup checks. */
@Internal
public record StoreDescription(CoordinationStore store) {

  /**
   * The cause of data loss in H2 in memory, and in the store of an application without a database.
   */
  static final UnsafeSetting IN_MEMORY =
      new UnsafeSetting("storage", "in-memory and private to this instance", "a database server");

  private static final String SUFFIX = "Store";

  /** Returns the name of the engine, such as {@code Postgres}. */
  public String name() {
    String type = store.getClass().getSimpleName();
    return type.endsWith(SUFFIX) ? type.substring(0, type.length() - SUFFIX.length()) : type;
  }

  /**
   * Returns whether the store is held in this process's memory, and is lost when the process exits.
   */
  public boolean endsWithProcess() {
    return store instanceof MemoryStore
        || (store instanceof H2Store && store.capabilities().durability() == Durability.MEMORY);
  }

  /** Returns the settings with which the store can lose writes, as far as they can be read. */
  List<UnsafeSetting> unsafeSettings() {
    try {
      return endsWithProcess() ? List.of(IN_MEMORY) : store.unsafeSettings();
    } catch (StoreException unreachable) {
      LoggerFactory.getLogger(StoreDescription.class)
          .warn("Cannot read the server's settings", unreachable);
      return List.of();
    }
  }

  /** Returns the engine name followed by its replication and durability. */
  @Override
  public String toString() {
    Capabilities capabilities = store.capabilities();
    return "%s (%s, %s)".formatted(name(), capabilities.replication(), capabilities.durability());
  }
}
