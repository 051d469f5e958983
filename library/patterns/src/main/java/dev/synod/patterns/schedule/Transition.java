package dev.synod.patterns.schedule;

import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.observation.SkippedOccurrences.Reason;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

  /** Keeps a frequent cron schedule that has been down for months from delaying the others. */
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
      state.definition().period().ifPresent(this::skipMissedPeriods);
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
    state.definition().period().ifPresent(this::skipMissedPeriods);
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

  private int mostOwed() {
    return state.definition().missed() == Missed.ALL ? MAX_OWED : 1;
  }

  /** Skips the surplus occurrences of a fixed interval in one step, however long the downtime. */
  private void skipMissedPeriods(Duration period) {
    Instant until = state.definition().end().filter(now::isAfter).orElse(now);
    Instant first = state.progress().next().orElse(until);
    long surplus = first.until(until, ChronoUnit.MILLIS) / period.toMillis() + 1 - mostOwed();
    if (surplus > 0) {
      Instant last = first.plus(period.multipliedBy(surplus - 1));
      state.progress().owed().forEach(older -> skip(Reason.MISSED, older));
      skip(Reason.MISSED, surplus, first, last);
      state =
          state.with(state.progress().owing(List.of()).at(last, Optional.of(last.plus(period))));
    }
  }

  /** Adds the due occurrences to the owed ones, and skips the oldest of those that are too many. */
  private void collect(Recurrence recurrence) {
    Deque<Instant> owed = new ArrayDeque<>(state.progress().owed());
    for (int steps = 0; steps < MAX_STEPS && isBehind(); steps++) {
      Instant due = state.progress().next().orElseThrow();
      state = state.with(state.progress().at(due, recurrence.next(due)));
      owed.add(due);
    }
    while (owed.size() > mostOwed()) {
      skip(Reason.MISSED, owed.remove());
    }
    state = state.with(state.progress().owing(List.copyOf(owed)));
  }

  private void skip(Reason reason, Instant time) {
    skip(reason, 1, time, time);
  }

  private void skip(Reason reason, long occurrences, Instant from, Instant last) {
    state = state.with(state.progress().skipping(occurrences, last));
    long count = occurrences;
    Instant first = from;
    if (!skips.isEmpty() && skips.getLast().reason() == reason) {
      SkippedOccurrences earlier = skips.removeLast();
      count += earlier.count();
      first = earlier.first();
    }
    skips.add(new SkippedOccurrences(state.name(), state.queue(), reason, count, first, last));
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
