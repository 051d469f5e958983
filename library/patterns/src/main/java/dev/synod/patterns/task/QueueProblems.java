package dev.synod.patterns.task;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.task.TaskProblem.Kind;
import dev.synod.patterns.work.Mutex;
import dev.synod.patterns.work.RunIdWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** The problems of one queue in this process. They outlast a restart of its dispatcher. */
final class QueueProblems {
  private static final int MAX_WAITING = 10_000;
  private static final long REMINDER_NANOS = Duration.ofMinutes(10).toNanos();

  /** A task that has not come back this long after it was due has run elsewhere or is canceled. */
  private static final Duration OVERDUE = Duration.ofSeconds(10);

  final RunIdWarning missingRunId;

  private final Host host;
  private final String queue;
  private final int slots;
  private final Mutex mutex = new Mutex();
  private final Map<HeldTask, Seen> running = new LinkedHashMap<>();
  private final SequencedMap<String, Waiting> waiting = new LinkedHashMap<>();
  private final Map<Kind, Long> loggedAt = new EnumMap<>(Kind.class);

  /** A snapshot, because every attempt reads it. */
  private volatile List<HeldTask> stuck = List.of();

  private record Seen(Kind kind, String id, String reason, long since) {}

  private record Waiting(Seen seen, long until) {}

  QueueProblems(Host host, String queue, int slots) {
    this.host = host;
    this.queue = queue;
    this.slots = slots;
    this.missingRunId = new RunIdWarning("A task in queue '" + queue + "'");
  }

  /** Records a problem that lasts until the handler returns. */
  void running(HeldTask held, Kind kind, String reason) {
    Seen seen = new Seen(kind, held.task().lease().id(), reason, host.nanoTime());
    change(() -> running.compute(held, (same, before) -> held.returned ? null : seen));
  }

  void returned(HeldTask held) {
    if (held.slow || held.isStuck()) {
      change(() -> running.remove(held));
    }
  }

  private void change(Runnable ofRunning) {
    mutex.locked(() -> {
      ofRunning.run();
      stuck = running.keySet().stream().filter(HeldTask::isStuck).toList();
      return true;
    });
  }

  /** Returns the attempts whose handlers have ignored an interrupt and are still running. */
  List<HeldTask> stuck() {
    return stuck;
  }

  /** Returns whether slow handlers hold all slots. */
  boolean isBlocked() {
    return mutex.locked(() -> running.size() - stuck.size() >= slots);
  }

  /** Records the problem of a task that returns to the queue, and returns whether it is new. */
  boolean waiting(Kind kind, String id, String reason, Duration delay) {
    long now = host.nanoTime();
    long until = now + delay.multipliedBy(2).plus(OVERDUE).toNanos();
    return mutex.locked(() -> {
      Waiting before = waiting.remove(id);
      long since = before == null ? now : before.seen().since();
      waiting.put(id, new Waiting(new Seen(kind, id, reason, since), until));
      while (waiting.size() > MAX_WAITING || now - waiting.firstEntry().getValue().until() > 0) {
        waiting.pollFirstEntry();
      }
      return before == null || !before.seen().reason().equals(reason);
    });
  }

  void forget(String id) {
    mutex.locked(() -> waiting.remove(id) != null);
  }

  int waitingCount() {
    return mutex.locked(waiting::size);
  }

  /** Logs a problem that many tasks can have at once, at most once in ten minutes for each kind. */
  void remind(Kind kind, String message, Throwable cause) {
    long now = host.nanoTime();
    boolean due =
        mutex.locked(() -> {
          Long last = loggedAt.get(kind);
          if (last != null && now - last < REMINDER_NANOS) {
            return false;
          }
          loggedAt.put(kind, now);
          return true;
        });
    if (due) {
      host.report(message, cause);
    }
  }

  List<TaskProblem> list() {
    long now = host.nanoTime();
    List<Seen> all =
        mutex.locked(() -> {
          waiting.values().removeIf(task -> now - task.until() > 0);
          List<Seen> found = new ArrayList<>(running.values());
          waiting.values().forEach(task -> found.add(task.seen()));
          return found;
        });
    boolean blocked = isBlocked();
    return all.stream().map(seen -> problem(seen, blocked, now)).toList();
  }

  private TaskProblem problem(Seen seen, boolean blocked, long now) {
    Kind kind = blocked && seen.kind() == Kind.SLOW ? Kind.BLOCKING : seen.kind();
    Duration duration = Duration.ofNanos(Math.max(0, now - seen.since()));
    return new TaskProblem(kind, queue, seen.id(), duration, seen.reason());
  }
}
