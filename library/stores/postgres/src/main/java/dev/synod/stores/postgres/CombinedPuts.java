package dev.synod.stores.postgres;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.Stored;
import dev.synod.stores.jdbc.Row;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Calls the functions of {@code combining.sql}, and decodes their answers. */
final class CombinedPuts {

  static final List<String> FUNCTIONS = List.of("synod_refusal", "synod_create", "synod_combine");

  static final String CREATE = "synod_create(?, ?, ?, ?, ?, ?, ?)";
  static final String COMBINE = "synod_combine(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

  /** A larger value would delay the other operations of its statement. */
  static final int LARGEST_VALUE_BYTES = 16 << 10;

  private CombinedPuts() {}

  /** Whether {@code synod_create} applies an operation. */
  static boolean isCreation(Operation operation) {
    return operation.mutation() instanceof Mutation.Put && operation.guard().equals(Guard.absent());
  }

  /** Whether an operation may share a statement. One with its owner's nonce counts as repeated. */
  static boolean accepts(Operation operation) {
    return operation.mutation() instanceof Mutation.Put put
        && put.value().size() <= LARGEST_VALUE_BYTES
        && (isCreation(operation)
            || (operation.guard() instanceof Guard.Owner owner
                && !owner.nonce().equals(operation.nonce())));
  }

  /** Returns nothing if {@code synod_apply} has to decide. */
  static Optional<Result> create(
      Connection connection, String sql, Operation operation, boolean hinting) throws SQLException {
    Arguments put = Arguments.of(operation);
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setBytes(1, put.key().toArray());
      statement.setLong(2, put.nonce().high());
      statement.setLong(3, put.nonce().low());
      statement.setBytes(4, put.value().toArray());
      statement.setLong(5, put.lease());
      statement.setLong(6, put.retention());
      statement.setBoolean(7, hinting);
      try (ResultSet found = PostgresDialect.answer(statement)) {
        return result(operation, found.getBytes(1));
      }
    }
  }

  /** Returns the results by key, without those that {@code synod_apply} has to decide. */
  static Map<String, Result> combine(
      Connection connection, String sql, Collection<Operation> sorted, boolean hinting)
      throws SQLException {
    List<Operation> operations = new ArrayList<>(sorted.size());
    sorted.stream().filter(CombinedPuts::isCreation).forEach(operations::add);
    int creations = operations.size();
    sorted.stream().filter(operation -> !isCreation(operation)).forEach(operations::add);
    List<Arguments> puts = operations.stream().map(Arguments::of).toList();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, creations);
      statement.setObject(2, bytes(puts, Arguments::key));
      statement.setObject(3, numbers(puts, put -> put.nonce().high()));
      statement.setObject(4, numbers(puts, put -> put.nonce().low()));
      statement.setObject(5, bytes(puts, Arguments::value));
      statement.setObject(6, numbers(puts, Arguments::lease));
      statement.setObject(7, numbers(puts, Arguments::retention));
      statement.setObject(8, numbers(puts, Arguments::guardRevision));
      statement.setObject(9, numbers(puts, put -> put.guardNonce().high()));
      statement.setObject(10, numbers(puts, put -> put.guardNonce().low()));
      statement.setBoolean(11, hinting);
      try (ResultSet found = PostgresDialect.answer(statement)) {
        byte[][] answers = (byte[][]) found.getArray(1).getArray();
        Map<String, Result> results = new HashMap<>();
        for (int index = 0; index < answers.length; index++) {
          Operation operation = operations.get(index);
          result(operation, answers[index]).ifPresent(known -> results.put(operation.key(), known));
        }
        return results;
      }
    }
  }

  private static long[] numbers(List<Arguments> puts, ToLongFunction<Arguments> column) {
    return puts.stream().mapToLong(column).toArray();
  }

  private static byte[][] bytes(List<Arguments> puts, Function<Arguments, Bytes> column) {
    return puts.stream().map(column).map(Bytes::toArray).toArray(byte[][]::new);
  }

  private static Optional<Result> result(Operation operation, byte @Nullable [] answer) {
    if (answer == null) {
      return Optional.empty();
    }
    ByteBuffer fields = ByteBuffer.wrap(answer);
    long revision = fields.getLong();
    if (!fields.hasRemaining()) {
      return Optional.of(new Result.Applied(Row.written(operation, revision)));
    }
    Nonce nonce = new Nonce(fields.getLong(), fields.getLong());
    boolean released = fields.get() != 0;
    long leaseEnd = fields.getLong();
    long retention = fields.getLong();
    long nowMicros = fields.getLong();
    byte[] value = new byte[fields.remaining()];
    fields.get(value);
    Stored stored =
        new Stored(
            operation.key(), Bytes.of(value), revision, nonce, released, leaseEnd, retention);
    return Optional.of(new Result.Refused(Optional.of(stored.entry(nowMicros))));
  }
}
