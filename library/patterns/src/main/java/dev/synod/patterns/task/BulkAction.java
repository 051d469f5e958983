package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.Resolution;
import dev.synod.patterns.task.TaskOperator.Tally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * A retry or cancellation of many tasks that the caller runs step by step, so that it can report
 * progress, stop early, or continue after a failure. This class is not thread-safe.
 */
@Internal
public final class BulkAction {

  private final TaskStore store;
  private final Host host;
  private final Paging paging;
  private final TaskFilter filter;
  private final Resolution resolution;
  private final String who;
  private final long beganNanos;

  /** The tasks that have been read and not yet decided. */
  private final Queue<StoredTask> selected = new ArrayDeque<>();

  private long cursor;
  private int pageSize = Paging.SMALL;
  private boolean hasReadAll;
  private boolean inDoubt;
  private long applied;
  private long changed;

  BulkAction(
      TaskStore store,
      Host host,
      Paging paging,
      TaskFilter filter,
      Resolution resolution,
      String who) {
    this.store = store;
    this.host = host;
    this.paging = paging;
    this.filter = filter;
    this.resolution = resolution;
    this.who = who;
    this.beganNanos = host.nanoTime();
  }

  /** Reads one page or acts on one task. A step that has thrown can be repeated. */
  public void step() {
    if (!selected.isEmpty()) {
      decide(selected.element());
    } else if (!hasReadAll) {
      read();
    }
  }

  /** Returns the result so far, which is complete when no step is left. */
  public Tally tally() {
    return new Tally(applied, changed, hasReadAll && selected.isEmpty());
  }

  /** Returns whether the last step failed while it changed a task, and so may have changed it. */
  public boolean isInDoubt() {
    return inDoubt;
  }

  /** Acts on at most the given number of tasks. */
  Tally run(long most) {
    while (selected.isEmpty() ? !hasReadAll : applied + changed < most) {
      step();
    }
    return tally();
  }

  private void read() {
    Duration elapsed = Duration.ofNanos(host.nanoTime() - beganNanos);
    List<StoredTask> page = store.list(filter.queue(), filter.state(), cursor, pageSize);
    // A task that is younger than this action was not meant, and producers could add them forever.
    List<StoredTask> older = page.stream().filter(t -> t.age().compareTo(elapsed) >= 0).toList();
    older.stream().filter(filter::matches).forEach(selected::add);
    hasReadAll = page.size() < pageSize || older.isEmpty();
    cursor = page.isEmpty() ? cursor : page.getLast().sequence();
    pageSize = paging.sizeAfter(page);
  }

  private void decide(StoredTask task) {
    String note = TaskOperator.note(task, resolution, who);
    boolean repeated = inDoubt;
    inDoubt = true;
    // The store rejects a second attempt if the first was applied, which the note then shows.
    if (store.resolve(task, resolution, note) || (repeated && hasNote(task, note))) {
      applied++;
    } else {
      changed++;
    }
    inDoubt = false;
    selected.remove();
  }

  private boolean hasNote(StoredTask task, String note) {
    return store.find(task.queue(), task.id()).filter(now -> now.note().equals(note)).isPresent();
  }
}
