package dev.synod.patterns.task;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.Resolution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Administrative operations for inspecting queues, and for retrying and canceling tasks. This class
 * does not need the handlers or payload types. Each operator action is recorded in the task's note.
 * Payloads can contain personal data, so only {@link #payload} returns them.
 *
 * <p>This class is thread-safe. Database failures are thrown as {@link
 * dev.synod.patterns.store.StoreException}; an action that fails in this way may have been applied.
 */
public final class TaskOperator {

  /** The maximum number of tasks that one call to {@link #list} examines. */
  public static final int MAX_SCAN = 5_000;

  private static final String EARLIER = "; earlier: ";

  private final TaskStore store;
  private final Host host;
  private final Paging paging;

  /** Creates an operator that measures time with the given host. */
  public TaskOperator(TaskStore store, Host host) {
    this(store, host, Paging.DEFAULT);
  }

  private TaskOperator(TaskStore store, Host host, Paging paging) {
    this.store = store;
    this.host = host;
    this.paging = paging;
  }

  /** Creates an operator for the tasks in a store. */
  public static TaskOperator over(TaskStore store) {
    return new TaskOperator(store, new JvmHost());
  }

  /**
   * Returns an operator that reads larger pages from the store while the payloads are small.
   *
   * @param tasks the size of such a page, at least 50. The heap must have room for it even if each
   *     task has the largest payload.
   * @param onRead receives the number of tasks on each page that is read
   */
  @Internal
  public TaskOperator withPages(int tasks, IntConsumer onRead) {
    return new TaskOperator(store, host, new Paging(Math.max(Paging.SMALL, tasks), onRead));
  }

  /**
   * A task without its payload. The components are those of {@link StoredTask}.
   *
   * @param blocksKey whether the task is a dead letter that holds back the later tasks of its key
   * @param note the last failure or operator action, or an empty string
   */
  public record Case(
      String queue,
      String id,
      @Nullable String key,
      long sequence,
      TaskState state,
      int attempts,
      long fencingToken,
      Duration age,
      Duration dueIn,
      boolean blocksKey,
      String note) {

    private static Case of(StoredTask task) {
      return new Case(
          task.queue(),
          task.id(),
          task.key(),
          task.sequence(),
          task.state(),
          task.attempts(),
          task.token(),
          task.age(),
          task.dueIn(),
          TaskFilter.blocks(task),
          task.state() == TaskState.DEAD ? AttemptHistory.reasonIn(task.note()) : task.note());
    }

    /** Returns whether the task is a dead letter, is waiting, or has a lease that has expired. */
    public boolean isCancelable() {
      return state == TaskState.DEAD
          || state == TaskState.WAITING
          || (state == TaskState.RUNNING && dueIn.isZero());
    }

    /** Returns an opaque value that changes when the task changes state or is claimed again. */
    public String version() {
      return sequence + "-" + fencingToken + "-" + word(state);
    }
  }

  /**
   * A page of tasks.
   *
   * @param cases the tasks, in the order in which they were added
   * @param next the {@code after} argument for the next page, or empty on the last page
   */
  public record Page(List<Case> cases, OptionalLong next) {
    public Page {
      cases = List.copyOf(cases);
    }
  }

  /**
   * The result of an action on many tasks.
   *
   * @param applied the number of tasks that were retried or canceled
   * @param changed the number of tasks that were skipped because they changed during the action, or
   *     were still leased
   * @param isComplete false if the limit was reached while more tasks matched
   */
  public record Tally(long applied, long changed, boolean isComplete) {}

  /** Returns the names of the queues that have stored tasks, in ascending order. */
  public List<String> queues() {
    return store.queues();
  }

  /** Summarizes a queue. The cost does not depend on the number of delayed or finished tasks. */
  public QueueStatistics statistics(String queue) {
    NewTask.checkQueue(queue);
    return store.statistics(queue);
  }

  /**
   * Lists tasks. A call examines at most {@link #MAX_SCAN} tasks, so with a selective filter a page
   * can be short or empty although it is not the last.
   *
   * @param after the pagination cursor, or 0 for the first page
   * @param most the page size, from 1 to {@link #MAX_SCAN}
   */
  public Page list(TaskFilter filter, long after, int most) {
    if (most < 1 || most > MAX_SCAN) {
      throw new IllegalArgumentException(
          "the page size is %d, expected 1 to %d".formatted(most, MAX_SCAN));
    }
    List<Case> cases = new ArrayList<>();
    long cursor = after;
    int size = Paging.SMALL;
    for (int examined = 0; examined < MAX_SCAN; ) {
      List<StoredTask> batch = store.list(filter.queue(), filter.state(), cursor, size);
      int following = paging.sizeAfter(batch);
      for (StoredTask task : batch) {
        if (filter.matches(task)) {
          if (cases.size() == most) {
            return new Page(cases, OptionalLong.of(cursor));
          }
          cases.add(Case.of(task));
        }
        cursor = task.sequence();
      }
      if (batch.size() < size) {
        return new Page(cases, OptionalLong.empty());
      }
      examined += size;
      size = Math.min(following, MAX_SCAN - examined);
    }
    return new Page(cases, OptionalLong.of(cursor));
  }

  /** Looks up a task in any state. */
  public Optional<Case> find(String queue, String id) {
    NewTask.checkQueue(queue);
    NewTask.checkText("ID", id);
    return store.find(queue, id).map(Case::of);
  }

  /** Returns the priority and tenant of a task, or empty if it has been deleted. */
  public Optional<Lane> laneOf(Case task) {
    return store.laneOf(task.queue(), task.id());
  }

  /**
   * Pauses a queue in all processes, until it is resumed. Tasks can still be added, and those that
   * a worker has already claimed can still run. The queue need not have tasks or a handler yet.
   *
   * @param who the operator's name and reason, of which 1,000 characters are stored
   * @return false if the queue was already paused
   * @throws IllegalArgumentException if {@code who} is blank
   */
  public boolean pause(String queue, String who) {
    NewTask.checkQueue(queue);
    if (who.isBlank()) {
      throw new IllegalArgumentException("cannot pause a queue: the operator's name is required");
    }
    return store.pause(queue, Delivery.storable(who.strip()));
  }

  /**
   * Resumes a paused queue. Workers continue within their poll interval.
   *
   * @return false if the queue was not paused
   */
  public boolean resume(String queue) {
    NewTask.checkQueue(queue);
    return store.resume(queue);
  }

  /** Returns the paused queues, by ascending name. */
  public List<Pause> pauses() {
    return store.pauses();
  }

  /**
   * Returns the dead letter that holds back a waiting task, if there is one. This method scans the
   * queue's dead letters.
   */
  public Optional<Case> blockerOf(Case task) {
    if (task.key() == null || task.state() != TaskState.WAITING) {
      return Optional.empty();
    }
    TaskFilter filter = TaskFilter.deadLetters(task.queue()).withKey(task.key()).blocking();
    Page page = list(filter, 0, 1);
    while (page.cases().isEmpty() && page.next().isPresent()) {
      page = list(filter, page.next().getAsLong(), 1);
    }
    return page.cases().stream().findFirst();
  }

  /**
   * Returns a task's payload for display. Records are shown with their component names. Data in
   * other formats is shown as UTF-8 or, if it is not valid UTF-8, with escaped bytes.
   *
   * @return the payload, or empty if the task has been deleted
   */
  public Optional<String> payload(Case task) {
    return store
        .find(task.queue(), task.id())
        .filter(stored -> stored.sequence() == task.sequence())
        .map(stored -> PayloadText.of(stored.payload()));
  }

  /**
   * Makes a dead letter or a waiting task due immediately, with a new set of attempts. The task
   * still runs after the current head of its key.
   *
   * @param who the operator's name and reason; the note has at most 1,000 characters
   * @return false if the task has changed since it was read, in which case nothing is changed
   * @throws IllegalArgumentException if {@code who} is blank, or the task is running or finished
   */
  public boolean retry(Case task, String who) {
    return resolve(task, Resolution.RETRY, who);
  }

  /**
   * Cancels a dead letter, a waiting task, or a running task whose lease has expired, which
   * unblocks its key. Earlier attempts may have had an effect, and a paused worker may continue its
   * attempt, but cannot complete the task. See {@link #retry} for the parameters and result.
   *
   * @throws IllegalArgumentException if {@code who} is blank, or the task is still leased or has
   *     finished
   */
  public boolean cancel(Case task, String who) {
    if (task.state() == TaskState.RUNNING && !task.isCancelable()) {
      throw new IllegalArgumentException(
          "cannot cancel a running task until its lease expires, in %s s at the earliest"
              .formatted(task.dueIn().minusNanos(1).toSeconds() + 1));
    }
    return resolve(task, Resolution.CANCEL, who);
  }

  /**
   * Retries the tasks that match a filter, oldest first and each in its own transaction. Tasks that
   * are added during the call are not affected.
   *
   * @param most the maximum number of tasks to act on
   * @see #retry
   */
  public Tally retryAll(TaskFilter filter, long most, String who) {
    return begin(filter, Resolution.RETRY, who).run(most);
  }

  /** Cancels the tasks that match a filter, in the same way as {@link #retryAll}. */
  public Tally cancelAll(TaskFilter filter, long most, String who) {
    return begin(filter, Resolution.CANCEL, who).run(most);
  }

  /** Prepares {@link #retryAll} or {@link #cancelAll} for a caller that runs the steps itself. */
  @Internal
  public BulkAction begin(TaskFilter filter, Resolution resolution, String who) {
    check(filter.state(), resolution, who);
    return new BulkAction(store, host, paging, filter, resolution, who);
  }

  private boolean resolve(Case task, Resolution resolution, String who) {
    check(task.state(), resolution, who);
    return store
        .find(task.queue(), task.id())
        .filter(stored -> Case.of(stored).version().equals(task.version()))
        .map(stored -> store.resolve(stored, resolution, note(stored, resolution, who)))
        .orElse(false);
  }

  private static void check(TaskState state, Resolution resolution, String who) {
    if (who.isBlank()) {
      throw new IllegalArgumentException(
          "cannot %s a task: the operator's name is required".formatted(word(resolution)));
    }
    boolean endsClaim = state == TaskState.RUNNING && resolution == Resolution.CANCEL;
    if (state != TaskState.DEAD && state != TaskState.WAITING && !endsClaim) {
      throw new IllegalArgumentException(
          "cannot %s a %s task, only a dead letter or a waiting task"
              .formatted(word(resolution), word(state)));
    }
  }

  static String note(StoredTask task, Resolution resolution, String who) {
    String earlier = task.note().isEmpty() ? "" : EARLIER + task.note();
    return Delivery.storable(word(resolution) + " by " + who.strip() + earlier);
  }

  /** Returns whether a note is that of a retry, of a task whose failure begins with a text. */
  static boolean isRetryAfter(String note, String failure) {
    return note.startsWith(word(Resolution.RETRY) + " by ") && note.contains(EARLIER + failure);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
