package dev.synod.patterns.task;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import org.jspecify.annotations.Nullable;

/**
 * Selects tasks for a {@link TaskOperator}. A task must meet all conditions.
 *
 * @param key the ordering key, or null for any
 * @param text a string that the task's note, such as its last failure, must contain
 * @param onlyBlocking whether to select only dead letters that block their keys
 */
public record TaskFilter(
    String queue, TaskState state, @Nullable String key, String text, boolean onlyBlocking) {

  public TaskFilter {
    NewTask.checkQueue(queue);
    if (key != null) {
      NewTask.checkText("key", key);
    }
  }

  /** Selects the tasks of a queue that are in the given state. */
  public static TaskFilter of(String queue, TaskState state) {
    return new TaskFilter(queue, state, null, "", false);
  }

  /** Selects the dead letters of a queue. */
  public static TaskFilter deadLetters(String queue) {
    return of(queue, TaskState.DEAD);
  }

  /** Selects only the tasks with the given ordering key. */
  public TaskFilter withKey(String orderingKey) {
    return new TaskFilter(queue, state, orderingKey, text, onlyBlocking);
  }

  /** Selects only the tasks whose note contains the given string. */
  public TaskFilter containing(String part) {
    return new TaskFilter(queue, state, key, part, onlyBlocking);
  }

  /** Selects only the dead letters that block their keys. */
  public TaskFilter blocking() {
    return new TaskFilter(queue, state, key, text, true);
  }

  boolean matches(StoredTask task) {
    return (key == null || key.equals(task.key()))
        && task.note().contains(text)
        && (!onlyBlocking || blocks(task));
  }

  static boolean blocks(StoredTask task) {
    return task.blocksKey() && task.key() != null;
  }
}
