package dev.synod.stores.postgres;

import static dev.synod.stores.jdbc.TaskTable.duration;
import static dev.synod.stores.jdbc.TaskTable.micros;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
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

/** A poll as a call of the procedure {@code synod_task_poll}. */
record TaskPoll(Poll request) {
  private static final String CALL =
      "call synod_task_poll(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?" + ", null".repeat(11) + ")";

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

  Poll.Response run(Connection connection) throws SQLException {
    List<TaskLease> settled = request.settlements().stream().map(Settlement::lease).toList();
    List<Change> changes = request.settlements().stream().map(Change::of).toList();
    try (PreparedStatement call = connection.prepareStatement(CALL)) {
      call.setString(1, request.queue());
      setLeases(call, 2, settled);
      call.setObject(4, changes.stream().mapToInt(Change::kind).toArray());
      call.setObject(5, changes.stream().mapToLong(Change::delayMicros).toArray());
      TaskRows.setByteArrays(call, 6, changes.stream().map(Change::noteBytes));
      setLeases(call, 7, request.renewals());
      call.setLong(9, micros(request.lease()));
      call.setInt(10, request.limit());
      call.setLong(11, request.from());
      try (ResultSet row = call.executeQuery()) {
        Session.checkReplicated(call.getWarnings());
        row.next();
        List<TaskLease> lost = new ArrayList<>(at(row.getArray("unsettled"), 1, settled));
        lost.addAll(at(row.getArray("unrenewed"), 1, request.renewals()));
        List<Settlement> skipped = at(row.getArray("unsettled"), -1, request.settlements());
        long nextDue = row.getLong("next_due");
        Optional<Duration> wait = row.wasNull() ? Optional.empty() : Optional.of(duration(nextDue));
        return new Poll.Response(claimed(row), lost, skipped, row.getLong("reached"), wait);
      }
    }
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
