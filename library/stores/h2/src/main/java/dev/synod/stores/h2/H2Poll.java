package dev.synod.stores.h2;

import static dev.synod.stores.h2.H2Search.BATCH;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskTable;
import dev.synod.stores.jdbc.TaskTable.Claim;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A worker's poll, by the algorithm that {@link TaskTable} describes. */
final class H2Poll {
  static final TaskTable TABLE =
      new TaskTable(H2Rows.NOW, "payload", "use index (synod_task_by_", "synod_task");

  private static final String HELD =
      "seq = ? and token = ? and queue = @synod_queue and state = 'RUNNING'";

  private static final String DUE_IN =
      "due_at = %1$s + ?, wake_at = %1$s + ?".formatted(H2Rows.NOW);

  private static final String CLEAN_UP =
      """
      set @synod_rows = array(select seq from synod_task use index (synod_task_by_since)
        where queue = @synod_queue and state = @synod_state
          and since <= @synod_before and wake_at is null
        order by queue, state, since limit @synod_limit);
      set @synod_rows = array(select seq from synod_task
        where seq = any(@synod_rows) for update skip locked);
      delete from synod_task where seq = any(@synod_rows);
      commit
      """;

  private final H2Variables session;
  private final Connection connection;

  /** Uses a connection with auto-commit at READ COMMITTED. */
  private H2Poll(Connection connection, String queue) throws SQLException {
    this.connection = connection;
    this.session = new H2Variables(connection);
    session.set("queue", queue);
  }

  static Dispatch.Result dispatch(Connection connection, boolean upgraded, Dispatch request)
      throws SQLException {
    return new H2Poll(connection, request.poll().queue()).dispatch(upgraded, request);
  }

  private Dispatch.Result dispatch(boolean upgraded, Dispatch dispatch) throws SQLException {
    Poll request = dispatch.poll();
    List<TaskLease> lost = new ArrayList<>();
    List<Settlement> skipped = new ArrayList<>();
    for (Settlement settlement : request.settlements()) {
      if (settle(settlement)) {
        continue;
      }
      if (isHeld(settlement.lease())) {
        skipped.add(settlement);
      } else {
        lost.add(settlement.lease());
      }
    }
    long lease = TaskTable.micros(request.lease());
    for (TaskLease renewal : request.renewals()) {
      if (!change(renewal, DUE_IN, lease, lease) && !isHeld(renewal)) {
        lost.add(renewal);
      }
    }
    session.set("lease", lease);
    H2Search search = new H2Search(session, upgraded);
    H2Search.Found found = search.claim(dispatch);
    List<ClaimedTask> claimed = found.claims().stream().map(Claim::task).toList();
    return new Dispatch.Result(
        new Poll.Response(claimed, lost, skipped, 0, found.nextDue()),
        found.claims().stream().map(Claim::lane).toList(),
        found.paused() && request.limit() > 0);
  }

  private boolean settle(Settlement settlement) throws SQLException {
    return switch (settlement) {
      case Settlement.Completed(var lease) -> change(lease, TABLE.leaving(TaskState.COMPLETED));
      case Settlement.Retry(var lease, var delay, var reason) -> {
        long micros = TaskTable.micros(delay);
        yield change(lease, DUE_IN + ", state = 'WAITING', note = ?", micros, micros, reason);
      }
      case Settlement.Postponed(var lease, var delay) -> {
        long micros = TaskTable.micros(delay);
        yield change(
            lease, DUE_IN + ", state = 'WAITING', attempts = attempts - 1", micros, micros);
      }
      case Settlement.Dead(var lease, var blocksKey, var reason) -> {
        String dead = blocksKey ? "state = 'DEAD', wake_at = null" : TABLE.leaving(TaskState.DEAD);
        yield change(lease, dead + ", note = ?", reason);
      }
    };
  }

  /** Changes a leased task, unless another transaction has locked it. */
  private boolean change(TaskLease lease, String assignments, Object... values)
      throws SQLException {
    List<Object> parameters = new ArrayList<>(Arrays.asList(values));
    parameters.addAll(List.of(lease.sequence(), lease.token()));
    String sql =
        "update synod_task set %s where seq = (select seq from synod_task where %s %s)"
            .formatted(assignments, HELD, "for update skip locked");
    return Sql.update(connection, sql, parameters.toArray()) > 0;
  }

  private boolean isHeld(TaskLease lease) throws SQLException {
    String sql = "select 1 from synod_task where " + HELD;
    return !Sql.numbers(connection, sql, lease.sequence(), lease.token()).isEmpty();
  }

  /** Deletes finished tasks. A task that has yet to hand over its key does that first. */
  static int cleanUp(Connection connection, String queue, Duration retention, int limit)
      throws SQLException {
    return new H2Poll(connection, queue).cleanUp(retention, limit);
  }

  private int cleanUp(Duration retention, int limit) throws SQLException {
    H2Search search = new H2Search(session, false);
    int handedOver = 0;
    while (search.handOver() && handedOver < limit) {
      handedOver += BATCH;
    }
    Sql.update(connection, "set @synod_before = @synod_now - ?", TaskTable.micros(retention));
    int deleted = 0;
    for (TaskState state : List.of(TaskState.CANCELED, TaskState.COMPLETED)) {
      session.set("state", state);
      int batch;
      do {
        session.set("limit", Math.min(BATCH, limit - deleted));
        session.command(CLEAN_UP);
        batch = Sql.numbers(connection, "select cardinality(@synod_rows)").getFirst().intValue();
        deleted += batch;
      } while (batch == BATCH);
    }
    return deleted;
  }
}
