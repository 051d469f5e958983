package dev.synod.patterns.schedule;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.task.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored state of a schedule.
 *
 * @param payload the stored payload of a schedule that was created at run time; empty for a
 *     declared schedule, whose payload is the occurrence
 * @param definition the definition that is in effect
 * @param former the fingerprints of the definitions that were in effect before, oldest first
 */
record ScheduleState(
    String name,
    String queue,
    Optional<Bytes> payload,
    Definition definition,
    List<Long> former,
    Progress progress) {
  static final ResultCodec<Occurrence> OCCURRENCES = ResultCodec.of(Occurrence.class);

  static ScheduleState create(
      String name, String queue, Optional<Bytes> payload, Definition definition, Instant now) {
    Optional<Instant> past = definition.start().filter(now::isAfter);
    Instant through = past.map(start -> start.minusMillis(1)).orElse(now);
    Progress progress =
        Progress.from(past.orElse(now), through, definition.recurrence().next(through));
    return new ScheduleState(name, queue, payload, definition, List.of(), progress);
  }

  boolean isDeclaredInCode() {
    return payload.isEmpty();
  }

  /** Returns what the heartbeat of a process that runs this schedule contains. */
  long fingerprint() {
    return isDeclaredInCode() ? definition.fingerprint(name) : Heartbeat.fingerprint(queue);
  }

  ScheduleState with(Progress other) {
    return new ScheduleState(name, queue, payload, definition, former, other);
  }

  ScheduleState withPayload(Bytes other) {
    return new ScheduleState(name, queue, Optional.of(other), definition, former, progress);
  }

  /** Returns the state after an occurrence has been enqueued as its {@link #task}. */
  ScheduleState enqueued(Occurrence occurrence) {
    return with(progress.enqueued(occurrence, period(occurrence)));
  }

  NewTask task(Occurrence occurrence) {
    Bytes plain = payload.orElseGet(() -> StoredPayload.of(OCCURRENCES, occurrence));
    Bytes stored =
        period(occurrence)
            .start()
            .map(start -> StoredPayload.withContext(plain, RunPeriod.START, start.toString()))
            .orElse(plain);
    return new NewTask(queue, occurrence.taskId(), null, stored, Duration.ZERO);
  }

  /** The definition's start can change until the first run, so it is applied only then. */
  private RunPeriod period(Occurrence occurrence) {
    Optional<Instant> begun =
        definition
            .start()
            .filter(start -> progress.last().isEmpty() && !start.isAfter(occurrence.scheduledAt()));
    return RunPeriod.of(
        progress.covered().map(covered -> begun.filter(covered::isBefore).orElse(covered)),
        occurrence);
  }

  /** Returns the age of the last occurrence's task, if the next occurrence must not overlap it. */
  Optional<Duration> unfinished(TaskStore store) {
    return progress
        .last()
        .filter(last -> definition.overlap() != Overlap.ALLOW)
        .flatMap(last -> SimulationHook.callStore(store, () -> store.find(queue, last.taskId())))
        .filter(task -> task.state() == TaskState.WAITING || task.state() == TaskState.RUNNING)
        .map(task -> task.age());
  }
}
