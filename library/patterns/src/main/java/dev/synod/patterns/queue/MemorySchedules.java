package dev.synod.patterns.queue;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.Bytes;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The schedules of {@link MemoryTaskStore}, guarded by its lock. */
final class MemorySchedules implements ScheduleTable {
  private final MemoryTaskStore store;
  private final Map<String, Entry> entries = new TreeMap<>();

  /** The time of day at which the store was created. */
  private final Instant origin;

  private final Map<String, Uncommitted> uncommitted = new TreeMap<>();
  private long lastRevision;

  /** A locked name, and its entry as the transaction sees it. */
  private record Uncommitted(MemoryTransaction writer, Optional<Entry> entry) {}

  MemorySchedules(MemoryTaskStore store, Host host) {
    this.store = store;
    this.origin = host.timeOfDay().orElse(Instant.EPOCH);
  }

  @Override
  public Snapshot read() {
    return store.locked(
        () -> new Snapshot(origin.plusNanos(store.now()), List.copyOf(entries.values())));
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    Optional<Runnable> wakeUp =
        whenUnlocked(
            null,
            name,
            () -> {
              if (revisionOf(name) != revision) {
                return Optional.empty();
              }
              entries.put(name, new Entry(name, ++lastRevision, state));
              return Optional.of(task.map(store::addCommitted).orElse(() -> {}));
            });
    wakeUp.ifPresent(Runnable::run);
    return wakeUp.isPresent();
  }

  @Override
  public boolean delete(String name, long revision) {
    return whenUnlocked(
        null, name, () -> revisionOf(name) == revision && entries.remove(name) != null);
  }

  private long revisionOf(String name) {
    Entry entry = entries.get(name);
    return entry == null ? 0 : entry.revision();
  }

  private <R> R whenUnlocked(@Nullable MemoryTransaction writer, String name, Supplier<R> change) {
    return store.whenUnlocked(
        "schedule '" + name + "'",
        () ->
            Optional.ofNullable(uncommitted.get(name))
                .filter(row -> !row.writer().equals(writer))
                .isPresent(),
        change);
  }

  /** Applies or discards the changes of a transaction. */
  void end(MemoryTransaction transaction, boolean commit) {
    if (commit) {
      applyTo(entries, transaction);
    }
    uncommitted.values().removeIf(row -> row.writer().equals(transaction));
  }

  private void applyTo(Map<String, Entry> table, MemoryTransaction transaction) {
    uncommitted.forEach((name, row) -> {
      if (row.writer().equals(transaction)) {
        row.entry().ifPresentOrElse(entry -> table.put(name, entry), () -> table.remove(name));
      }
    });
  }

  @Override
  public ScheduleTable in(Connection transaction) {
    return new Joined(transaction);
  }

  private final class Joined implements ScheduleTable {
    private final Connection connection;
    private final MemoryTransaction transaction;

    Joined(Connection connection) {
      this.connection = connection;
      this.transaction = MemoryTransaction.of(connection);
    }

    @Override
    public Snapshot read() {
      return store.locked(() -> {
        Map<String, Entry> seen = new TreeMap<>(entries);
        applyTo(seen, transaction);
        return new Snapshot(origin.plusNanos(store.now()), List.copyOf(seen.values()));
      });
    }

    @Override
    public Snapshot readForUpdate(String name) {
      whenUnlocked(transaction, name, () -> lock(name));
      transaction.endStatement();
      return read();
    }

    private Uncommitted lock(String name) {
      return uncommitted.computeIfAbsent(
          name, absent -> new Uncommitted(transaction, Optional.ofNullable(entries.get(name))));
    }

    @Override
    public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
      boolean replaced = write(name, revision, Optional.of(state));
      task.filter(added -> replaced).ifPresent(added -> store.add(connection, List.of(added)));
      transaction.endStatement();
      return replaced;
    }

    @Override
    public boolean delete(String name, long revision) {
      boolean deleted = revision != 0 && write(name, revision, Optional.empty());
      transaction.endStatement();
      return deleted;
    }

    private boolean write(String name, long revision, Optional<Bytes> state) {
      return whenUnlocked(
          transaction,
          name,
          () -> {
            if (lock(name).entry().map(Entry::revision).orElse(0L) != revision) {
              return false;
            }
            Optional<Entry> entry = state.map(bytes -> new Entry(name, ++lastRevision, bytes));
            uncommitted.put(name, new Uncommitted(transaction, entry));
            return true;
          });
    }
  }
}
