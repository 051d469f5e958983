package dev.synod.patterns.idempotency;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A random ID of a store, which makes the runs of requests unique across applications and tenants.
 * A request cannot keep an ID of its own, because a rollback or a release erases its record. This
 * class is thread-safe.
 */
final class StoreId {

  private static final String KEY = "store-id";

  private final Leases leases;
  private final Cache inJvm = new Cache();

  /** The ID that a process has read. */
  private static final class Cache {
    volatile @Nullable String id;
  }

  /**
   * Creates an instance that has read nothing yet.
   *
   * @param leases outside any transaction, whose rollback would discard a new ID
   */
  StoreId(Leases leases) {
    this.leases = leases;
  }

  /** Returns the ID. The first call of a process reads it, and creates or renews its entry. */
  String get() {
    Cache cache = cache();
    String known = cache.id;
    if (known == null) {
      known = load();
      cache.id = known;
    }
    return known;
  }

  /** Returns the ID if this process has read it. */
  Optional<String> ifRead() {
    return Optional.ofNullable(cache().id);
  }

  /** This instance outlives a simulated process and the data of its run, and the ID must not. */
  private Cache cache() {
    SimulationHook.ProcessHost process = SimulationHook.current();
    return process == null ? inJvm : process.counterpart(this, Cache.class, Cache::new);
  }

  private String load() {
    Limits limits = leases.store().capabilities().limits();
    Bytes value = Bytes.utf8(HexFormat.of().toHexDigits(leases.host().randomLong()));
    long revision = 0;
    while (true) {
      Mutation put = new Mutation.Put(value, limits.greatestLease(), limits.greatestRetention());
      Operation operation = new Operation(KEY, leases.nonce(), new Guard.Revision(revision), put);
      switch (leases.settle(operation, leases.deadline())) {
        case Result.Applied applied -> {
          return value.toUtf8();
        }
        case Result.Refused(Optional<Entry> found) -> {
          Optional<Entry> stored = found.filter(entry -> !entry.released());
          if (stored.filter(Entry::held).isPresent()) {
            return stored.get().value().toUtf8();
          }
          value = stored.map(Entry::value).orElse(value);
          revision = found.map(Entry::revision).orElse(0L);
        }
        case Result.Unknown(String reason) ->
            throw new StoreException("cannot read the ID of the store: " + reason, true, null);
      }
    }
  }
}
