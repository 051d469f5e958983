package dev.synod.stores.mariadb;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.stores.jdbc.Sql;
import dev.synod.stores.jdbc.TaskTable;
import dev.synod.stores.jdbc.TaskTable.Claim;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Calls the procedures of a worker. {@link TaskTable} describes their algorithm. */
final class MariadbPoll {
  /** Keeps a call below the least {@code max_allowed_packet}, even if every byte is escaped. */
  private static final int MAX_REPORT_BYTES = 1 << 20;

  /** The number of rows that one transaction hands over or deletes. */
  private static final int BATCH = 1_000;

  private static final String CLAIMED =
      MariadbTasks.TABLE.index("wake") + " where queue = ? and wake_at = ? and token = ?";

  private MariadbPoll() {}

  /** A settlement or renewal, in the format of the procedure {@code synod_task_report}. */
  private record Report(char kind, TaskLease lease, Duration delay, String note) {
    static Report of(Settlement settlement) {
      return switch (settlement) {
        case Settlement.Completed(var lease) -> new Report('c', lease, Duration.ZERO, "");
        case Settlement.Retry(var lease, var delay, var why) -> new Report('r', lease, delay, why);
        case Settlement.Postponed(var lease, var delay) -> new Report('p', lease, delay, "");
        case Settlement.Dead(var lease, var blocksKey, var why) ->
            new Report(blocksKey ? 'b' : 'd', lease, Duration.ZERO, why);
      };
    }

    void writeTo(ByteArrayOutputStream reports) {
      byte[] text = note.getBytes(StandardCharsets.UTF_8);
      String header =
          String.format(
              Locale.ROOT,
              "%c%019d%019d%019d%019d",
              kind,
              lease.sequence(),
              lease.token(),
              TaskTable.micros(delay),
              text.length);
      reports.writeBytes(header.getBytes(StandardCharsets.US_ASCII));
      reports.writeBytes(text);
    }
  }

  /** The result of the procedure {@code synod_task_poll} or {@code synod_task_dispatch}. */
  private record Result(
      String outcomes,
      List<Long> claimed,
      long token,
      long leaseEnd,
      long position,
      boolean moreHandovers,
      boolean paused,
      Optional<Duration> nextDue) {
    static Result of(ResultSet row, boolean upgraded) throws SQLException {
      long nextDue = row.getLong("next_due");
      boolean noneDue = row.wasNull();
      return new Result(
          Sql.text(row, "outcomes"),
          Arrays.stream(Sql.text(row, "claimed").split(" "))
              .filter(number -> !number.isEmpty())
              .map(Long::valueOf)
              .toList(),
          row.getLong("new_token"),
          row.getLong("lease_end"),
          row.getLong("reached"),
          row.getBoolean("more_left"),
          upgraded && row.getBoolean("paused"),
          noneDue ? Optional.empty() : Optional.of(TaskTable.duration(nextDue)));
    }
  }

  /** Takes one round trip, and a second one to read the tasks that it has claimed. */
  static Dispatch.Result dispatch(Connection connection, boolean upgraded, Dispatch dispatch)
      throws SQLException {
    Poll request = dispatch.poll();
    List<Report> reports = new ArrayList<>();
    request.settlements().forEach(settlement -> reports.add(Report.of(settlement)));
    request.renewals().forEach(lease -> reports.add(new Report('n', lease, request.lease(), "")));
    StringBuilder outcomes = new StringBuilder();
    ByteArrayOutputStream pending = new ByteArrayOutputStream();
    for (Report report : reports) {
      if (pending.size() > MAX_REPORT_BYTES) {
        outcomes.append(poll(connection, request, pending.toByteArray(), 0).outcomes());
        pending.reset();
      }
      report.writeTo(pending);
    }
    Result result =
        upgraded
            ? dispatch(connection, dispatch, pending.toByteArray())
            : poll(connection, request, pending.toByteArray(), request.limit());
    outcomes.append(result.outcomes());
    List<TaskLease> lost = new ArrayList<>();
    List<Settlement> skipped = new ArrayList<>();
    for (int index = 0; index < reports.size(); index++) {
      if (outcomes.charAt(index) == 'l') {
        lost.add(reports.get(index).lease());
      } else if (outcomes.charAt(index) == 's' && index < request.settlements().size()) {
        skipped.add(request.settlements().get(index));
      }
    }
    List<Claim> claims = claims(connection, upgraded, request.queue(), result);
    List<ClaimedTask> claimed = claims.stream().map(Claim::task).toList();
    return new Dispatch.Result(
        new Poll.Response(claimed, lost, skipped, result.position(), result.nextDue()),
        claims.stream().map(Claim::lane).toList(),
        result.paused() && request.limit() > 0);
  }

  /** Calls the procedure that needs no upgrade. It ignores pauses if it has a limit above 0. */
  private static Result poll(Connection connection, Poll request, byte[] reports, int limit)
      throws SQLException {
    String sql = "call synod_task_poll(?, ?, ?, ?, ?, " + TaskTable.MAX_CLAIM_BYTES + ")";
    long lease = TaskTable.micros(request.lease());
    Object[] values = {request.queue(), reports, lease, limit, request.from()};
    return Sql.query(connection, sql, row -> Result.of(row, false), values).getFirst();
  }

  private static Result dispatch(Connection connection, Dispatch dispatch, byte[] reports)
      throws SQLException {
    Poll request = dispatch.poll();
    Object[] values = {
      request.queue(),
      reports,
      TaskTable.micros(request.lease()),
      request.limit(),
      request.from(),
      TaskTable.MAX_CLAIM_BYTES,
      dispatch.served().stream().map(Lane::stored).collect(Collectors.joining("\n", "\n", "\n")),
      dispatch.rateLimit().map(RateLimit::spacingMicros).orElse(0L),
      dispatch.rateLimit().map(RateLimit::slackMicros).orElse(0L)
    };
    String sql = "call synod_task_dispatch(?, ?, ?, ?, ?, ?, ?, ?, ?)";
    return Sql.query(connection, sql, row -> Result.of(row, true), values).getFirst();
  }

  private static List<Claim> claims(
      Connection connection, boolean upgraded, String queue, Result result) throws SQLException {
    if (result.claimed().isEmpty()) {
      return List.of();
    }
    return MariadbTasks.TABLE
        .claims(connection, upgraded, CLAIMED, queue, result.leaseEnd(), result.token())
        .stream()
        .sorted(
            Comparator.comparingInt(
                claim -> result.claimed().indexOf(claim.task().lease().sequence())))
        .toList();
  }

  /** Deletes finished tasks. A task that has yet to hand over its key does that first. */
  static int cleanUp(Connection connection, String queue, Duration retention, int limit)
      throws SQLException {
    Poll nothing = new Poll(queue, List.of(), List.of(), Duration.ZERO, 0, 0);
    long handedOver = 0;
    while (poll(connection, nothing, new byte[0], 0).moreHandovers() && handedOver < limit) {
      handedOver += BATCH;
    }
    String sql = "call synod_task_clean_up(?, ?, ?, ?)";
    long micros = TaskTable.micros(retention);
    int deleted = 0;
    for (TaskState state : List.of(TaskState.CANCELED, TaskState.COMPLETED)) {
      int batch = BATCH;
      while (batch == BATCH && deleted < limit) {
        int most = Math.min(BATCH, limit - deleted);
        batch = Sql.numbers(connection, sql, queue, state, micros, most).getFirst().intValue();
        deleted += batch;
      }
    }
    return deleted;
  }
}
