package dev.synod.stores.postgres;

import dev.synod.patterns.queue.TaskEditor;
import dev.synod.stores.jdbc.SqlTaskEditor;
import java.util.List;

/** The statements with which a test edits its tasks on PostgreSQL. */
final class PostgresTaskEditor {
  private static final String TIME = "%2$d * interval '1 microsecond'";

  /** The column admitted_at can stay as it is, because polls admit any task that is due. */
  private static final String BACKDATING =
      "update synod_task set added_at = added_at - "
          + TIME
          + ", ready_at = ready_at - "
          + TIME
          + ", due_at = due_at - "
          + TIME
          + " where (queue, id) in (%1$s) and state < 2 and lease_end is null";

  private PostgresTaskEditor() {}

  static TaskEditor of(TaskSession session) {
    return new SqlTaskEditor(
        session::readCommitted,
        BACKDATING,
        List.of("delete from synod_task where (queue, id) in (%1$s)"),
        "(convert_from(?, 'UTF8'), ?)",
        task -> List.of(task.queue(), task.id()));
  }
}
