package dev.synod.stores.h2;

import dev.synod.patterns.store.Stored;
import dev.synod.stores.jdbc.Row;
import dev.synod.stores.jdbc.Selection;
import dev.synod.stores.jdbc.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The statements, each in the transaction of the connection it is given, which has to be READ
 * COMMITTED with auto-commit off.
 */
final class H2Rows {

  static final int NOT_ENOUGH_RIGHTS = 90096;
  private static final int READ_ONLY = 90097;

  /** The database's clock at the start of the transaction. */
  static final String NOW = "cast(extract(epoch from current_timestamp(6)) * 1000000 as bigint)";

  /** For transactions of the store, which are short. */
  private static final H2Rows OWN = new H2Rows(NOW);

  /**
   * The clock at the start of the statement: {@code current_timestamp} stands still in the caller's
   * transaction, and if that is long, leases would end too early.
   */
  static final String STATEMENT_START =
      "(select cast(extract(epoch from EXECUTING_STATEMENT_START) * 1000000 as bigint)"
          + " from INFORMATION_SCHEMA.SESSIONS where SESSION_ID = session_id())";

  private static final H2Rows JOINED = new H2Rows(STATEMENT_START);

  private static final int GENERAL_ERROR = 50000;
  static final int READ_ATTEMPTS = 5;

  private static final String COLUMNS =
      "entry_key, entry_value, revision, nonce_high, nonce_low, released, lease_end, retention";

  private static final String UPDATE =
      "update synod_entry set entry_value = ?, revision = ?, nonce_high = ?, nonce_low = ?,"
          + " released = ?, lease_end = ?, retention = ?"
          + " where entry_key = ? and revision = ? and lease_end = ?";

  private static final String INSERT =
      "insert into synod_entry (" + COLUMNS + ") values (?, ?, ?, ?, ?, ?, ?, ?)";

  private static final String RAISE =
      "update synod_entry set revision = (select revision + 1 from synod_floor)"
          + " where entry_key = ? and revision <= (select revision from synod_floor)";

  private static final String RAISE_FLOOR =
      "update synod_floor set revision = greatest(revision, ?)";

  private static final String FORGET =
      "delete from synod_entry where entry_key = ? and revision = ? and lease_end = ?";

  private final Selection selection;
  private final String read;
  private final String forgettable;

  private H2Rows(String clock) {
    String now = " from (select " + clock + " as micros) now";
    selection =
        new Selection(
            "select now.micros as now_micros, e.*" + now + " cross join synod_entry e where true",
            "now.micros");
    read =
        "select f.revision as floor_revision, now.micros as now_micros, e.*"
            + now
            + " cross join synod_floor f left join synod_entry e on e.entry_key = ?";
    forgettable =
        "select entry_key, revision, lease_end from synod_entry where forgettable_at <= "
            + clock
            + " order by forgettable_at, entry_key limit ?";
  }

  /** For a transaction of the caller's, or for one of the store's. */
  static H2Rows in(boolean joined) {
    return joined ? JOINED : OWN;
  }

  Selection selection() {
    return selection;
  }

  /**
   * The result of one read.
   *
   * @param row under the key, if any
   * @param nowMicros the database's clock
   * @param floor the greatest deleted revision
   */
  record Snapshot(@Nullable Stored row, long nowMicros, long floor) {

    /** The least revision to write. */
    long leastRevision() {
      return Math.max(floor + 1, nowMicros);
    }
  }

