package dev.synod.stores.jdbc;

import dev.synod.patterns.api.Internal;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskEditor;
import dev.synod.stores.jdbc.Dialect.Action;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Edits tasks with plain statements, so it needs no routine and no upgrade script.
 *
 * @param calls runs an action with auto-commit, given its description
 * @param backdating a statement in which {@code %1$s} stands for the placeholders of the tasks, and
 *     {@code %2$d} for the microseconds
 * @param deletions statements in which {@code %1$s} stands for the placeholders of the tasks
 * @param identity returns the parameters that identify a task
 */
@Internal
public record SqlTaskEditor(
    BiConsumer<String, Action<Integer>> calls,
    String backdating,
    List<String> deletions,
    String placeholder,
    Function<StoredTask, List<Object>> identity)
    implements TaskEditor {
  private static final int BATCH = 100;

  /**
   * Returns the editor of a {@link TaskTable}.
   *
   * @param tables the tables that have a row for each task, under its sequence number
   */
  public static TaskEditor of(
      BiConsumer<String, Action<Integer>> calls, TaskTable table, List<String> tables) {
    // A negative wake_at is a request to hand over a key, not a time.
    String backdating =
        "update "
            + table.bySequence()
            + " set added_at = added_at - %2$d, since = since - %2$d, due_at = due_at - %2$d,"
            + " wake_at = case when wake_at > 0 then wake_at - %2$d else wake_at end"
            + " where seq in (%1$s) and state in ('WAITING', 'DEAD')";
    List<String> deletions =
        tables.stream().map(name -> "delete from " + name + " where seq in (%1$s)").toList();
    return new SqlTaskEditor(calls, backdating, deletions, "?", task -> List.of(task.sequence()));
  }

  @Override
  public void backdate(List<StoredTask> tasks, Duration time) {
    run("backdate tasks", backdating, tasks, TaskTable.micros(time));
  }

  @Override
  public void delete(List<StoredTask> tasks) {
    deletions.forEach(deletion -> run("delete tasks", deletion, tasks, 0));
  }

  /** Each statement is a call of its own, so that a retry does not backdate a task twice. */
  private void run(String what, String template, List<StoredTask> tasks, long micros) {
    for (int from = 0; from < tasks.size(); from += BATCH) {
      List<StoredTask> batch = tasks.subList(from, Math.min(tasks.size(), from + BATCH));
      String placeholders = String.join(", ", Collections.nCopies(batch.size(), placeholder));
      String sql = String.format(Locale.ROOT, template, placeholders, micros);
      Object[] parameters = batch.stream().map(identity).flatMap(List::stream).toArray();
      calls.accept(what, connection -> Sql.update(connection, sql, parameters));
    }
  }
}
