package dev.synod.stores.h2;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A worker's poll, by the algorithm that {@link TaskTable} describes.
 *
 * <p>H2 has no stored procedures in SQL, but its server runs a list of statements as one command.
 * Every transaction here is one command, so a client that pauses holds no lock. The statements pass
 * values to each other in session variables.
 */
final class H2Poll {
  static final TaskTable TABLE =
      new TaskTable(H2Rows.NOW, "payload", "use index (synod_task_by_", "synod_task");

  /** The number of rows that a round can park or hand over. */
  private static final int BATCH = 500;

  private static final int ROUNDS = 3;

  /** Selects a column of the first task in the line of the row {@code t}. */
  private static final String FIRST =
      "(select %s from synod_task f use index (synod_task_by_line)"
          + " where f.queue = t.queue and f.line_key = t.task_key"
          + " order by f.queue, f.line_key, f.follows, f.seq limit 1)";

  private static final String FIRST_SEQ = FIRST.formatted("f.seq");
  private static final String PARKED = "f.state = 'WAITING' and f.wake_at is null";

  /** A task with a token can be a dead letter that was retried before it had woken the first. */
  private static final String MUST_WAKE = "(t.wake_at < 0 or t.token > 0)";

  private static final String BY_WAKE =
      "from synod_task use index (synod_task_by_wake) where queue = @synod_queue and ";

  private static final String FIRST_ONE = " order by queue, wake_at, seq limit 1";

  /** Wakes the parked firsts of the lines of the locked rows, and lets the other rows rest. */
  private static final String REST =
      """
      set @synod_firsts = array(select %1$s from synod_task t
        where seq = any(@synod_rows) and %4$s and %2$s);
      set @synod_firsts = array(select seq from synod_task
        where seq = any(@synod_firsts) for update skip locked);
      update synod_task f set wake_at = due_at where seq = any(@synod_firsts) and %3$s;
      update synod_task t set wake_at = null where seq = any(@synod_rows)
        and (wake_at < 0 or seq <> %1$s) and not (%4$s and coalesce(%2$s, false));
      """
          .formatted(FIRST_SEQ, FIRST.formatted(PARKED), PARKED, MUST_WAKE);

  /** Rows are chosen before they are locked, because H2 also locks the rows beyond a limit. */
  private static final String ROUND =
      """
      set @synod_now = %5$s;
      update synod_task_queue set token = greatest(token + 1, @synod_now)
        where queue = @synod_queue;
      set @synod_token = (select token from synod_task_queue where queue = @synod_queue);
      set @synod_rows = array(select seq %1$s wake_at between %6$s and -1
        order by queue, wake_at, seq limit %2$s);
      set @synod_rows = array(select seq from synod_task
        where seq = any(@synod_rows) and wake_at < 0 for update skip locked);
      set @synod_more = cardinality(@synod_rows) = %2$s;
      %3$s
      set @synod_due = array(select seq %1$s wake_at between 0 and @synod_now
        order by queue, wake_at, seq offset @synod_locked rows fetch first @synod_scan rows only);
      set @synod_rows = array(select seq from synod_task
        where seq = any(@synod_due) and wake_at between 0 and @synod_now for update skip locked);
      set @synod_locked = @synod_locked + cardinality(@synod_due) - cardinality(@synod_rows);
      set @synod_claimed = array(select seq from synod_task t
        where seq = any(@synod_rows) and (task_key is null or seq = %4$s)
        qualify sum(octet_length(payload)) over (order by wake_at, seq) - octet_length(payload)
          < @synod_bytes
        order by wake_at, seq limit @synod_limit);
      update synod_task set state = 'RUNNING', follows = task_key is null, attempts = attempts + 1,
        token = @synod_token, due_at = %5$s + @synod_lease, wake_at = %5$s + @synod_lease
        where seq = any(@synod_claimed);
      %3$s
      set @synod_more = @synod_more or (@synod_scan > 0 and cardinality(@synod_due) = @synod_scan);
      commit
      """
          .formatted(BY_WAKE, BATCH, REST, FIRST_SEQ, H2Rows.NOW, -Long.MAX_VALUE);

  private static final String ADD_QUEUE =
      "insert into synod_task_queue (queue, token) select @synod_queue, 0"
          + " where not exists (select 1 from synod_task_queue where queue = @synod_queue)";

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

  private final Connection connection;