  /**
   * H2 2.4 may fail to list its sessions, which the clock of a joined transaction needs, while
   * another one commits (h2database, issue 4352). The transaction goes on, so the read is repeated.
   */
  Snapshot read(Connection connection, String key) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      try {
        return readOnce(connection, key);
      } catch (SQLException failure) {
        if (attempt == READ_ATTEMPTS || !isRaceOfSessions(failure)) {
          throw failure;
        }
      }
    }
  }

  /** Looks at the message, since a server does not send the cause. */
  static boolean isRaceOfSessions(SQLException failure) {
    return failure.getErrorCode() == GENERAL_ERROR
        && String.valueOf(failure.getMessage()).contains("NullPointerException");
  }

  private Snapshot readOnce(Connection connection, String key) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(read)) {
      statement.setBytes(1, utf8(key));
      try (ResultSet found = statement.executeQuery()) {
        if (!found.next()) {
          throw new SQLException("synod_floor is empty; run the schema script to insert its row");
        }
        Stored row = Row.ifPresent(found).map(Row::stored).orElse(null);
        return new Snapshot(row, found.getLong("now_micros"), found.getLong("floor_revision"));
      }
    }
  }

  /**
   * Replaces a row, if it has not changed since it was read.
   *
   * @param last what was read; null if nothing was there
   * @return the stored row; empty if another transaction was faster
   */
  Optional<Stored> write(Connection connection, @Nullable Stored last, Stored next)
      throws SQLException {
    return last == null ? insert(connection, next) : update(connection, last, next);
  }

  /**
   * Every put and release changes the revision, and a renewal the end of the lease. H2 may report a
   * duplicate key if two transactions update the row at once.
   */
  private static Optional<Stored> update(Connection connection, Stored last, Stored next)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(UPDATE)) {
      statement.setBytes(1, next.value().toArray());
      statement.setLong(2, next.revision());
      statement.setLong(3, next.nonce().high());
      statement.setLong(4, next.nonce().low());
      statement.setBoolean(5, next.released());
      statement.setLong(6, next.leaseEndMicros());
      statement.setLong(7, next.retentionMicros());
      statement.setBytes(8, utf8(last.key()));
      statement.setLong(9, last.revision());
      statement.setLong(10, last.leaseEndMicros());
      return statement.executeUpdate() == 1 ? Optional.of(next) : Optional.empty();
    } catch (SQLIntegrityConstraintViolationException faster) {
      return Optional.empty();
    }
  }

  private Optional<Stored> insert(Connection connection, Stored next) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(INSERT)) {
      statement.setBytes(1, utf8(next.key()));
      statement.setBytes(2, next.value().toArray());
      statement.setLong(3, next.revision());
      statement.setLong(4, next.nonce().high());
      statement.setLong(5, next.nonce().low());
      statement.setBoolean(6, next.released());
      statement.setLong(7, next.leaseEndMicros());
      statement.setLong(8, next.retentionMicros());
      statement.executeUpdate();
    } catch (SQLIntegrityConstraintViolationException faster) {
      return Optional.empty();
    }
    return Optional.of(raised(connection, next));
  }

  /**
   * After the floor was read, others may have written, released and deleted the key. The row is
   * locked now, so the current floor is final.
   */
  private Stored raised(Connection connection, Stored inserted) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(RAISE)) {
      statement.setBytes(1, utf8(inserted.key()));
      if (statement.executeUpdate() == 0) {
        return inserted;
      }
    }
    Stored raised = read(connection, inserted.key()).row();
    if (raised == null) {
      throw new SQLException("the row just written for '" + inserted.key() + "' is missing");
    }
    return raised;
  }

  /**
   * Makes the commit of the transaction write all earlier commits to the file, by inserting and
   * deleting a row. {@code CHECKPOINT} would need an administrator. A user who cannot write runs no
   * pattern, and reads without this guarantee.
   */
  static void writeAtCommit(Connection connection) throws SQLException {
    String key = "stringtoutf8('synod-wait/' || session_id())";
    try {
      Sql.update(
          connection,
          "merge into synod_entry (%s) key (entry_key) values (%s, X'', 1, 0, 0, true, 0, 0)"
              .formatted(COLUMNS, key));
      Sql.update(connection, "delete from synod_entry where entry_key = " + key);
    } catch (SQLException failure) {
      if (!cannotWrite(failure)) {
        throw failure;
      }
    }
  }

  static boolean cannotWrite(SQLException failure) {
    return failure.getErrorCode() == NOT_ENOUGH_RIGHTS || failure.getErrorCode() == READ_ONLY;
  }

  private record Forgettable(String key, long revision, long leaseEndMicros) {}

  /**
   * Raises the floor above the revisions of entries whose retention is over, and deletes those of
   * them that nobody has claimed since.
   */
  int forget(Connection connection, int limit) throws SQLException {
    List<Forgettable> rows = forgettable(connection, limit);
    if (rows.isEmpty()) {
      return 0;
    }
    try (PreparedStatement statement = connection.prepareStatement(RAISE_FLOOR)) {
      statement.setLong(1, rows.stream().mapToLong(Forgettable::revision).max().orElseThrow());
      statement.executeUpdate();
    }
    int forgotten = 0;
    try (PreparedStatement statement = connection.prepareStatement(FORGET)) {
      for (Forgettable row : rows) {
        statement.setBytes(1, utf8(row.key()));
        statement.setLong(2, row.revision());
        statement.setLong(3, row.leaseEndMicros());
        forgotten += statement.executeUpdate();
      }
    }
    return forgotten;
  }

  private List<Forgettable> forgettable(Connection connection, int limit) throws SQLException {
    List<Forgettable> rows = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(forgettable)) {
      statement.setInt(1, limit);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) {
          rows.add(
              new Forgettable(
                  new String(found.getBytes("entry_key"), StandardCharsets.UTF_8),
                  found.getLong("revision"),
                  found.getLong("lease_end")));
        }
      }
    }
    return rows;
  }

  private static byte[] utf8(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }
}
