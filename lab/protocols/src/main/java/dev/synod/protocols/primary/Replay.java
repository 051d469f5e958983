package dev.synod.protocols.primary;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Outbox;
import dev.synod.core.protocol.Response;
import dev.synod.protocols.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Replays the log into the store, and shortens the log by base backups. */
final class Replay {

  /** Receives the result of each entry. */
  interface Listener {
    void replayed(long index, Response response);
  }

  private final PrimaryStandby config;
  private final Outbox outbox;
  private final WriteAheadLog log;

  /** All other records that the journal must contain. */
  private final Supplier<List<JournalRecord>> others;

  private BaseBackup backup;
  private Store store;
  private long applied;

  Replay(
      PrimaryStandby config,
      Outbox outbox,
      WriteAheadLog log,
      BaseBackup backup,
      Supplier<List<JournalRecord>> others) {
    this.config = config;
    this.outbox = outbox;
    this.log = log;
    this.others = others;
    this.backup = backup;
    store = config.tuning().sessions().restore(backup.store());
    applied = backup.index();
  }

  Store store() {
    return store;
  }

  /** The last replayed entry. */
  long applied() {
    return applied;
  }

  /** Its position in the order of all writes. */
  long position() {
    return Epochs.position(log.epochAt(applied), applied);
  }

  /** The latest base backup. Entries up to its end cannot be removed any more. */
  BaseBackup backup() {
    return backup;
  }

  /**
   * Replays all entries up to an index. First makes a backup if one is due, so that the entries of
   * this step stay visible to the invariants. The backup never includes entries of this step, since
   * they may have to be removed.
   */
  void upTo(long index, Listener listener) {
    if (applied < index && applied - backup.index() >= config.tuning().backups().every()) {
      makeBackup();
    }
    while (applied < index) {
      Entry entry = log.entry(applied + 1);
      applied++;
      if (entry.command() != null) {
        long position = Epochs.position(entry.epoch(), applied);
        listener.replayed(applied, store.apply(position, entry.command()));
      }
    }
  }

  private void makeBackup() {
    backup = new BaseBackup(applied, log.epochAt(applied), store.snapshot());
    log.forgetTo(applied - config.tuning().backups().retained());
    checkpoint();
  }

  /** Undoes all entries after this one. It is not before the end of the latest backup. */
  void rewindTo(long index) {
    if (applied > index) {
      store = config.tuning().sessions().restore(backup.store());
      applied = backup.index();
      upTo(index, (replayed, response) -> {});
    }
    log.rewindTo(index);
  }

  /** Replaces the store and the log by the primary's backup. */
  void restore(BaseBackup other) {
    backup = other;
    store = config.tuning().sessions().restore(backup.store());
    applied = other.index();
    log.replaceBy(other);
    checkpoint();
  }

  private void checkpoint() {
    List<JournalRecord> records = records();
    records.addAll(others.get());
    outbox.checkpoint(records);
  }

  /** The records that restore the log and the store. */
  List<JournalRecord> records() {
    List<JournalRecord> records = new ArrayList<>();
    records.add(new PrimaryRecord.Restored(backup));
    List<Entry> rest = log.from(backup.index() + 1, Integer.MAX_VALUE);
    if (!rest.isEmpty()) {
      records.add(new PrimaryRecord.Written(rest));
    }
    return records;
  }
}
