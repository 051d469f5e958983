package dev.synod.stores.h2;

import dev.synod.patterns.queue.Lane;
import dev.synod.stores.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The due rows of a queue in the order of a claim: by priority, and from the tenants of a priority
 * in turn. It reads the index only as far as needed, and holds no lock. A claim checks each
 * candidate again.
 */
final class H2Lanes {
  private static final String DEFAULT = Lane.DEFAULT.stored();

  /** A bound below every lane, and above the empty slot. */
  private static final String LOWEST = "0";

  private static final String BY_SLOT =
      "from synod_task use index (synod_task_by_slot) where queue = @synod_queue and ";

  private static final String IN_ORDER = " order by queue, slot, wake_at, seq limit ";
  private static final String NOT_DUE = "not coalesce(wake_at between 0 and @synod_now, false)";

  private static final String LOCK_ROWS =
      """
      set @synod_rows = array(select seq from synod_task
        where seq = any(@synod_rows) for update skip locked);
      """;

  /** Empties the slots of the locked rows that are no longer due. */
  static final String DEMOTE =
      "update synod_task set slot = X'' where seq = any(@synod_rows) and slot <> X'353030' and "
          + NOT_DUE
          + ";\n";

  private static final String PROMOTE =
      LOCK_ROWS + "update synod_task set slot = lane where seq = any(@synod_rows); commit";

  private final H2Variables session;
  private final Connection connection;
  private final List<Lane> served;
  private final long now;

  /** The ranges of the current priority that have not been searched for slots. */
  private final Deque<Range> ranges = new ArrayDeque<>();

  /** The slots of the current priority that have had a turn, and may have more rows. */
  private final Deque<Slot> turns = new ArrayDeque<>();

  /** The bound above the current priority, or null after the last one. */
  private @Nullable String nextPriority = LOWEST;

  private int demoted;

  /** The slots from the first bound up to, but not including, the second. */
  private record Range(String from, String to) {}

  private record Row(long wakeAt, long sequence) {}

  /** The rows of a slot, which are read in growing pages. */
  private final class Slot {
    private final String name;
    private final Deque<Row> page = new ArrayDeque<>();
    private Row last = new Row(0, 0);
    private int taken;

    Slot(String name) {
      this.name = name;
    }

    Optional<Row> take() throws SQLException {
      if (page.isEmpty()) {
        String sql =
            "select wake_at, seq %s slot = ? and wake_at between ? and ?".formatted(BY_SLOT)
                + " and (wake_at > ? or seq > ?)"
                + IN_ORDER
                + "?";
        Object[] values = {name, last.wakeAt(), now, last.wakeAt(), last.sequence(), taken + 1};
        page.addAll(
            Sql.query(connection, sql, row -> new Row(row.getLong(1), row.getLong(2)), values));
      }
      if (page.isEmpty()) {
        return Optional.empty();
      }
      taken++;
      last = page.remove();
      return Optional.of(last);
    }
  }

  H2Lanes(H2Variables session, List<Lane> served, long now) {
    this.session = session;
    this.connection = session.connection();
    this.served = served;
    this.now = now;
  }

  /** Moves a batch of rows that have become due to their lanes. Returns whether some are left. */
  boolean promote() throws SQLException {
    String due = "slot = X'' and wake_at between 0 and @synod_now";
    return change(due, PROMOTE) == H2Search.BATCH;
  }

  /** Returns whether a lane other than the default has a slot. */
  boolean exist() throws SQLException {
    return firstSlot(LOWEST).filter(slot -> !slot.equals(DEFAULT)).isPresent()
        || firstSlot(after(DEFAULT)).isPresent();
  }

  /** Returns the sequence numbers of the next candidates. */
  List<Long> next(int limit) throws SQLException {
    List<Long> candidates = new ArrayList<>();
    while (candidates.size() < limit && !gaveUp()) {
      Optional<Slot> turn = nextTurn();
      if (turn.isEmpty()) {
        break;
      }
      Slot slot = turn.get();
      Optional<Row> row = slot.take();
      if (row.isPresent()) {
        candidates.add(row.get().sequence());
        turns.add(slot);
      } else if (slot.taken == 0 && !slot.name.equals(DEFAULT)) {
        session.set("slot", slot.name);
        demoted += change("slot = @synod_slot and " + NOT_DUE, LOCK_ROWS + DEMOTE + "commit");
      }
    }
    return candidates;
  }

  /** Returns whether the search has ended because it met too many rows that are not due. */
  boolean gaveUp() {
    return demoted >= 2 * H2Search.BATCH;
  }

  private Optional<Slot> nextTurn() throws SQLException {
    do {
      while (!ranges.isEmpty()) {
        Range range = ranges.remove();
        Optional<String> found = firstSlot(range.from(), range.to());
        if (found.isPresent()) {
          ranges.addFirst(new Range(after(found.get()), range.to()));
          return found.map(Slot::new);
        }
      }
    } while (turns.isEmpty() && beginPriority());
    return Optional.ofNullable(turns.poll());
  }

  /** Begins the highest priority that is left, and returns false if there is none. */
  private boolean beginPriority() throws SQLException {
    Optional<String> first = nextPriority == null ? Optional.empty() : firstSlot(nextPriority);
    if (first.isEmpty()) {
      nextPriority = null;
      return false;
    }
    int priority = Lane.ofStored(first.get()).priority();
    String start = new Lane(priority, "").stored();
    String end = Integer.toString(Integer.parseInt(start) + 1);
    String turn =
        served.stream()
            .filter(lane -> lane.priority() == priority)
            .map(lane -> after(lane.stored()))
            .findFirst()
            .orElse(end);
    ranges.addAll(List.of(new Range(turn, end), new Range(start, turn)));
    nextPriority = end;
    return true;
  }

  /** H2 reads all entries that equal an exclusive lower bound, so the bound is the next string. */
  private static String after(String slot) {
    return slot + "\0";
  }

  private Optional<String> firstSlot(String from) throws SQLException {
    return firstSlot(from, "999");
  }

  /** An upper bound in the condition would have the same problem, so it is only compared. */
  private Optional<String> firstSlot(String from, String to) throws SQLException {
    String sql = "select case when slot < ? then slot end as slot_in_range ";
    return Sql.query(
            connection,
            sql + BY_SLOT + "slot >= ?" + IN_ORDER + 1,
            row -> Optional.ofNullable(Sql.textOrNull(row, "slot_in_range")),
            to,
            from)
        .stream()
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Runs statements on a batch of rows, and returns how many of them were not locked. */
  private int change(String condition, String statements) throws SQLException {
    String rows = "array(select seq " + BY_SLOT + condition + IN_ORDER + H2Search.BATCH + ")";
    Sql.update(connection, "set @synod_rows = " + rows);
    if (session.number("cardinality(@synod_rows)") > 0) {
      session.command(statements);
    }
    return Math.toIntExact(session.number("cardinality(@synod_rows)"));
  }
}
