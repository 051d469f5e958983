package dev.synod.stores.mariadb;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.stores.jdbc.Row;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * One call of {@code synod_apply}, which finds out whether it wrote the entry or found the write of
 * another attempt. The procedure does not report this, and released schemas cannot change.
 *
 * <p>After an update, the lease starts exactly at the time in the result. After an insert, the
 * procedure reads the row again, so its result looks like that of an overlapping retry. To tell the
 * two apart, each call adds its own random amount to the retention, which is only a lower bound.
 *
 * @param tagMicros the amount added to the retention, less than a second; 0 if there is none
 */
record ApplyCall(Operation operation, long tagMicros, long startNanos) {

  private static final long TAG_BOUND_MICROS = 1_000_000;

  /** A tag would noticeably lengthen a shorter retention. Such inserts are treated as retries. */
  private static final Duration LEAST_TAGGED_RETENTION = Duration.ofMinutes(1);

  /**
   * Starts a call.
   *
   * @param tagging whether the caller will ask {@link #hasWritten}
   */
  static ApplyCall of(Operation operation, boolean tagging) {
    boolean tagged =
        tagging
            && operation.mutation() instanceof Mutation.Put put
            && put.retention().compareTo(LEAST_TAGGED_RETENTION) >= 0;
    long tagMicros = tagged ? ThreadLocalRandom.current().nextLong(1, TAG_BOUND_MICROS) : 0;
    return new ApplyCall(operation, tagMicros, System.nanoTime());
  }

  /** Whether this call wrote the row of an applied operation. In doubt, the result is false. */
  boolean hasWritten(Row row) {
    long leftMicros = row.stored().leaseEndMicros() - row.nowMicros();
    return switch (operation.mutation()) {
      case Mutation.Put(Bytes value, Duration lease, Duration retention) -> {
        long ageMicros = Row.micros(lease) - leftMicros;
        long callMicros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanos);
        yield row.stored().retentionMicros() == Row.micros(retention) + tagMicros
            && ageMicros >= 0
            && ageMicros <= (tagMicros == 0 ? 0 : callMicros);
      }
      case Mutation.Renew(Duration lease) -> leftMicros == Row.micros(lease);
      case Mutation.Release() -> leftMicros == 0;
    };
  }

  /** Sets the parameters of the procedure, except for the last. */
  void bind(PreparedStatement call) throws SQLException {
    call.setBytes(1, operation.key().getBytes(StandardCharsets.UTF_8));
    call.setLong(2, operation.nonce().high());
    call.setLong(3, operation.nonce().low());
    setGuard(call, operation.guard());
    setMutation(call, operation.mutation());
  }

  private static void setGuard(PreparedStatement call, Guard guard) throws SQLException {
    switch (guard) {
      case Guard.AbsentOrExpired() -> setGuard(call, "free", 0, 0, 0);
      case Guard.Owner(Nonce nonce, long revision) ->
          setGuard(call, "owner", nonce.high(), nonce.low(), revision);
      case Guard.Revision(long revision) -> setGuard(call, "revision", 0, 0, revision);
    }
  }

  private static void setGuard(
      PreparedStatement call, String name, long high, long low, long revision) throws SQLException {
    call.setString(4, name);
    call.setLong(5, high);
    call.setLong(6, low);
    call.setLong(7, revision);
  }

  /** Unused parameters of a mutation are null. */
  private void setMutation(PreparedStatement call, Mutation mutation) throws SQLException {
    call.setNull(9, Types.BLOB);
    call.setNull(10, Types.BIGINT);
    call.setNull(11, Types.BIGINT);
    switch (mutation) {
      case Mutation.Put(Bytes value, Duration lease, Duration retention) -> {
        call.setString(8, "put");
        call.setBytes(9, value.toArray());
        call.setLong(10, Row.micros(lease));
        call.setLong(11, Row.micros(retention) + tagMicros);
      }
      case Mutation.Renew(Duration lease) -> {
        call.setString(8, "renew");
        call.setLong(10, Row.micros(lease));
      }
      case Mutation.Release() -> call.setString(8, "release");
    }
  }
}
