package dev.synod.patterns.queue;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One queue of {@link MemoryTaskStore}: the rules for claims, stated as directly as possible. A
 * claim takes linear time. Not thread-safe.
 */
final class MemoryQueue {
  /** The tasks by ID, in the order of their sequence numbers. */
  final Map<String, MemoryTask> tasks = new LinkedHashMap<>();

  /** When a task of each key last left its line. A search finds the next task at that position. */
  private final Map<String, Long> handovers = new TreeMap<>();

  /** The note of the operator who paused the queue, or null. */
  private @Nullable String pausedBy;

  private long pausedAt;

  /** The time of the latest permit of a rate limit that was used. */
  private long lastPermit = Long.MIN_VALUE;

  Dispatch.Result dispatch(Dispatch dispatch, long now, LongSupplier tokens) {
    Poll request = dispatch.poll();
    List<TaskLease> lost = new ArrayList<>();
    List<Settlement> skipped = new ArrayList<>();
    for (Settlement settlement : request.settlements()) {
      Optional<MemoryTask> target = writable(settlement.lease(), lost);
      target.ifPresent(row -> settle(row, settlement, now));
      if (target.isEmpty() && !lost.contains(settlement.lease())) {
        skipped.add(settlement);
      }
    }
    long leaseEnd = now + request.lease().toNanos();
    for (TaskLease renewal : request.renewals()) {
      writable(renewal, lost).ifPresent(row -> row.time = leaseEnd);
    }
    if (pausedBy != null) {
      Poll.Response none = new Poll.Response(List.of(), lost, skipped, 0, Optional.empty());
      return new Dispatch.Result(none, List.of(), request.limit() > 0);
    }
    return claim(dispatch, lost, skipped, now, tokens);
  }

  private Dispatch.Result claim(
      Dispatch dispatch,
      List<TaskLease> lost,
      List<Settlement> skipped,
      long now,
      LongSupplier tokens) {
    Poll request = dispatch.poll();
    long leaseEnd = now + request.lease().toNanos();
    List<MemoryTask> left = claimable();
    left.removeIf(row -> request.from() != 0 && position(row) < request.from());
    int room = dispatch.rateLimit().map(rate -> permits(rate, now)).orElse(Poll.MAX_TASKS);
    Turns<MemoryTask> due = new Turns<>(dispatch.served());
    left.stream().filter(row -> position(row) <= now).forEach(row -> due.add(row.lane, row));
    List<Lane> lanes = new ArrayList<>();
    List<ClaimedTask> claimed = new ArrayList<>();
    long position = request.from();
    while (!due.isEmpty() && claimed.size() < Math.min(room, request.limit())) {
      MemoryTask row = due.take();
      lanes.add(row.lane);
      position = Math.max(position, position(row));
      left.remove(row);
      claimed.add(claim(row, tokens.getAsLong(), now, leaseEnd));
      dispatch.rateLimit().ifPresent(rate -> lastPermit = nextPermit(rate, now));
    }
    Optional<Long> next = left.stream().findFirst().map(this::position);
    long permitted = dispatch.rateLimit().map(r -> nextPermit(r, now) - slack(r) / 2).orElse(now);
    Optional<Duration> wait = next.map(place -> until(Math.max(place, permitted), now));
    position = Math.min(position, next.orElse(position));
    Poll.Response response = new Poll.Response(claimed, lost, skipped, position, wait);
    return new Dispatch.Result(response, lanes, false);
  }

  private int permits(RateLimit rate, long now) {
    long span = now + slack(rate) - nextPermit(rate, now);
    return span < 0 ? 0 : Math.toIntExact(1 + span / MICROSECONDS.toNanos(rate.spacingMicros()));
  }

  private long nextPermit(RateLimit rate, long now) {
    return Math.max(lastPermit + MICROSECONDS.toNanos(rate.spacingMicros()), now);
  }

  private static long slack(RateLimit rate) {
    return MICROSECONDS.toNanos(rate.slackMicros());
  }

  private static Duration until(long time, long now) {
    return Duration.ofNanos(Math.max(0, time - now));
  }

  Outlook outlook(long now) {
    Optional<MemoryTask> next = claimable().stream().findFirst().filter(row -> pausedBy == null);
    return new Outlook(
        next.map(row -> until(position(row), now)),
        tasks.values().stream()
            .filter(row -> MemoryTask.isFinished(row.state))
            .map(row -> Duration.ofNanos(now - row.time))
            .max(Duration::compareTo));
  }

