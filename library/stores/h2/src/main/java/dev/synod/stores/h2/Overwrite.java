package dev.synod.stores.h2;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.stores.jdbc.Row;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A claim of an existing entry, or a put or release by its holder, in one update without a read
 * before it. The revision is the time of this process, since H2 cannot return what it has written;
 * nothing is written unless it is greater than the last one.
 */
final class Overwrite {

  private static final String PUT =
      "update synod_entry set revision = ?, nonce_high = ?, nonce_low = ?, entry_value = ?,"
          + " lease_end = %1$s + ?, retention = ?, released = false where entry_key = ?";

  private static final String RELEASE =
      "update synod_entry set revision = ?, nonce_high = ?, nonce_low = ?, entry_value = X'',"
          + " lease_end = %1$s, released = true where entry_key = ?";

  private static final String FREE =
      " and (released or lease_end <= %1$s)"
          + " and not (nonce_high = ? and nonce_low = ?) and revision < ?";

  private static final String HELD =
      " and revision = ? and nonce_high = ? and nonce_low = ?"
          + " and not released and lease_end > %1$s and revision < ?";

  private static final String CLAIM = (PUT + FREE).formatted(H2Rows.NOW);
  private static final String HOLDERS_PUT = (PUT + HELD).formatted(H2Rows.NOW);
  private static final String HOLDERS_RELEASE = (RELEASE + HELD).formatted(H2Rows.NOW);

  private Overwrite() {}

  /** Whether an operation is one of these. */
  static boolean fits(Operation operation) {
    return !(operation.guard() instanceof Guard.Revision)
        && !(operation.mutation() instanceof Mutation.Renew);
  }

  /**
   * Applies an operation that fits.
   *
   * @return empty if nothing was written: there is no entry, the operation is repeated or refused,
   *     or another was faster
   */
  static Optional<Entry> apply(Connection connection, Operation operation) throws SQLException {
    long revision = ChronoUnit.MICROS.between(Instant.EPOCH, now());
    Nonce nonce = operation.nonce();
    List<Object> arguments = new ArrayList<>(List.of(revision, nonce.high(), nonce.low()));
    String sql = HOLDERS_RELEASE;
    if (operation.mutation() instanceof Mutation.Put(Bytes value, Duration lease, Duration kept)) {
      sql = HOLDERS_PUT;
      arguments.addAll(List.of(value.toArray(), Row.micros(lease), Row.micros(kept)));
    }
    arguments.add(operation.key().getBytes(StandardCharsets.UTF_8));
    if (operation.guard() instanceof Guard.Owner(Nonce owner, long last)) {
      arguments.addAll(List.of(last, owner.high(), owner.low(), revision));
    } else {
      sql = CLAIM;
      arguments.addAll(List.of(nonce.high(), nonce.low(), revision));
    }
    return writes(connection, sql, arguments)
        ? Optional.of(Row.written(operation, revision))
        : Optional.empty();
  }

  /** In a simulation, the real clock would decide between this update and the slower path. */
  private static Instant now() {
    SimulationHook.ProcessHost simulated = SimulationHook.current();
    return simulated == null ? Instant.now() : simulated.timeOfDay().orElseGet(Instant::now);
  }

  /** H2 may report a duplicate key if two transactions update the row at once. */
  private static boolean writes(Connection connection, String sql, List<Object> arguments)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int index = 0; index < arguments.size(); index++) {
        statement.setObject(index + 1, arguments.get(index));
      }
      return statement.executeUpdate() == 1;
    } catch (SQLIntegrityConstraintViolationException faster) {
      return false;
    }
  }
}
