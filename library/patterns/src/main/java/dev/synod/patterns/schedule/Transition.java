package dev.synod.patterns.schedule;

import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.observation.SkippedOccurrences.Reason;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** One change of a schedule's state. Nothing takes effect or is reported before {@link #commit}. */
final class Transition {
  /** How late an occurrence can be without counting as missed. */
  static final Duration TOLERANCE = Duration.ofMinutes(1);

  private static final int MAX_OWED = 1_000;
  private static final int MAX_FORMER = 32;

  /** Keeps a frequent schedule that has been down for months from delaying the others. */
  private static final int MAX_STEPS = 100_000;

  private final Instant now;
  private final List<SkippedOccurrences> skips = new ArrayList<>();
  private ScheduleState state;
  private Optional<NewTask> task = Optional.empty();

  Transition(ScheduleState state, Instant now) {
    this.state = state;
    this.now = now;
  }

  ScheduleState state() {
    return state;
  }

  /**
   * Puts another definition into effect. What the old one owes is still owed, and the new one has
   * no occurrences in the past.
   */
  void redefine(Definition other) {
    try {
      Recurrence old = state.definition().recurrence();
      while (isBehind()) {
        collect(old);
      }
    } catch (RuntimeException cannotEvaluate) {
      // The stored next occurrence is all that this process can know of the old definition.
      collect(after -> Optional.empty());
    }
    Progress progress = state.progress();
    // The database's clock can go back, as in a failover.
    Instant from = now.isAfter(progress.through()) ? now : progress.through();
    List<Long> former = new ArrayList<>(state.former());
    former.remove(Long.valueOf(other.fingerprint(state.name())));
    former.add(state.definition().fingerprint(state.name()));
    state =
        new ScheduleState(
            state.name(),
            state.queue(),
            state.payload(),
            other,
            List.copyOf(former.subList(Math.max(0, former.size() - MAX_FORMER), former.size())),
            progress.at(from, other.recurrence().next(from)));
  }

  /**
   * Applies the policies to the due occurrences, and enqueues at most one.
   *
   * @param overlapping whether the previous occurrence is unfinished
   */
  void advance(boolean overlapping) {
    collect(state.definition().recurrence());
    List<Instant> owed = state.progress().owed();
    if (isBehind() || owed.isEmpty()) {
      return;
    }
    Instant due = owed.getFirst();
    boolean missed = due.plus(TOLERANCE).isBefore(now);
    state = state.with(state.progress().owing(owed.subList(1, owed.size())));
    if (missed && state.definition().missed() == Missed.SKIP) {
      skip(Reason.MISSED, due);
    } else if (overlapping && state.progress().pending().isEmpty()) {
      // No later run would cover the period of the last occurrence.
      state = state.with(state.progress().owing(owed));
    } else if (overlapping) {
      skip(Reason.OVERLAP, due);
    } else {
      Occurrence occurrence = new Occurrence(state.name(), due, false);
      task = Optional.of(state.task(occurrence));
      state = state.enqueued(occurrence);
    }
  }

  private boolean isBehind() {
    return state.progress().next().filter(time -> !time.isAfter(now)).isPresent();
  }

  /** Adds the due occurrences to the owed ones, and skips the oldest of those that are too many. */
  private void collect(Recurrence recurrence) {
    int kept = state.definition().missed() == Missed.ALL ? MAX_OWED : 1;
    Deque<Instant> owed = new ArrayDeque<>(state.progress().owed());
    for (int steps = 0; steps < MAX_STEPS && isBehind(); steps++) {
      Instant due = state.progress().next().orElseThrow();
      state = state.with(state.progress().at(due, recurrence.next(due)));
      owed.add(due);
    }
    while (owed.size() > kept) {
      skip(Reason.MISSED, owed.remove());
    }
    state = state.with(state.progress().owing(List.copyOf(owed)));
  }

  private void skip(Reason reason, Instant time) {
    state = state.with(state.progress().skipping(time));
    long count = 1;
    Instant first = time;
    if (!skips.isEmpty() && skips.getLast().reason() == reason) {
      SkippedOccurrences earlier = skips.removeLast();
      count += earlier.count();
      first = earlier.first();
    }
    skips.add(new SkippedOccurrences(state.name(), state.queue(), reason, count, first, time));
  }

  /** Stores the change, and returns false if another process has changed the schedule first. */
  boolean commit(TaskQueues queues, long revision) {
    Optional<NewTask> added = task.map(it -> StoredPayload.identified(it, queues.runtime().host()));
    if (!StoredSchedules.replace(queues.runtime().store(), revision, state, added)) {
      return false;
    }
    if (task.isPresent()) {
      queues.wake(state.queue());
      Declarations.noteInSimulation(state.name(), true);
    }
    skips.forEach(queues.runtime().observer()::happened);
    return true;
  }

  List<SkippedOccurrences> skips() {
    return List.copyOf(skips);
  }
}