  /** A row that an open transaction is completing is skipped, but its lease is not lost. */
  private Optional<MemoryTask> writable(TaskLease lease, List<TaskLease> lost) {
    MemoryTask row = tasks.get(lease.id());
    if (row == null || !row.isHeldBy(lease)) {
      lost.add(lease);
      return Optional.empty();
    }
    return row.writer == null ? Optional.of(row) : Optional.empty();
  }

  private void settle(MemoryTask row, Settlement settlement, long now) {
    switch (settlement) {
      case Settlement.Completed completed -> leave(row, TaskState.COMPLETED, now);
      case Settlement.Retry retry -> {
        row.state = TaskState.WAITING;
        row.time = now + retry.delay().toNanos();
        row.note = retry.reason();
      }
      case Settlement.Postponed postponed -> {
        row.state = TaskState.WAITING;
        row.time = now + postponed.delay().toNanos();
        row.attempts--;
      }
      case Settlement.Dead dead -> {
        row.note = dead.reason();
        if (dead.blocksKey()) {
          row.state = TaskState.DEAD;
        } else {
          leave(row, TaskState.DEAD, now);
        }
      }
    }
  }

  /** Takes a task out of the line of its key. */
  void leave(MemoryTask row, TaskState state, long now) {
    row.state = state;
    row.time = now;
    row.head = false;
    if (row.task.key() != null) {
      handovers.put(row.task.key(), now);
    }
  }

  /** Returns the tasks that nothing but time holds back, by their positions. */
  private List<MemoryTask> claimable() {
    List<MemoryTask> found = new ArrayList<>();
    Map<String, MemoryTask> firstOfKey = new TreeMap<>();
    for (MemoryTask row : tasks.values()) {
      String key = row.task.key();
      if (row.isInLine() && key == null) {
        found.add(row);
      } else if (row.isInLine() && key != null && (row.head || !firstOfKey.containsKey(key))) {
        firstOfKey.put(key, row);
      }
    }
    handovers.keySet().retainAll(firstOfKey.keySet());
    found.addAll(firstOfKey.values());
    found.removeIf(row -> row.writer != null || row.state == TaskState.DEAD);
    found.sort(Comparator.comparingLong(this::position).thenComparingLong(row -> row.sequence));
    return found;
  }

  private long position(MemoryTask row) {
    String key = row.task.key();
    return key == null ? row.time : Math.max(row.time, handovers.getOrDefault(key, 0L));
  }

  private static ClaimedTask claim(MemoryTask row, long token, long now, long leaseEnd) {
    row.state = TaskState.RUNNING;
    row.head = row.task.key() != null;
    row.time = leaseEnd;
    row.token = token;
    row.claimedAt = now;
    row.attempts++;
    return new ClaimedTask(
        new TaskLease(row.task.id(), row.sequence, token),
        row.task.key(),
        row.task.payload(),
        row.attempts,
        Duration.ofNanos(now - row.addedAt));
  }

  boolean pause(String note, long now) {
    if (pausedBy != null) {
      return false;
    }
    pausedBy = note;
    pausedAt = now;
    return true;
  }

  boolean resume() {
    boolean paused = pausedBy != null;
    pausedBy = null;
    return paused;
  }

  Stream<Pause> pauseOf(String name, long now) {
    return pausedBy == null
        ? Stream.empty()
        : Stream.of(new Pause(name, Duration.ofNanos(now - pausedAt), pausedBy));
  }

  boolean resolve(MemoryTask row, TaskStore.Resolution resolution, String note, long now) {
    row.note = note;
    switch (resolution) {
      case RETRY -> {
        row.state = TaskState.WAITING;
        row.time = now;
        row.attempts = 0;
      }
      case CANCEL -> leave(row, TaskState.CANCELED, now);
    }
    return true;
  }

  int cleanUp(long finishedBy, int limit) {
    List<MemoryTask> expired =
        tasks.values().stream()
            .filter(row -> MemoryTask.isFinished(row.state) && row.time <= finishedBy)
            .limit(limit)
            .toList();
    expired.forEach(row -> tasks.remove(row.task.id()));
    return expired.size();
  }

  List<MemoryTask> inState(TaskState state) {
    return tasks.values().stream().filter(row -> row.visible && row.state == state).toList();
  }

  QueueStatistics statistics(long now) {
    List<Long> waits =
        inState(TaskState.WAITING).stream()
            .map(row -> now - row.addedAt - row.task.delay().toNanos())
            .filter(wait -> wait >= 0)
            .toList();
    return new QueueStatistics(
        waits.size(),
        Duration.ofNanos(waits.stream().max(Long::compare).orElse(0L)),
        inState(TaskState.RUNNING).size(),
        inState(TaskState.DEAD).size());
  }
}
