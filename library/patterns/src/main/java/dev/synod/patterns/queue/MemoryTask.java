package dev.synod.patterns.queue;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A row of {@link MemoryTaskStore}. Times are nanoseconds since the store was created. */
final class MemoryTask {
  final NewTask task;
  final Lane lane;
  final long sequence;
  long addedAt;

  TaskState state = TaskState.WAITING;

  /** When the task is due, its lease expires, or it finished. */
  long time;

  int attempts;
  long token;
  long claimedAt;
  boolean head;
  String note = "";

  /** Whether the transaction that added the task has committed. */
  boolean visible;

  /** The open transaction that has added or finished the task, and so locks its row. */
  @Nullable MemoryTransaction writer;

  /** The state that the task has once the writer commits. */
  TaskState pending = TaskState.WAITING;

  MemoryTask(NewTask task, Lane lane, long sequence, long now) {
    this.task = task;
    this.lane = lane;
    this.sequence = sequence;
    this.addedAt = now;
    this.time = now + task.delay().toNanos();
  }

  static boolean isFinished(TaskState state) {
    return state == TaskState.COMPLETED || state == TaskState.CANCELED;
  }

  /** Returns whether the task still has a place in the order of its key. */
  boolean isInLine() {
    return visible && !isFinished(state) && (state != TaskState.DEAD || head);
  }

  boolean isHeldBy(TaskLease lease) {
    return state == TaskState.RUNNING && token == lease.token();
  }

  boolean permits(TaskStore.Resolution resolution, long now) {
    return switch (state) {
      case WAITING, DEAD -> true;
      case RUNNING -> resolution == TaskStore.Resolution.CANCEL && time <= now;
      case COMPLETED, CANCELED -> false;
    };
  }

  /** Returns the task as the given transaction, or any other if null, sees it. */
  StoredTask seenBy(@Nullable MemoryTransaction reader, long now) {
    TaskState seen = reader != null && reader.equals(writer) ? pending : state;
    boolean timed = seen == TaskState.WAITING || seen == TaskState.RUNNING;
    return new StoredTask(
        task.queue(),
        task.id(),
        task.key(),
        sequence,
        seen,
        attempts,
        token,
        task.payload(),
        Duration.ofNanos(now - addedAt),
        Duration.ofNanos(timed ? Math.max(0, time - now) : 0),
        seen == TaskState.DEAD && head,
        note);
  }
}
