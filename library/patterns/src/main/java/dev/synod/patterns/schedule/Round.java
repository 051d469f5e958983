package dev.synod.patterns.schedule;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.StoredSchedules.Row;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What one process does after one read of the schedule table. */
final class Round {
  /** The maximum time between two reads. */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final long MIN_RECHECK_MILLIS = 20;

  private final TaskQueues queues;
  private final TaskStore store;
  private final Declarations own;
  private final StoredSchedules table;
  private final Instant now;
  private final boolean canTakeOver;
  private final Map<String, RuntimeException> failures = new TreeMap<>();
  private @Nullable List<String> paused;
  private Optional<Duration> untilNext = Optional.empty();
  private Duration untilRecheck = INTERVAL;

  /**
   * The result of a round. Times are measured from the read.
   *
   * @param untilNext the time until the next future occurrence
   * @param untilRound the time until another round is needed; zero if there is more to do
   * @param failures what went wrong with single schedules, by name
   */
  record Outcome(
      Optional<Duration> untilNext, Duration untilRound, Map<String, RuntimeException> failures) {

    /**
     * Returns the time from the next round to the next occurrence, if that round is a mere poll.
     */
    Duration idleTime() {
      Duration most = Duration.ofDays(1);
      return untilRound.equals(INTERVAL) && failures.isEmpty()
          ? untilNext.filter(time -> time.compareTo(most) < 0).orElse(most).minus(INTERVAL)
          : Duration.ZERO;
    }
  }

  /**
   * Prepares a round.
   *
   * @param canTakeOver whether this process has reached the database for so long that a missing
   *     heartbeat cannot be due to an outage that all processes shared
   */
  Round(TaskQueues queues, Declarations own, StoredSchedules table, boolean canTakeOver) {
    this.queues = queues;
    this.store = queues.runtime().store();
    this.own = own;
    this.table = table;
    this.now = table.now();
    this.canTakeOver = canTakeOver;
  }

  Outcome run() {
    // The heartbeat comes first, so that no process sees a definition that nobody declares.
    if (!beat()) {
      return new Outcome(Optional.empty(), Duration.ZERO, failures);
    }
    own.definitions()
        .forEach((name, definition) -> {
          if (!table.schedules().containsKey(name)) {
            ScheduleState first =
                ScheduleState.create(name, name, Optional.empty(), definition, now);
            isolated(name, () -> commit(new Transition(first, now), 0));
          }
        });
    table.schedules().forEach((name, row) -> isolated(name, () -> visit(row)));
    dropHeartbeats();
    untilNext.ifPresent(this::recheckWithin);
    return new Outcome(untilNext, untilRecheck, failures);
  }

  /** Returns false if another process has written the heartbeat since the read. */
  private boolean beat() {
    Heartbeat beat = new Heartbeat(now, own.fingerprints());
    String name = beat.name();
    Optional<Row<Heartbeat>> stored =
        table.heartbeats().stream().filter(row -> row.name().equals(name)).findFirst();
    return stored.flatMap(Row::value).filter(it -> it.isWithin(Heartbeat.INTERVAL, now)).isPresent()
        || StoredSchedules.replace(store, stored.map(Row::revision).orElse(0L), beat);
  }

  /** Deletes the heartbeats that have expired, or that say nothing beyond this process's own. */
  private void dropHeartbeats() {
    for (Row<Heartbeat> row : table.heartbeats()) {
      Heartbeat beat = row.value().orElse(null);
      if (beat != null && !beat.fingerprints().equals(own.fingerprints())) {
        boolean covered = own.fingerprints().containsAll(beat.fingerprints());
        if (!beat.isWithin(covered ? Heartbeat.TIMEOUT : Heartbeat.RETENTION, now)) {
          StoredSchedules.delete(store, row);
        }
      }
    }
  }

  /** Keeps a failure of one schedule from stopping the others, unless the database is down. */
  private void isolated(String name, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failure) {
      if (failure instanceof StoreException down && (down.isTransient() || down.isClosed())) {
        throw down;
      }
      failures.put(name, failure);
    }
  }

  private void visit(Row<ScheduleState> row) {
    Definition declared = own.definitions().get(row.name());
    ScheduleState state = row.value().orElse(null);
    if (state == null) {
      if (declared != null || own.queues().stream().anyMatch(q -> row.name().startsWith(q + "/"))) {
        throw new IllegalStateException("its state is corrupt, or was written by a later release");
      }
    } else if (declared == null) {
      if (!state.isDeclaredInCode() && own.queues().contains(state.queue())) {
        advance(state, row.revision());
      } else if (canTakeOver && table.isForgotten(state)) {
        StoredSchedules.delete(store, row);
      }
    } else if (!state.isDeclaredInCode()) {
      throw new IllegalStateException("a run-time schedule has the same name; rename one of them");
    } else if (replaces(declared, state)) {
      Transition change = new Transition(state, now);
      change.redefine(declared);
      commit(change, row.revision());
    } else {
      advance(state, row.revision());
    }
  }

  /**
   * A definition that is new to the schedule takes effect at once. One that has been replaced
   * belongs to an old instance or to a rollback, and only the end of its successor tells which.
   */
  private boolean replaces(Definition declared, ScheduleState state) {
    return !declared.equals(state.definition())
        && (!state.former().contains(declared.fingerprint(state.name()))
            || (canTakeOver && !table.isLive(state.fingerprint())));
  }

  private void advance(ScheduleState state, long revision) {
    if (!state.progress().isDue(now)) {
      expect(state);
      checkClock(state.progress());
      return;
    }
    if (isPaused(state.queue())) {
      return;
    }
    Optional<Duration> unfinished = state.unfinished(store);
    boolean waits =
        state.definition().overlap() == Overlap.WAIT || state.progress().owesOnlyTheLast();
    if (unfinished.isPresent() && waits) {
      // Short tasks follow each other closely, and long ones cause few reads.
      recheckWithin(unfinished.get().dividedBy(4).plusMillis(MIN_RECHECK_MILLIS));
      return;
    }
    Transition change = new Transition(state, now);
    change.advance(unfinished.isPresent());
    commit(change, revision);
  }

  /** Following the clock back would repeat occurrences, and only an operator knows the time. */
  private void checkClock(Progress progress) {
    if (progress.isAheadOf(now)) {
      throw new IllegalStateException(
          "the database's clock shows %s, but has already shown %s, and nothing runs until then."
                  .formatted(now, progress.through())
              + " Correct the clock or, if it is right now, delete the schedule's row from"
              + " synod_task_schedule, and put a run-time schedule again");
    }
  }

  private boolean isPaused(String queue) {
    if (paused == null) {
      paused = SimulationHook.callStore(store, store::pauses).stream().map(Pause::queue).toList();
    }
    return paused.contains(queue);
  }

  private void commit(Transition change, long revision) {
    if (change.commit(queues, revision) && !change.state().progress().isDue(now)) {
      expect(change.state());
    } else {
      recheckWithin(Duration.ZERO);
    }
  }

  private void expect(ScheduleState state) {
    Optional<Duration> wait = state.progress().pending().map(time -> Duration.between(now, time));
    if (wait.isPresent() && (untilNext.isEmpty() || wait.get().compareTo(untilNext.get()) < 0)) {
      untilNext = wait;
    }
  }

  private void recheckWithin(Duration wait) {
    if (wait.compareTo(untilRecheck) < 0) {
      untilRecheck = wait;
    }
  }
}
