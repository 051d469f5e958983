package dev.synod.stores.h2;

import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskControl;
import dev.synod.stores.jdbc.TaskTable;
import dev.synod.stores.jdbc.TaskTable.Claim;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The part of one poll that hands over keys, and claims and parks tasks under the queue's lock. */
final class H2Search {
  /** The number of rows that a round can park or hand over. */
  static final int BATCH = 500;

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

  /** The clock stands still once a transaction has read it, so the lock comes first. */
  private static final String LOCK =
      """
      update synod_task_queue set token = token + 1 where queue = @synod_queue;
      set @synod_now = %s;
      update synod_task_queue set token = greatest(token, @synod_now) where queue = @synod_queue;
      set @synod_token = (select token from synod_task_queue where queue = @synod_queue);
      """
          .formatted(H2Rows.NOW);

  /** Rows are chosen before they are locked, because H2 also locks the rows beyond a limit. */
  private static final String HAND_OVER =
      """
      set @synod_rows = array(select seq %1$s wake_at between %3$s and -1
        order by queue, wake_at, seq limit %2$s);
      set @synod_rows = array(select seq from synod_task
        where seq = any(@synod_rows) and wake_at < 0 for update skip locked);
      set @synod_more = cardinality(@synod_rows) = %2$s;
      """
              .formatted(BY_WAKE, BATCH, -Long.MAX_VALUE)
          + REST;

  private static final String EARLIEST =
      """
      set @synod_due = array(select seq %s wake_at between 0 and @synod_now
        order by queue, wake_at, seq offset @synod_locked rows fetch first @synod_scan rows only);
      """
          .formatted(BY_WAKE);

  /** Claims or parks the candidates in {@code @synod_due}, in their order. */
  private static final String CLAIM =
      """
      set @synod_rows = array(select seq from synod_task
        where seq = any(@synod_due) and wake_at between 0 and @synod_now for update skip locked);
      set @synod_locked = @synod_locked + cardinality(@synod_due) - cardinality(@synod_rows);
      set @synod_claimed = array(select seq
        from unnest(@synod_due) with ordinality d (candidate, place)
        left join synod_task t on seq = candidate
        where array_contains(@synod_rows, candidate) and (task_key is null or seq = %1$s)
        qualify sum(octet_length(payload)) over (order by place) - octet_length(payload)
          < @synod_bytes
        order by place limit @synod_limit);
      update synod_task set state = 'RUNNING', follows = task_key is null, attempts = attempts + 1,
        token = @synod_token, due_at = @synod_now + @synod_lease,
        wake_at = @synod_now + @synod_lease where seq = any(@synod_claimed);
      %2$s
      set @synod_more = cardinality(@synod_due) = @synod_scan;
      """
          .formatted(FIRST_SEQ, REST);

  private static final String NEXT_PERMIT =
      "greatest(last_permit + @synod_spacing, @synod_now) from synod_task_control"
          + " where queue = @synod_queue";

  /** A claim that keeps a rate limit, by the algorithm that {@link RateLimit} describes. */
  private static final String LIMITED_CLAIM =
      """
      set @synod_permit = (select %s);
      set @synod_limit = case when @synod_permit > @synod_now + @synod_slack then 0
        else least(@synod_limit, 1 + (@synod_now + @synod_slack - @synod_permit) / @synod_spacing)
        end;
      %s
      update synod_task_control
        set last_permit = @synod_permit + (cardinality(@synod_claimed) - 1) * @synod_spacing
        where queue = @synod_queue and cardinality(@synod_claimed) > 0;
      """
          .formatted(NEXT_PERMIT, CLAIM);

  private static final String ADD_QUEUE =
      "insert into synod_task_queue (queue, token) select @synod_queue, 0"
          + " where not exists (select 1 from synod_task_queue where queue = @synod_queue)";

  private final H2Variables session;
  private final Connection connection;
  private final boolean upgraded;
  private final List<Claim> claims = new ArrayList<>();

  /** The rows that are due by this time are part of the search. */
  private final long began;

  /** What a search has claimed, and when the next one can find work. */
  record Found(List<Claim> claims, Optional<Duration> nextDue, boolean paused) {}

  H2Search(H2Variables session, boolean upgraded) throws SQLException {
    this.session = session;
    this.connection = session.connection();
    this.upgraded = upgraded;
    session.set("locked", 0);
    // A round that finds work reads the clock again, because the client may have paused.
    Sql.update(connection, "set @synod_now = " + H2Rows.NOW);
    this.began = session.number("@synod_now");
  }

