package dev.synod.patterns.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * One queue of {@link MemoryTaskStore}: the rules for claims, stated as directly as possible. A
 * claim takes linear time. Not thread-safe.
 */
final class MemoryQueue {
  /** The tasks by ID, in the order of their sequence numbers. */
  final Map<String, MemoryTask> tasks = new LinkedHashMap<>();

  /** When a task of each key last left its line. A search finds the next task at that position. */
  private final Map<String, Long> handovers = new TreeMap<>();

  Poll.Response poll(Poll request, long now, LongSupplier tokens) {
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
    List<ClaimedTask> claimed = new ArrayList<>();
    long position = request.from();
    for (MemoryTask row : claimable()) {
      long place = position(row);
      if (place > now || claimed.size() == request.limit()) {
        Duration wait = Duration.ofNanos(Math.max(0, place - now));
        return new Poll.Response(claimed, lost, skipped, position, Optional.of(wait));
      }
      if (place >= request.from()) {
        position = place;
        claimed.add(claim(row, tokens.getAsLong(), now, leaseEnd));
      }
    }
    return new Poll.Response(claimed, lost, skipped, position, Optional.empty());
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
    row.attempts++;
    return new ClaimedTask(
        new TaskLease(row.task.id(), row.sequence, token),
        row.task.key(),
        row.task.payload(),
        row.attempts,
        Duration.ofNanos(now - row.addedAt));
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
