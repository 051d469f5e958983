package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.testing.DiskStall;
import dev.synod.testing.RequiresTool;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/**
 * A store returns only durable entries. While the server cannot write its log, no retry, rejection,
 * read or scan reports a new write, although the engine may already show it.
 *
 * <p>Two stores cannot run this contract. The in-memory store has no disk, and the disk of a
 * DynamoDB emulator says nothing about the service.
 */
public interface StalledDiskContract extends StoreUnderTest {

  /** The pool size that gives each blocked call a connection. */
  int STALLED_CALLS = 24;

  /** Blocks the server's writes to its log. */
  DiskStall stallLog();

  /** Kills the engine if it still runs, and starts it again on the same data and port. */
  void killAndRestart();

  /** Returns a second instance of the store, if instances remember which writes are durable. */
  default CoordinationStore otherClient() {
    return store();
  }

  /** Returns the store's database. Only stores that join transactions need to provide it. */
  default DataSource database() {
    throw new UnsupportedOperationException("A store that joins transactions overrides database()");
  }

  @Test
  @RequiresTool("strace")
  default void noResultReportsAWriteThatIsNotOnDisk() throws Exception {
    stallAndCrash(new StalledCalls());
  }

  default void stallAndCrash(StalledCalls calls) throws InterruptedException {
    CoordinationStore other = otherClient();
    Entry running = applied(claim("request", 1));
    Entry held = applied(claim("released", 2));
    assertThat(other.read("request")).isPresent();
    List<Operation> writes =
        List.of(
            claim("lock", 3),
            put("request", 4, Guard.owner(running), "response"),
            Operation.release(held, nonce(5)),
            claim("due", 6, shortLease()));
    Predicate<Entry> isNew = entry -> !List.of(nonce(1), nonce(2)).contains(entry.nonce());

    try (DiskStall stall = stallLog()) {
      for (Operation write : writes) {
        calls.start("write of " + write.key(), () -> reports(store().apply(write), isNew));
      }
      stall.awaitBlockedWrite();
      for (Operation write : writes) {
        calls.start("retry of " + write.key(), () -> reports(other.apply(write), isNew));
      }
      calls.start("own retry", () -> reports(store().apply(writes.getFirst()), isNew));
      startObservers(calls, other, isNew);
      startTransactions(calls, other, writes.getFirst(), isNew);
      calls.crashAndVerify(stall, this::killAndRestart);
    }

    assertThat(List.of(untilKnown(claim("lock", 7)), untilKnown(writes.getFirst())))
        .filteredOn(Result.Applied.class::isInstance)
        .as("holders of the lock")
        .hasSize(1);
    assertThat(untilKnown(writes.get(1))).isInstanceOf(Result.Applied.class);
    assertThat(entryAtLast("request").value().toUtf8()).isEqualTo("response");
  }

  private static void startObservers(
      StalledCalls calls, CoordinationStore store, Predicate<Entry> isNew) {
    calls.start("rejection", () -> reports(store.apply(duplicate()), isNew));
    calls.start("read", () -> store.read("request").filter(isNew).isPresent());
    store
        .keyScan()
        .ifPresent(
            scan -> calls.start("key scan", () -> scan.byKey("", "", 9).stream().anyMatch(isNew)));
    store
        .orderedScan()
        .ifPresent(scan -> calls.start("expiry scan", () -> !scan.due("", 9).isEmpty()));
  }

  private void startTransactions(
      StalledCalls calls, CoordinationStore store, Operation write, Predicate<Entry> isNew) {
    store
        .severalKeys()
        .ifPresent(keys -> {
          calls.start("multi-key retry", () -> reports(keys.applyAll(List.of(write)), isNew));
          calls.start(
              "multi-key rejection", () -> reports(keys.applyAll(List.of(duplicate())), isNew));
        });
    if (store.jdbcTransactions().isPresent()) {
      calls.start(
          "joined retry", () -> committed(store, joined -> reports(joined.apply(write), isNew)));
      calls.start(
          "joined rejection",
          () -> committed(store, joined -> reports(joined.apply(duplicate()), isNew)));
      calls.start(
          "joined read",
          () -> committed(store, joined -> joined.read("request").filter(isNew).isPresent()));
    }
  }

  /** The claim of a duplicate request, whose rejection carries the response to replay. */
  private static Operation duplicate() {
    return put("request", 8, Guard.absent(), "duplicate");
  }

  private boolean committed(CoordinationStore store, Predicate<CoordinationStore> call)
      throws SQLException {
    try (Connection connection = database().getConnection()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      boolean result = call.test(store.jdbcTransactions().orElseThrow().joining(connection));
      connection.commit();
      return result;
    }
  }

  private static boolean reports(Result result, Predicate<Entry> isNew) {
    return switch (result) {
      case Result.Applied applied -> true;
      case Result.Refused(Optional<Entry> entry) -> entry.filter(isNew).isPresent();
      case Result.Unknown unknown -> false;
    };
  }

  private static boolean reports(Answer answer, Predicate<Entry> isNew) {
    return switch (answer) {
      case Answer.AllApplied applied -> true;
      case Answer.NoneApplied(int index, Optional<Entry> entry) -> entry.filter(isNew).isPresent();
      case Answer.Unknown unknown -> false;
    };
  }
}