  Found claim(Dispatch request) throws SQLException {
    boolean stoppedEarly = handOver();
    String pause =
        "select 1 from synod_task_control where queue = @synod_queue and paused_at is not null";
    if (upgraded && !Sql.numbers(connection, pause).isEmpty()) {
      return new Found(List.of(), Optional.empty(), true);
    }
    Optional<RateLimit> rate = request.rateLimit();
    long slack = rate.map(RateLimit::slackMicros).orElse(0L);
    if (rate.isPresent()) {
      session.set("spacing", rate.get().spacingMicros());
      session.set("slack", slack);
    }
    if (request.poll().limit() == 0 || untilPermit(rate) > slack) {
      stoppedEarly = true;
    } else if (hasWork("0 and " + H2Rows.NOW)) {
      stoppedEarly |= search(request);
    }
    // After a complete search, the rows that are still due are locked, and are no reason to poll.
    String next = "select wake_at - " + H2Rows.NOW + " " + BY_WAKE + "wake_at > ?" + FIRST_ONE;
    long permitted = untilPermit(rate) - slack / 2;
    Optional<Duration> nextDue =
        Sql.numbers(connection, next, stoppedEarly ? -Long.MAX_VALUE : began).stream()
            .findFirst()
            .map(wait -> TaskTable.duration(Math.max(wait, permitted)));
    return new Found(claims, nextDue, false);
  }

  /** Wakes the tasks behind those that have left their lines. Returns whether it has left some. */
  boolean handOver() throws SQLException {
    if (!hasWork(-Long.MAX_VALUE + " and -1")) {
      return false;
    }
    addQueue();
    session.command(LOCK + HAND_OVER + "commit");
    return session.isTrue("more");
  }

  private boolean hasWork(String range) throws SQLException {
    String sql = "select 1 " + BY_WAKE + "wake_at between " + range + FIRST_ONE;
    return !Sql.numbers(connection, sql).isEmpty();
  }

  private long untilPermit(Optional<RateLimit> rate) throws SQLException {
    return rate.isEmpty()
        ? 0
        : session.number("coalesce((select " + NEXT_PERMIT + ") - @synod_now, 0)");
  }

  /** Claims in a few rounds, and returns whether it has left rows unexamined. */
  private boolean search(Dispatch request) throws SQLException {
    addQueue();
    String claim = CLAIM;
    if (request.rateLimit().isPresent()) {
      TaskControl.addRow(connection, request.poll().queue());
      claim = LIMITED_CLAIM;
    }
    H2Lanes lanes = new H2Lanes(session, request.served(), began);
    boolean unpromoted = upgraded && lanes.promote();
    boolean byLanes = upgraded && lanes.exist();
    String round = LOCK + (byLanes ? claim + H2Lanes.DEMOTE : EARLIEST + claim) + "commit";
    // A worker that has room left polls again at once, and so promotes the other rows.
    int limit = unpromoted ? request.poll().limit() / 2 : request.poll().limit();
    boolean woke = false;
    // Rows that open transactions have locked do not use up the rounds of a poll.
    for (int rounds = 0; rounds < ROUNDS + session.number("@synod_locked") / BATCH; rounds++) {
      int room = limit - claims.size();
      int scan = rounds == 0 ? room : room + BATCH;
      if (byLanes) {
        session.set("due", lanes.next(scan).toArray(Long[]::new));
      }
      if (round(round, room, scan)) {
        return true;
      }
      woke |= session.number("cardinality(@synod_firsts)") > 0;
      if (!session.isTrue("more")) {
        return unpromoted || woke || lanes.gaveUp();
      }
    }
    return true;
  }

  /** Returns whether the round has reached a limit. */
  private boolean round(String statements, int room, int scan) throws SQLException {
    session.set("limit", room);
    session.set("scan", scan);
    session.set("bytes", bytesLeft());
    session.command(statements);
    List<Long> claimed = Sql.numbers(connection, "select * from unnest(@synod_claimed)");
    for (long sequence : claimed) {
      String clause = "where seq = ? and token = @synod_token";
      claims.addAll(H2Poll.TABLE.claims(connection, upgraded, clause, sequence));
    }
    return claimed.size() == session.number("@synod_limit") || bytesLeft() <= 0;
  }

  private int bytesLeft() {
    return TaskTable.MAX_CLAIM_BYTES
        - claims.stream().mapToInt(claim -> claim.task().payload().size()).sum();
  }

  private void addQueue() throws SQLException {
    try {
      Sql.update(connection, ADD_QUEUE);
    } catch (SQLException failure) {
      if (!H2Tasks.isDuplicate(failure)) {
        throw failure;
      }
    }
  }
}
