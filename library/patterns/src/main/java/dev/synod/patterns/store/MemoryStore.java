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
 * A store in the memory of one process. It is linearizable, supports all optional features except
 * JDBC transactions, and ends with the process. For tests, simulations, and services with a single
 * process.
 *
 * <p>An operation takes O(log n) for n entries. A scan takes O(log n) plus the entries that it
 * reads; a scan for expired entries reads all expired ones, whatever the prefix. One lock guards
 * the store. It is held for microseconds, and never while a listener runs. Listeners run in the
 * thread of the change, after the change is visible and before the call returns.
 *
 * <p>Revisions count the puts and releases of the whole store. If the given clock goes back, the
 * store's time stops until the clock has caught up.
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
   * @param clock by which leases end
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
    long now = now();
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
    return locked(() -> {
      long now = now();
      return rows.get(key).map(stored -> stored.entry(now));
    });
  }

  @Override
  public int cleanUp(int limit) {
    CAPABILITIES.limits().checkRows(limit);
    return locked(() -> rows.forget(now(), limit));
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
    return locked(() -> entries(rows.due(prefix, now(), limit)));
  }

  private List<Entry> entries(List<Stored> found) {
    long now = now();
    return found.stream().map(stored -> stored.entry(now)).toList();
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

  private long now() {
    nowMicros = Math.max(nowMicros, ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
    return nowMicros;
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      if (closed) {
        throw StoreException.closed();
      }
      return action.get();
    } finally {
      lock.unlock();
    }
  }
}
