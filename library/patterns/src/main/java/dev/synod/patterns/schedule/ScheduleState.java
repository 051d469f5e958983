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
    Instant through =
        definition.start().filter(now::isAfter).map(start -> start.minusMillis(1)).orElse(now);
    Progress progress = Progress.from(through, definition.recurrence().next(through));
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

  NewTask task(Occurrence occurrence) {
    Bytes stored = payload.orElseGet(() -> StoredPayload.of(OCCURRENCES, occurrence));
    return new NewTask(queue, occurrence.taskId(), null, stored, Duration.ZERO);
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
