package dev.synod.stores.jdbc;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Stored;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * An entry in a result set, with the time of the server's clock.
 *
 * @param stored the columns of {@code synod_entry}
 * @param nowMicros the column {@code now_micros}
 */
public record Row(Stored stored, long nowMicros) {

  /** Reads the current row, which has an entry. */
  public static Row of(ResultSet row) throws SQLException {
    return new Row(
        new Stored(
            new String(row.getBytes("entry_key"), StandardCharsets.UTF_8),
            Bytes.of(row.getBytes("entry_value")),
            row.getLong("revision"),
            new Nonce(row.getLong("nonce_high"), row.getLong("nonce_low")),
            row.getBoolean("released"),
            row.getLong("lease_end"),
            row.getLong("retention")),
        row.getLong("now_micros"));
  }

  /** Reads the current row, whose entry may be missing. */
  public static Optional<Row> ifPresent(ResultSet row) throws SQLException {
    return row.getObject("revision") == null ? Optional.empty() : Optional.of(of(row));
  }

  /** The entry after a put or release that gave it this revision at that moment. */
  public static Entry written(Operation operation, long revision) {
    String key = operation.key();
    Nonce nonce = operation.nonce();
    return operation.mutation() instanceof Mutation.Put(Bytes value, Duration lease, var retention)
        ? new Entry(key, value, revision, nonce, false, lease.truncatedTo(ChronoUnit.MICROS))
        : new Entry(key, Bytes.EMPTY, revision, nonce, true, Duration.ZERO);
  }

  /** The entry as it was at that instant. */
  public Entry entry() {
    return stored.entry(nowMicros);
  }

  /** Microseconds, rounded down. */
  public static long micros(Duration duration) {
    return Math.addExact(
        Math.multiplyExact(duration.getSeconds(), 1_000_000L), duration.getNano() / 1_000);
  }
}
