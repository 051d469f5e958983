package dev.synod.patterns.store;

import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Capabilities.Revisions;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An in-memory store for tests, simulations and single-process services. It is linearizable and
 * supports all optional features except JDBC transactions. Its contents are lost when the process
 * exits.
 *
 * <p>With n entries, an operation takes O(log n) time, and a scan takes O(log n) plus the number of
 * entries read. An expiry scan reads all expired entries regardless of the prefix. A single lock
 * protects the store; it is held for microseconds and never while a listener runs. Listeners run in
 * the writing thread, after the change becomes visible and before the call returns.
 *
 * <p>Revisions come from a store-wide counter of puts and releases. If the clock moves backward,
 * the store's time stands still until the clock catches up.
 */
public final class MemoryStore implements CoordinationStore, OrderedScan, SeveralKeys, Watch {

  private static final Capabilities CAPABILITIES =
      new Capabilities(
          Replication.SINGLE_NODE, Revisions.STORE_COUNTER, Durability.MEMORY, Limits.STANDARD);

  private final ReentrantLock lock = new ReentrantLock();
  private final Subscriptions subscriptions = new Subscriptions();
  private final InstantSource clock;
  private final MemoryRows rows = new MemoryRows();
  private long nowMicros = Long.MIN_VALUE;
  private long lastRevision;
  private volatile boolean closed;

  /**
   * Creates an empty store.
   *
   * @param clock the clock that determines when leases expire
   */
  public MemoryStore(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public Capabilities capabilities() {
    return CAPABILITIES;
  }

  @Override
  public Result apply(Operation operation) {
    CAPABILITIES.limits().check(operation);
    Answer answer = locked(() -> applyLocked(List.of(operation)));
    return switch (answer) {
      case Answer.AllApplied(List<Entry> entries) -> {
        hint(operation);
        yield new Result.Applied(entries.get(0));
      }
      case Answer.NoneApplied(int index, Optional<Entry> entry) -> new Result.Refused(entry);
      case Answer.Unknown(String reason) -> new Result.Unknown(reason);
    };
  }

  @Override
  public Answer applyAll(List<Operation> operations) {
    CAPABILITIES.limits().checkAll(operations);
    Answer answer = locked(() -> applyLocked(operations));
    if (answer instanceof Answer.AllApplied) {
      operations.forEach(this::hint);
    }
    return answer;
  }

  /** Decides on all operations before it writes the first. */
  private Answer applyLocked(List<Operation> operations) {
    long now = nowMicros;
    List<Stored> writes = new ArrayList<>();
    List<Entry> entries = new ArrayList<>();
    for (Operation operation : operations) {
      Optional<Stored> current = rows.get(operation.key());
      long revision = lastRevision + writes.size() + 1;
      switch (Stored.decide(current.orElse(null), operation, now, revision)) {
        case Stored.Decision.Write(Stored next) -> {
          writes.add(next);
          entries.add(next.entry(now));
        }
        case Stored.Decision.Answer(Result.Refused(Optional<Entry> entry)) -> {
          return new Answer.NoneApplied(entries.size(), entry);
        }
        case Stored.Decision.Answer(Result.Applied(Entry entry)) -> entries.add(entry);
        case Stored.Decision.Answer(Result.Unknown(String reason)) -> {
          return new Answer.Unknown(reason);
        }
      }
    }
    for (Stored write : writes) {
      rows.put(write);
      lastRevision = Math.max(lastRevision, write.revision());
    }
    return new Answer.AllApplied(entries);
  }

  private void hint(Operation operation) {
    boolean silent =
        switch (operation.mutation()) {
          case Mutation.Put put -> false;
          case Mutation.Release release -> false;
          case Mutation.Renew renew -> true;
        };
    if (!silent) {
      subscriptions.publish(operation.key(), Runnable::run);
    }
  }

  @Override
  public Optional<Entry> read(String key) {
    CAPABILITIES.limits().checkKey(key);
    return locked(() -> rows.get(key).map(stored -> stored.entry(nowMicros)));
  }

  @Override
  public int cleanUp(int limit) {
    CAPABILITIES.limits().checkRows(limit);
    return locked(() -> rows.forget(nowMicros, limit));
  }

  @Override
  public List<Entry> byKey(String prefix, String after, int limit) {
    CAPABILITIES.limits().checkPrefix(prefix);
    CAPABILITIES.limits().checkPrefix(after);
    CAPABILITIES.limits().checkRows(limit);
    return locked(() -> entries(rows.byKey(prefix, after, limit)));
  }

  @Override
  public List<Entry> due(String prefix, int limit) {
    CAPABILITIES.limits().checkPrefix(prefix);
    CAPABILITIES.limits().checkRows(limit);
    return locked(() -> entries(rows.due(prefix, nowMicros, limit)));
  }

  private List<Entry> entries(List<Stored> found) {
    return found.stream().map(stored -> stored.entry(nowMicros)).toList();
  }

  @Override
  public Subscription watch(String prefix, Consumer<String> hints) {
    CAPABILITIES.limits().checkPrefix(prefix);
    return locked(() -> subscriptions.add(prefix, hints));
  }

  @Override
  public Optional<OrderedScan> orderedScan() {
    return Optional.of(this);
  }

  @Override
  public Optional<SeveralKeys> severalKeys() {
    return Optional.of(this);
  }

  @Override
  public Optional<Watch> watch() {
    return Optional.of(this);
  }

  @Override
  public void close() {
    closed = true;
    subscriptions.clear();
  }

  /** The clock is the caller's code, and may block or switch threads, so it is read first. */
  private <T> T locked(Supplier<T> action) {
    long reading = ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
    lock.lock();
    try {
      nowMicros = Math.max(nowMicros, reading);
      if (closed) {
        throw StoreException.closed();
      }
      return action.get();
    } finally {
      lock.unlock();
    }
  }
}
