package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import dev.synod.stores.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The task table on the shared server. */
final class TaskDatabase {
  private TaskDatabase() {}

  /** Creates or empties the table in a schema. */
  static void reset(Schema schema) {
    DataSource owner = schema.qualifying(SharedEngine.pool());
    PostgresTaskSchema.create(SharedEngine.pool(), schema);
    StoreDatabase.execute(
        owner,
        "delete from synod_task; create table if not exists effect (request varchar(64) not null)");
  }

  /** Borrows a connection at READ COMMITTED with auto-commit disabled. */
  static Connection begin(DataSource connections) throws SQLException {
    Connection connection = connections.getConnection();
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }

  static NewTask task(String queue, String id) {
    return new NewTask(queue, id, null, Bytes.utf8(id), Duration.ZERO);
  }

  static Poll.Response poll(TaskStore store, String queue, int limit, Settlement... settlements) {
    Duration lease = Duration.ofHours(1);
    return store.poll(new Poll(queue, List.of(settlements), List.of(), lease, limit, 0));
  }

  static void exercise(DataSource connections, Schema schema) throws Exception {
    try (PostgresTasks store = PostgresTasks.over(connections, schema)) {
      exercise(store, connections, "exercise");
    }
  }

  /** Calls every function on a new queue, and leaves that queue empty. */
  static void exercise(TaskStore store, DataSource application, String queue) throws Exception {
    List<NewTask> tasks =
        Stream.of("\ud83d\ude00", "b", "c", "d")
            .map(id -> new NewTask(queue, id, "\u20ac", Bytes.EMPTY, Duration.ZERO))
            .toList();
    try (Connection connection = application.getConnection()) {
      connection.setAutoCommit(true);
      assertThat(store.add(connection, tasks)).containsOnly(true);
      assertThat(store.add(connection, tasks.subList(0, 1))).containsOnly(false);
      assertThat(store.cancel(connection, queue, "d")).isTrue();
    }
    TaskLease first = poll(store, queue, 9).claimed().getFirst().lease();
    assertThat(
            store
                .poll(new Poll(queue, List.of(), List.of(first), Duration.ofHours(1), 0, 0))
                .lost())
        .isEmpty();
    poll(store, queue, 9, new Settlement.Dead(first, true, "\u20ac"));
    assertThat(store.statistics(queue)).extracting("backlog", "dead").containsExactly(2L, 1L);
    StoredTask dead = store.list(queue, TaskState.DEAD, 0, 9).getFirst();
    assertThat(store.resolve(dead, TaskStore.Resolution.CANCEL, "\u20ac")).isTrue();
    TaskLease second = poll(store, queue, 9).claimed().getFirst().lease();
    TaskLease third =
        poll(store, queue, 9, new Settlement.Completed(second)).claimed().getFirst().lease();
    try (Connection connection = application.getConnection()) {
      connection.setAutoCommit(true);
      assertThat(store.complete(connection, queue, third)).isTrue();
    }
    assertThat(poll(store, queue, 9).claimed()).isEmpty();
    assertThat(store.find(queue, "c").orElseThrow().state()).isEqualTo(TaskState.COMPLETED);
    assertThat(store.queues()).contains(queue);
    assertThat(store.cleanUp(queue, Duration.ZERO, 9)).isEqualTo(4);
  }
}