  /** Uses a connection with auto-commit at READ COMMITTED. */
  H2Poll(Connection connection, String queue) throws SQLException {
    this.connection = connection;
    set("queue", queue);
    set("locked", 0);
    // A round that finds work reads the clock again, because the client may have paused.
    Sql.update(connection, "set @synod_now = " + H2Rows.NOW);
  }

  Poll.Response poll(Poll request) throws SQLException {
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
    set("lease", lease);
    List<ClaimedTask> claimed = new ArrayList<>();
    boolean more;
    int rounds = 0;
    do {
      int room = request.limit() - claimed.size();
      more = round(room, rounds == 0 ? room : room + BATCH, claimed);
    } while (more
        && claimed.size() < request.limit()
        && bytesLeft(claimed) > 0
        && ++rounds < ROUNDS + lockedRows() / BATCH);
    boolean stoppedEarly = more || claimed.size() == request.limit() || bytesLeft(claimed) <= 0;
    return new Poll.Response(claimed, lost, skipped, 0, nextDue(stoppedEarly));
  }

  /** Rows that open transactions have locked do not use up the rounds of a poll. */
  private long lockedRows() throws SQLException {
    return Sql.numbers(connection, "select @synod_locked").getFirst();
  }

  private static int bytesLeft(List<ClaimedTask> claimed) {
    return TaskTable.MAX_CLAIM_BYTES
        - claimed.stream().mapToInt(task -> task.payload().size()).sum();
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

  /** Hands over, claims and parks. Returns whether it has left rows unexamined. */
  private boolean round(int limit, int scan, List<ClaimedTask> claimed) throws SQLException {
    String work =
        "select 1 "
            + BY_WAKE
            + "wake_at between ? and (case when ? then "
            + H2Rows.NOW
            + " else -1 end)";
    if (Sql.numbers(connection, work + FIRST_ONE, -Long.MAX_VALUE, limit > 0).isEmpty()) {
      return false;
    }
    try {
      Sql.update(connection, ADD_QUEUE);
    } catch (SQLException failure) {
      if (!H2Tasks.isDuplicate(failure)) {
        throw failure;
      }
    }
    set("limit", limit);
    set("scan", scan);
    set("bytes", bytesLeft(claimed));
    command(ROUND);
    for (long sequence : Sql.numbers(connection, "select * from unnest(@synod_claimed)")) {
      TABLE
          .select(connection, "where seq = ? and token = @synod_token", sequence)
          .forEach(task -> claimed.add(TaskTable.claimed(task)));
    }
    return Sql.query(connection, "select @synod_more", row -> row.getBoolean(1)).getFirst();
  }

  /** After a complete search, the rows that are still due are locked, and are no reason to poll. */
  private Optional<Duration> nextDue(boolean stoppedEarly) throws SQLException {
    String sql =
        "select wake_at - %s %s wake_at > case when ? then ? else @synod_now end%s"
            .formatted(H2Rows.NOW, BY_WAKE, FIRST_ONE);
    return Sql.numbers(connection, sql, stoppedEarly, -Long.MAX_VALUE).stream()
        .findFirst()
        .map(TaskTable::duration);
  }

  /** Deletes finished tasks. A task that has yet to hand over its key does that first. */
  int cleanUp(Duration retention, int limit) throws SQLException {
    set("lease", 0L);
    int handedOver = 0;
    while (round(0, 0, new ArrayList<>()) && handedOver < limit) {
      handedOver += BATCH;
    }
    Sql.update(connection, "set @synod_before = @synod_now - ?", TaskTable.micros(retention));
    int deleted = 0;
    for (TaskState state : List.of(TaskState.CANCELED, TaskState.COMPLETED)) {
      set("state", state);
      int batch;
      do {
        set("limit", Math.min(BATCH, limit - deleted));
        command(CLEAN_UP);
        batch = Sql.numbers(connection, "select cardinality(@synod_rows)").getFirst().intValue();
        deleted += batch;
      } while (batch == BATCH);
    }
    return deleted;
  }

  private void set(String variable, Object value) throws SQLException {
    Sql.update(connection, "set @synod_" + variable + " = ?", value);
  }

  private void command(String statements) throws SQLException {
    connection.setAutoCommit(false);
    Sessions.orRollBack(
        connection,
        session -> {
          try (Statement statement = session.createStatement()) {
            return statement.execute(statements);
          }
        });
    connection.setAutoCommit(true);
  }
}
