package dev.synod.patterns.schedule;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The decoded schedule table at one time.
 *
 * @param now the time of the database's clock, in whole milliseconds
 */
record StoredSchedules(
    Instant now, SortedMap<String, Row<ScheduleState>> schedules, List<Row<Heartbeat>> heartbeats) {

  /**
   * An entry of the table.
   *
   * @param value empty if this release cannot read it
   */
  record Row<T>(String name, long revision, Optional<T> value) {}

  static StoredSchedules read(TaskStore store) {
    return of(SimulationHook.callStore(store, () -> store.schedules().read()));
  }

  static StoredSchedules of(ScheduleTable.Snapshot all) {
    SortedMap<String, Row<ScheduleState>> schedules = new TreeMap<>();
    List<Row<Heartbeat>> heartbeats = new ArrayList<>();
    for (ScheduleTable.Entry entry : all.entries()) {
      String name = entry.name();
      if (name.startsWith(Heartbeat.PREFIX)) {
        heartbeats.add(new Row<>(name, entry.revision(), StateFormat.heartbeat(entry.state())));
      } else {
        schedules.put(
            name, new Row<>(name, entry.revision(), StateFormat.schedule(name, entry.state())));
      }
    }
    return new StoredSchedules(all.now().truncatedTo(ChronoUnit.MILLIS), schedules, heartbeats);
  }

  static boolean replace(
      TaskStore store, long revision, ScheduleState state, Optional<NewTask> task) {
    Bytes stored = StateFormat.encode(state);
    return SimulationHook.callStore(
        store, () -> store.schedules().replace(state.name(), revision, stored, task));
  }

  static boolean replace(TaskStore store, long revision, Heartbeat heartbeat) {
    Bytes stored = StateFormat.encode(heartbeat);
    return SimulationHook.callStore(
        store,
        () -> store.schedules().replace(heartbeat.name(), revision, stored, Optional.empty()));
  }

  static boolean delete(TaskStore store, Row<?> row) {
    return SimulationHook.callStore(
        store, () -> store.schedules().delete(row.name(), row.revision()));
  }

  /** Returns whether a running process has the given declaration. */
  boolean isLive(long fingerprint) {
    return wasDeclaredWithin(Heartbeat.TIMEOUT, fingerprint);
  }

  /** Returns whether a running process declares a definition that is no longer in effect. */
  boolean hasLiveFormer(ScheduleState state) {
    return state.former().stream().anyMatch(this::isLive);
  }

  /** Schedules that were created at run time are the application's data, and never expire. */
  boolean isForgotten(ScheduleState state) {
    return state.isDeclaredInCode()
        && !wasDeclaredWithin(Heartbeat.RETENTION, state.fingerprint())
        && !hasLiveFormer(state)
        && heartbeats.stream().allMatch(row -> row.value().isPresent());
  }

  private boolean wasDeclaredWithin(Duration age, long fingerprint) {
    return heartbeats.stream()
        .flatMap(row -> row.value().stream())
        .anyMatch(beat -> beat.isWithin(age, now) && beat.fingerprints().contains(fingerprint));
  }
}
