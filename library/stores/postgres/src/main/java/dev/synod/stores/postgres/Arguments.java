package dev.synod.stores.postgres;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.stores.jdbc.Row;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The arguments of the schema's functions for an operation. */
record Arguments(
    Bytes key,
    Nonce nonce,
    int guard,
    long guardRevision,
    Nonce guardNonce,
    int mutation,
    Bytes value,
    long lease,
    long retention) {

  private static final Nonce NOBODY = new Nonce(0, 0);

  static Arguments of(Operation operation) {
    Arguments guarded = guarded(operation);
    return switch (operation.mutation()) {
      case Mutation.Put(Bytes value, Duration lease, Duration retention) ->
          guarded.with(0, value, Row.micros(lease), Row.micros(retention));
      case Mutation.Renew(Duration lease) -> guarded.with(1, Bytes.EMPTY, Row.micros(lease), 0);
      case Mutation.Release() -> guarded.with(2, Bytes.EMPTY, 0, 0);
    };
  }

  private static Arguments guarded(Operation operation) {
    return switch (operation.guard()) {
      case Guard.AbsentOrExpired() -> guarded(operation, 0, 0, NOBODY);
      case Guard.Owner(Nonce nonce, long revision) -> guarded(operation, 1, revision, nonce);
      case Guard.Revision(long revision) -> guarded(operation, 2, revision, NOBODY);
    };
  }

  private static Arguments guarded(Operation operation, int guard, long revision, Nonce nonce) {
    Bytes key = Bytes.utf8(operation.key());
    return new Arguments(key, operation.nonce(), guard, revision, nonce, 0, Bytes.EMPTY, 0, 0);
  }

  private Arguments with(int mutation, Bytes value, long lease, long retention) {
    return new Arguments(
        key, nonce, guard, guardRevision, guardNonce, mutation, value, lease, retention);
  }

  /** Whether {@code synod_claim} applies an operation. */
  static boolean isClaim(Operation operation) {
    return operation.mutation() instanceof Mutation.Put
        && (operation.guard().equals(Guard.absent())
            || operation.guard().equals(Guard.absentOrExpired()));
  }

  /** The lease, and the first seven parameters of {@code synod_claim}. */
  void setClaim(PreparedStatement statement) throws SQLException {
    statement.setLong(1, lease);
    statement.setBytes(2, key.toArray());
    statement.setLong(3, nonce.high());
    statement.setLong(4, nonce.low());
    statement.setInt(5, guard);
    statement.setBytes(6, value.toArray());
    statement.setLong(7, lease);
    statement.setLong(8, retention);
  }

  /** The lease, and the first eleven parameters of {@code synod_apply}. */
  void set(PreparedStatement statement) throws SQLException {
    statement.setLong(1, lease);
    statement.setBytes(2, key.toArray());
    statement.setLong(3, nonce.high());
    statement.setLong(4, nonce.low());
    statement.setInt(5, guard);
    statement.setLong(6, guardRevision);
    statement.setLong(7, guardNonce.high());
    statement.setLong(8, guardNonce.low());
    statement.setInt(9, mutation);
    statement.setBytes(10, value.toArray());
    statement.setLong(11, lease);
    statement.setLong(12, retention);
  }

  /** The leases, and the first eleven parameters of {@code synod_apply_all}. */
  static void setAll(PreparedStatement statement, List<Operation> operations) throws SQLException {
    List<Arguments> all = operations.stream().map(Arguments::of).toList();
    Connection connection = statement.getConnection();
    Array leases = array(connection, "bigint", all, Arguments::lease);
    statement.setArray(1, leases);
    statement.setArray(2, bytes(connection, all, Arguments::key));
    statement.setArray(3, array(connection, "bigint", all, each -> each.nonce().high()));
    statement.setArray(4, array(connection, "bigint", all, each -> each.nonce().low()));
    statement.setArray(5, array(connection, "integer", all, Arguments::guard));
    statement.setArray(6, array(connection, "bigint", all, Arguments::guardRevision));
    statement.setArray(7, array(connection, "bigint", all, each -> each.guardNonce().high()));
    statement.setArray(8, array(connection, "bigint", all, each -> each.guardNonce().low()));
    statement.setArray(9, array(connection, "integer", all, Arguments::mutation));
    statement.setArray(10, bytes(connection, all, Arguments::value));
    statement.setArray(11, leases);
    statement.setArray(12, array(connection, "bigint", all, Arguments::retention));
  }

  private static Array array(
      Connection connection, String type, List<Arguments> all, Function<Arguments, Object> column)
      throws SQLException {
    return connection.createArrayOf(type, all.stream().map(column).toArray());
  }

  private static Array bytes(
      Connection connection, List<Arguments> all, Function<Arguments, Bytes> column)
      throws SQLException {
    byte[][] elements = all.stream().map(column).map(Bytes::toArray).toArray(byte[][]::new);
    return connection.createArrayOf("bytea", elements);
  }
}
