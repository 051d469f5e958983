package dev.synod.patterns.broadcast;

import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.store.Watch;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A client of a store in memory, which claims to be durable and whose writes a test can hold. */
final class GatedStore implements CoordinationStore {

  /** A write that waits, before or after it takes effect, until the test opens the gate. */
  record Gate(
      boolean afterEffect, CompletableFuture<Boolean> reached, CompletableFuture<Boolean> open) {
    void awaitWrite() {
      reached.join();
    }

    /** Lets the write go on, and delivers its response or loses it. */
    void release(boolean responds) {
      open.complete(responds);
    }
  }

  final MemoryStore entries;
  final Set<String> readKeys = ConcurrentHashMap.newKeySet();
  final AtomicInteger writes = new AtomicInteger();
  private final AtomicReference<@Nullable Runnable> beforeLostRead = new AtomicReference<>();
  private final AtomicReference<@Nullable Gate> next = new AtomicReference<>();

  GatedStore() {
    this(new MemoryStore(InstantSource.system()));
  }

  private GatedStore(MemoryStore entries) {
    this.entries = entries;
  }

  GatedStore anotherClient() {
    return new GatedStore(entries);
  }

  Gate holdNextWrite(boolean afterEffect) {
    Gate gate = new Gate(afterEffect, new CompletableFuture<>(), new CompletableFuture<>());
    next.set(gate);
    return gate;
  }

  void loseNextReadOfHead(Runnable before) {
    beforeLostRead.set(before);
  }

  @Override
  public Capabilities capabilities() {
    return new Capabilities(
        Capabilities.Replication.SINGLE_NODE,
        entries.capabilities().revisions(),
        Capabilities.Durability.POWER_LOSS,
        Limits.EVERYWHERE);
  }

  @Override
  public Result apply(Operation operation) {
    writes.incrementAndGet();
    Gate gate = next.getAndSet(null);
    if (gate == null) {
      return entries.apply(operation);
    }
    Optional<Result> early =
        gate.afterEffect ? Optional.of(entries.apply(operation)) : Optional.empty();
    gate.reached.complete(true);
    boolean responds = gate.open.join();
    Result result = early.orElseGet(() -> entries.apply(operation));
    return responds ? result : new Result.Unknown("the response was lost");
  }

  @Override
  public Optional<Entry> read(String key) {
    Runnable failure = key.endsWith("/head") ? beforeLostRead.getAndSet(null) : null;
    if (failure != null) {
      failure.run();
      throw new StoreException("the response was lost", true, null);
    }
    readKeys.add(key);
    return entries.read(key);
  }

  @Override
  public int cleanUp(int limit) {
    return entries.cleanUp(limit);
  }

  @Override
  public Optional<Watch> watch() {
    return entries.watch();
  }

  @Override
  public void close() {
    entries.close();
  }
}
