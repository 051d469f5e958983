package dev.synod.stores.postgres;

import static dev.synod.stores.jdbc.TaskTable.duration;
import static dev.synod.stores.jdbc.TaskTable.micros;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.store.Bytes;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A poll as a call of the procedure {@code synod_task_dispatch}. */
record TaskPoll(Dispatch dispatch) {
  private static final String POLL =
      "call synod_task_poll(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?" + ", null".repeat(11) + ")";
  private static final String DISPATCH =
      "call synod_task_dispatch(?" + ", ?".repeat(13) + ", null".repeat(13) + ")";

  /** A settlement in the terms of {@code synod_task_settle}. */
  private record Change(int kind, Duration delay, @Nullable String note) {
    static Change of(Settlement settlement) {
      return switch (settlement) {
        case Settlement.Completed completed -> new Change(0, Duration.ZERO, null);
        case Settlement.Retry retry -> new Change(1, retry.delay(), retry.reason());
        case Settlement.Postponed postponed -> new Change(2, postponed.delay(), null);
        case Settlement.Dead dead ->
            new Change(dead.blocksKey() ? 3 : 4, Duration.ZERO, dead.reason());
      };
    }

    /** A time out of range would fail the whole poll, again and again. */
    long delayMicros() {
      return Math.clamp(micros(delay), 0, micros(NewTask.MAX_DELAY));
    }

    byte @Nullable [] noteBytes() {
      return note == null ? null : note.getBytes(UTF_8);
    }
  }

  /** Polls with the released procedure, which knows neither lanes, pauses nor rate limits. */
  Dispatch.Result runWithoutUpgrade(Connection connection) throws SQLException {
    try (PreparedStatement call = connection.prepareStatement(POLL)) {
      setPoll(call);
      try (ResultSet row = execute(call)) {
        return Dispatch.Result.of(response(row));
      }
    }
  }

  Dispatch.Result run(Connection connection) throws SQLException {
    try (PreparedStatement call = connection.prepareStatement(DISPATCH)) {
      setPoll(call);
      TaskRows.setByteArrays(
          call, 12, dispatch.served().stream().map(lane -> lane.stored().getBytes(UTF_8)));
      call.setLong(13, dispatch.rateLimit().map(RateLimit::spacingMicros).orElse(0L));
      call.setLong(14, dispatch.rateLimit().map(RateLimit::slackMicros).orElse(0L));
      try (ResultSet row = execute(call)) {
        return new Dispatch.Result(response(row), lanes(row), row.getBoolean("paused"));
      }
    }
  }

  private List<TaskLease> settled() {
    return dispatch.poll().settlements().stream().map(Settlement::lease).toList();
  }

  private void setPoll(PreparedStatement call) throws SQLException {
    Poll request = dispatch.poll();
    List<Change> changes = request.settlements().stream().map(Change::of).toList();
    call.setString(1, request.queue());
    setLeases(call, 2, settled());
    call.setObject(4, changes.stream().mapToInt(Change::kind).toArray());
    call.setObject(5, changes.stream().mapToLong(Change::delayMicros).toArray());
    TaskRows.setByteArrays(call, 6, changes.stream().map(Change::noteBytes));
    setLeases(call, 7, request.renewals());
    call.setLong(9, micros(request.lease()));
    call.setInt(10, request.limit());
    call.setLong(11, request.from());
  }

  private static ResultSet execute(PreparedStatement call) throws SQLException {
    ResultSet row = call.executeQuery();
    Session.checkReplicated(call.getWarnings());
    row.next();
    return row;
  }

  private Poll.Response response(ResultSet row) throws SQLException {
    Poll request = dispatch.poll();
    List<TaskLease> lost = new ArrayList<>(at(row.getArray("unsettled"), 1, settled()));
    lost.addAll(at(row.getArray("unrenewed"), 1, request.renewals()));
    List<Settlement> skipped = at(row.getArray("unsettled"), -1, request.settlements());
    Optional<Duration> wait = TaskControls.time(row, "next_due");
    return new Poll.Response(claimed(row), lost, skipped, row.getLong("reached"), wait);
  }

  private static List<Lane> lanes(ResultSet row) throws SQLException {
    Array lanes = row.getArray("lanes");
    return lanes == null
        ? List.of()
        : Stream.of((byte[][]) lanes.getArray())
            .map(lane -> Lane.ofStored(new String(lane, UTF_8)))
            .toList();
  }

  private static void setLeases(PreparedStatement call, int index, List<TaskLease> leases)
      throws SQLException {
    TaskRows.setByteArrays(call, index, leases.stream().map(lease -> lease.id().getBytes(UTF_8)));
    call.setObject(index + 1, leases.stream().mapToLong(TaskLease::token).toArray());
  }

  /** Selects the elements whose positions, counted from 1, have the given sign. */
  private static <T> List<T> at(@Nullable Array positions, int sign, List<T> elements)
      throws SQLException {
    return positions == null
        ? List.of()
        : Stream.of((Integer[]) positions.getArray())
            .map(n -> sign * n)
            .filter(n -> n > 0)
            .sorted()
            .map(n -> elements.get(n - 1))
            .toList();
  }

  private static List<ClaimedTask> claimed(ResultSet row) throws SQLException {
    Array found = row.getArray("ids");
    if (found == null) {
      return List.of();
    }
    byte[][] ids = (byte[][]) found.getArray();
    Long[] sequences = (Long[]) row.getArray("seqs").getArray();
    Long[] tokens = (Long[]) row.getArray("tokens").getArray();
    byte[][] keys = (byte[][]) row.getArray("keys").getArray();
    byte[][] payloads = (byte[][]) row.getArray("payloads").getArray();
    Integer[] attempts = (Integer[]) row.getArray("attempt_counts").getArray();
    Long[] ages = (Long[]) row.getArray("ages").getArray();
    List<ClaimedTask> claimed = new ArrayList<>();
    for (int i = 0; i < ids.length; i++) {
      claimed.add(
          new ClaimedTask(
              new TaskLease(new String(ids[i], UTF_8), sequences[i], tokens[i]),
              keys[i] == null ? null : new String(keys[i], UTF_8),
              Bytes.of(payloads[i]),
              attempts[i],
              duration(ages[i])));
    }
    return claimed;
  }
}
