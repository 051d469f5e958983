package dev.synod.stores.mariadb;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Lets a transaction at REPEATABLE READ see the current state of an entry. The procedure reads
 * without a lock until its write succeeds, and would read the same outdated row forever.
 *
 * <p>InnoDB shows a transaction the rows that it has changed, whatever its snapshot. So the row is
 * changed and changed back, or inserted and deleted. A locking read would not do: it leaves the
 * snapshot as it is, and its gap locks make transactions with different keys deadlock.
 */
final class CurrentRow {

  private static final String TOUCH =
      "insert into synod_entry (entry_key, entry_value, revision, nonce_high, nonce_low, released,"
          + " lease_end, retention) values (?, '', 1, 0, 0, true, 0, 0)"
          + " on duplicate key update nonce_low = -1 - nonce_low";

  private static final String RESTORE =
      "update synod_entry set nonce_low = -1 - nonce_low where entry_key = ?";

  private static final String REMOVE = "delete from synod_entry where entry_key = ?";

  /** The server counts one row for an insert, and two for an update. */
  static final int INSERTED = 1;

  private CurrentRow() {}

  /** Locks the entry's row until the transaction ends, and leaves its content unchanged. */
  static void expose(Connection connection, byte[] key) throws SQLException {
    boolean wasAbsent = update(connection, TOUCH, key) == INSERTED;
    update(connection, wasAbsent ? REMOVE : RESTORE, key);
  }

  private static int update(Connection connection, String sql, byte[] key) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setBytes(1, key);
      return statement.executeUpdate();
    }
  }
}
