package dev.synod.patterns.schedule;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.ScheduleStatus.State;
import dev.synod.patterns.schedule.StoredSchedules.Row;
import dev.synod.patterns.task.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Inspects and triggers recurring tasks, without their handlers or the cron library. This class is
 * thread-safe. Database failures are thrown as {@link dev.synod.patterns.store.StoreException}.
 */
public final class ScheduleOperator {
  private final TaskStore store;

  private ScheduleOperator(TaskStore store) {
    this.store = store;
  }

  /** Creates an operator for the schedules in a store. */
  public static ScheduleOperator over(TaskStore store) {
    return new ScheduleOperator(store);
  }

  /** Lists the schedules by name, except those that no process has declared for 30 days. */
  public List<ScheduleStatus> list() {
    StoredSchedules table = StoredSchedules.read(store);
    List<String> paused =
        table.schedules().isEmpty()
            ? List.of()
            : store.pauses().stream().map(Pause::queue).toList();
    return table.schedules().values().stream()
        .filter(row -> row.value().filter(table::isForgotten).isEmpty())
        .map(row ->
            row.value()
                .map(state -> status(state, table, paused.contains(state.queue())))
                .orElseGet(() -> unreadable(row.name())))
        .toList();
  }

  private ScheduleStatus status(ScheduleState stored, StoredSchedules table, boolean paused) {
    Progress progress = stored.progress();
    Instant now = table.now();
    Duration late =
        progress
            .pending()
            .filter(now::isAfter)
            .map(due -> Duration.between(due, now))
            .orElse(Duration.ZERO);
    boolean declared = isDeclared(stored, table);
    State state = !declared ? State.UNDECLARED : paused ? State.PAUSED : running(stored, now, late);
    Definition definition = stored.definition();
    return new ScheduleStatus(
        stored.name(),
        stored.queue(),
        definition.rule(),
        definition.zone(),
        definition.missed(),
        definition.overlap(),
        state,
        declared,
        table.hasLiveFormer(stored),
        progress.last().map(Occurrence::scheduledAt),
        progress.last().map(Occurrence::taskId),
        progress.pending(),
        late,
        progress.skipped(),
        progress.lastSkipped());
  }

  private static boolean isDeclared(ScheduleState state, StoredSchedules table) {
    return table.isLive(state.fingerprint()) || table.hasLiveFormer(state);
  }

  private State running(ScheduleState stored, Instant now, Duration late) {
    if (stored.progress().isAheadOf(now)) {
      return State.AHEAD;
    }
    if (stored.progress().pending().isEmpty()) {
      return State.ENDED;
    }
    if (late.isPositive()
        && stored.definition().overlap() == Overlap.WAIT
        && stored.unfinished(store).isPresent()) {
      return State.WAITING;
    }
    return late.compareTo(Transition.TOLERANCE) > 0 ? State.OVERDUE : State.ACTIVE;
  }

  private static ScheduleStatus unreadable(String name) {
    return new ScheduleStatus(
        name,
        name,
        "",
        "",
        Missed.LATEST,
        Overlap.SKIP,
        State.UNREADABLE,
        false,
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Duration.ZERO,
        0,
        Optional.empty());
  }

  /**
   * Enqueues an additional occurrence. The regular ones keep their times, and the policy for
   * overlap applies between them and this one. With the Spring Boot starter's store, this joins the
   * current transaction.
   *
   * @return the ID of the task
   * @throws IllegalArgumentException if there is no such schedule
   * @throws IllegalStateException if no running process declares it, or if the previous occurrence
   *     is unfinished and overlap is not allowed
   */
  public String runNow(String name) {
    ScheduleEditor editor = new ScheduleEditor(store, store.schedules(), name);
    return editor.edit(table -> {
      Row<ScheduleState> row = table.schedules().get(name);
      if (row == null) {
        throw new IllegalArgumentException("there is no schedule '%s'".formatted(name));
      }
      ScheduleState state = row.value().orElseThrow(() -> cannotRun(name, "it is unreadable"));
      if (!isDeclared(state, table)) {
        throw cannotRun(name, "no running instance declares it");
      }
      if (state.unfinished(store).isPresent()) {
        String previous = state.progress().last().orElseThrow().taskId();
        throw cannotRun(name, "its task '%s' has not finished".formatted(previous));
      }
      Occurrence extra = new Occurrence(name, table.now(), true);
      ScheduleState after = state.enqueued(extra);
      NewTask task = StoredPayload.identified(state.task(extra), new JvmHost());
      boolean added = editor.replace(row.revision(), after, Optional.of(task));
      return added ? Optional.of(extra.taskId()) : Optional.empty();
    });
  }

  private static IllegalStateException cannotRun(String name, String reason) {
    return new IllegalStateException("cannot run schedule '%s' now: %s".formatted(name, reason));
  }
}
