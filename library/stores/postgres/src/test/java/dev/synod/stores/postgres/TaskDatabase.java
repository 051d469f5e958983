package dev.synod.stores.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.ScheduleTable;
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
import java.util.Optional;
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
        "delete from synod_task; delete from synod_task_control; delete from synod_task_schedule;"
            + " create table if not exists effect (request varchar(64) not null)");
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
      exerciseUpgrade(store, connections, "exercise");
    }
  }

  /** Calls every function of the upgrade on a new queue, and leaves that queue empty. */
  static void exerciseUpgrade(TaskStore store, DataSource application, String queue)
      throws Exception {
    Lane lane = new Lane(1, "\u20ac");
    // The driver would prepare an explicit COMMIT, which a transaction pooler then loses.
    try (Connection connection = application.getConnection()) {
      connection.setAutoCommit(true);
      store.add(connection, List.of(task(queue, "a"), task(queue, "b")), lane);
    }
    ScheduleTable schedules = store.schedules();
    assertThat(schedules.replace(queue, 0, Bytes.EMPTY, Optional.of(task(queue, "c")))).isTrue();
    assertThat(schedules.delete(queue, schedules.read().entries().getFirst().revision())).isTrue();
    assertThat(store.pause(queue, "\u20ac")).isTrue();
    assertThat(store.pauses()).extracting(Pause::queue).contains(queue);
    assertThat(poll(store, queue, 9).claimed()).isEmpty();
    assertThat(store.resume(queue)).isTrue();
    assertThat(store.outlook(List.of(queue)).get(queue).nextDue()).contains(Duration.ZERO);
    assertThat(store.laneOf(queue, "a")).contains(lane);
    Poll request = new Poll(queue, List.of(), List.of(), Duration.ofHours(1), 3, 0);
    Optional<RateLimit> rate = Optional.of(new RateLimit(10_000, Duration.ofSeconds(1)));
    Dispatch.Result result = store.dispatch(new Dispatch(request, List.of(), rate));
    assertThat(result.lanes()).containsExactly(lane, lane, Lane.DEFAULT);
    for (ClaimedTask task : result.response().claimed()) {
      poll(store, queue, 0, new Settlement.Completed(task.lease()));
    }
    assertThat(store.cleanUp(queue, Duration.ZERO, 9)).isEqualTo(3);
  }

  /** Calls every released function on a new queue, and leaves that queue empty. */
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
