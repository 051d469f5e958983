package dev.synod.stores.h2;

import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.patterns.store.Stored;
import dev.synod.stores.jdbc.Dialect;
import dev.synod.stores.jdbc.DurableEntries;
import dev.synod.stores.jdbc.Errors;
import dev.synod.stores.jdbc.Selection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads an entry, decides in Java, and writes only if the entry has not changed. The usual
 * operations of locks are tried first as an {@link Overwrite}.
 *
 * @param sessions of the database
 * @param syncs the group commit of this store's writers, by the URL of their database. A data
 *     source can route between databases, and a force covers only the database of its connection.
 * @param forcing whether an answer waits until it is on the device. H2 itself, when it commits,
 *     gives the data to the operating system and no further.
 * @param known the entries known to be durable, if other sessions write to the file: H2 shows their
 *     commits before it writes them, and a group commit knows only this store's commits
 */
record H2Dialect(
    Sessions sessions, Function<String, GroupSync> syncs, boolean forcing, @Nullable Known known)
    implements Dialect {

  /**
   * Each lost race is a success of another operation. So many in a row only happen if the snapshot
   * never changes.
   */
  private static final int ATTEMPTS = 10_000;

  /** Another transaction has locked or changed the row, and H2 does not wait for it. */
  private static final int CONCURRENT_UPDATE = 90131;

  private static final int ADMINISTRATOR_NEEDED = 90040;

  private static final String SERIALIZATION_FAILURE = "40001";

  static final Errors ERRORS =
      new Errors("H2", ATTEMPTS, H2Dialect::isLostRace, H2Dialect::isPermanent);

  /** The entries that have reached the operating system, and those that have reached the device. */
  record Known(DurableEntries written, DurableEntries forced) {
    Known() {
      this(new DurableEntries(), new DurableEntries());
    }
  }

  @Override
  public Errors errors() {
    return ERRORS;
  }

  private static boolean isLostRace(SQLException failure) {
    return failure.getErrorCode() == CONCURRENT_UPDATE
        || SERIALIZATION_FAILURE.equals(failure.getSQLState())
        || isDriversRace(failure);
  }

  /** At a server, the driver lists the sessions to learn the isolation level of a connection. */
  private static boolean isDriversRace(SQLException failure) {
    return H2Rows.isRaceOfSessions(failure)
        && String.valueOf(failure.getMessage()).contains("INFORMATION_SCHEMA.SESSIONS");
  }

  /** Whether an error means a wrong schema or missing rights. */
  private static boolean isPermanent(SQLException failure) {
    String state = failure.getSQLState();
    return failure.getErrorCode() == ADMINISTRATOR_NEEDED
        || (state != null && (state.startsWith("42") || state.startsWith("28")));
  }

  @Override
  public Selection selection(boolean joined) {
    return H2Rows.in(joined).selection();
  }

  @Override
  public H2Dialect unforced() {
    return new H2Dialect(sessions, syncs, false, known);
  }

  @Override
  public void makeDurable(Connection connection, List<Entry> seen, boolean joined)
      throws SQLException {
    if (known == null
        || (forcing && !joined ? known.forced() : known.written()).containsAll(seen)) {
      return;
    }
    if (joined || !forcing) {
      H2Rows.writeAtCommit(connection);
    }
    if (!joined) {
      finish(connection, true);
      remember(seen);
    }
  }

  private void remember(List<Entry> entries) {
    if (known != null) {
      known.written().addAll(entries);
      if (forcing) {
        known.forced().addAll(entries);
      }
    }
  }

  @Override
  public <T> T run(Action<T> action) throws SQLException {
    return sessions.run(action);
  }

  @Override
  public <T> T read(Action<T> action) throws SQLException {
    return run(connection -> {
      T result = action.run(connection);
      finish(connection, false);
      return result;
    });
  }

  /** Commits, and waits until the written or read data is on the device. */
  private void finish(Connection connection, boolean wrote) throws SQLException {
    GroupSync sync = syncs.apply(connection.getMetaData().getURL());
    if (!wrote) {
      connection.commit();
      if (forcing) {
        sync.awaitForced(() -> force(connection));
      }
    } else if (forcing) {
      sync.commit(connection::commit, () -> force(connection));
    } else {
      sync.commit(connection::commit);
    }
  }

  static void force(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("checkpoint sync");
    }
  }

  @Override
  public Result apply(Connection connection, Operation operation, boolean joined)
      throws SQLException {
    if (!joined && Overwrite.fits(operation)) {
      Optional<Entry> written = Overwrite.apply(connection, operation);
      if (written.isPresent()) {
        finish(connection, true);
        remember(List.of(written.get()));
        return new Result.Applied(written.get());
      }
      connection.commit(); // a new transaction, with a new time; see applyAll
    }
    return switch (applyAll(connection, List.of(operation), joined)) {
      case Answer.AllApplied(List<Entry> entries) -> new Result.Applied(entries.get(0));
      case Answer.NoneApplied(int index, Optional<Entry> entry) -> new Result.Refused(entry);
      case Answer.Unknown(String reason) -> new Result.Unknown(reason);
    };
  }

  @Override
  public Answer applyAll(Connection connection, List<Operation> operations, boolean joined)
      throws SQLException {
    for (int number = 1; number <= ATTEMPTS; number++) {
      Optional<Attempt> attempt = attempt(connection, operations, joined);
      if (attempt.isPresent()) {
        if (!joined) {
          finish(connection, attempt.get().wrote());
        }
        if (attempt.get().answer() instanceof Answer.AllApplied(List<Entry> entries)) {
          if (!attempt.get().wrote()) {
            makeDurable(connection, entries, joined);
          } else if (!joined) {
            remember(entries);
          }
        }
        return attempt.get().answer();
      }
      if (!joined) {
        // H2 has locked the row without a write. Release it, so that others do not wait while this
        // thread forces. It commits, because if the other transaction ended at the moment of the
        // lock, H2 may remember the row as it was before, and a rollback would undo the other's
        // commit.
        connection.commit();
      } else if (connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED) {
        throw new SQLException(
            "the entry has changed since the transaction's snapshot", SERIALIZATION_FAILURE);
      }
    }
    throw new SQLException(
        "conflicting concurrent writes on " + ATTEMPTS + " consecutive attempts");
  }

  /**
   * The outcome of an attempt that lost no race.
   *
   * @param answer never unknown
   * @param wrote whether there is something to commit
   */
  private record Attempt(Answer answer, boolean wrote) {}

  private record Write(int index, @Nullable Stored last, Stored next, long nowMicros) {}

  /** Tries once; returns empty, without a change, if another transaction was faster. */
  private static Optional<Attempt> attempt(
      Connection connection, List<Operation> operations, boolean joined) throws SQLException {
    List<Entry> entries = new ArrayList<>();
    List<Write> writes = new ArrayList<>();
    for (int index = 0; index < operations.size(); index++) {
      Operation operation = operations.get(index);
      H2Rows.Snapshot seen = H2Rows.in(joined).read(connection, operation.key());
      long now = seen.nowMicros();
      switch (Stored.decide(seen.row(), operation, now, seen.leastRevision())) {
        case Stored.Decision.Write(Stored next) -> {
          writes.add(new Write(index, seen.row(), next, now));
          entries.add(next.entry(now));
        }
        case Stored.Decision.Answer(Result.Applied(Entry entry)) -> entries.add(entry);
        case Stored.Decision.Answer(Result.Refused(Optional<Entry> entry)) -> {
          return Optional.of(new Attempt(new Answer.NoneApplied(index, entry), false));
        }
        case Stored.Decision.Answer(Result.Unknown(String reason)) ->
            throw new IllegalStateException("an unknown answer for a decided operation: " + reason);
      }
    }
    return carryOut(connection, writes, entries, joined)
        ? Optional.of(new Attempt(new Answer.AllApplied(entries), !writes.isEmpty()))
        : Optional.empty();
  }

  /** In the order of keys, to avoid deadlocks. */
  private static boolean carryOut(
      Connection connection, List<Write> writes, List<Entry> entries, boolean joined)
      throws SQLException {
    List<Write> ordered = new ArrayList<>(writes);
    ordered.sort(Comparator.comparing(write -> write.next().key()));
    Savepoint before = ordered.size() > 1 ? connection.setSavepoint() : null;
    for (Write write : ordered) {
      Optional<Stored> written = H2Rows.in(joined).write(connection, write.last(), write.next());
      if (written.isEmpty()) {
        if (before != null && !write.equals(ordered.getFirst())) {
          connection.rollback(before);
        }
        return false;
      }
      entries.set(write.index(), written.get().entry(write.nowMicros()));
    }
    return true;
  }

  @Override
  public int cleanUp(Connection connection, int limit, boolean joined) throws SQLException {
    int forgotten = H2Rows.in(joined).forget(connection, limit);
    if (!joined) {
      finish(connection, forgotten > 0);
    }
    return forgotten;
  }
}
