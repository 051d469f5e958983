package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.StoreException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The application's transactions: open ones delay no others (rule 7), at any isolation level. */
public interface TaskTransactionContract extends TaskStoreUnderTest {

  @Test
  default void anOpenAdditionDoesNotBlockAnything() throws SQLException {
    try (Connection open = connection()) {
      store().add(open, List.of(task("open"), task("open of key", "key")));
      add(task("a", "key"), task("b", "key"));

      finish(claimOnly("a"));
      claimOnly("b");
      assertThat(store().find(QUEUE, "open")).isEmpty();
      assertThat(store().statistics(QUEUE).backlog()).isZero();
      assertThat(store().list(QUEUE, TaskState.WAITING, 0, 9)).isEmpty();
      assertThat(store().cleanUp(QUEUE, Duration.ZERO, 9)).isOne();
      open.rollback();
    }
  }

  @Test
  default void anOpenDuplicateDoesNotBlockOtherTasks() throws SQLException {
    add(task("a"));
    TaskLease lease = claimOnly("a");
    try (Connection open = connection()) {
      assertThat(store().add(open, List.of(task("a")))).containsExactly(false);
      add(task("b"));

      Poll poll = new Poll(QUEUE, List.of(new Settlement.Completed(lease)), List.of(), LONG, 9, 0);
      assertThat(ids(store().poll(poll).claimed())).containsExactly("b");
      open.rollback();
    }
  }

  @Test
  default void anOpenCancellationHoldsBackOnlyItsKey() throws SQLException {
    add(task("a", "key"), task("b", "key"), task("free"), task("other", "other key"));
    try (Connection open = connection()) {
      assertThat(store().cancel(open, QUEUE, "a")).isTrue();
      assertThat(store().cancel(open, QUEUE, "free")).isTrue();
      assertThat(store().find(open, QUEUE, "a").orElseThrow().state())
          .isEqualTo(TaskState.CANCELED);

      claimOnly("other");
      open.rollback();
    }
    List<ClaimedTask> claimed = new ArrayList<>();
    await("both are claimed", () -> claimed.addAll(claimAll()) && claimed.size() >= 2);
    assertThat(ids(claimed)).containsExactlyInAnyOrder("a", "free");
  }

  @Test
  default void aHeadCanFinishWhileItsSuccessorIsBeingCanceled() throws SQLException {
    for (boolean commits : List.of(true, false)) {
      String key = "commits: " + commits;
      add(task(key + 1, key), task(key + 2, key), task(key + 3, key));
      TaskLease head = claimOnly(key + 1);
      try (Connection open = connection()) {
        assertThat(store().cancel(open, QUEUE, key + 2)).isTrue();

        finish(head);
        add(task("other " + key));
        claimOnly("other " + key);
        store().cleanUp(QUEUE, Duration.ZERO, 9);
        if (commits) {
          open.commit();
        } else {
          open.rollback();
        }
      }
      awaitOnly(key + (commits ? 3 : 2));
    }
  }

  @Test
  default void anOpenCompletionBlocksNeitherPollsNorItsOwnRenewal() throws SQLException {
    add(task("a", "key"), task("b", "key"));
    TaskLease lease = poll(1, SHORT).claimed().getFirst().lease();
    try (Connection open = connection()) {
      assertThat(store().complete(open, QUEUE, lease)).isTrue();
      await("the lease expires", () -> stored("a").dueIn().isZero());
      add(task("other"));

      claimOnly("other");
      assertThat(renew(lease, LONG)).isEmpty();
      // A worker sends this when its connection breaks before the server notices.
      Settlement retry = new Settlement.Retry(lease, LONG, "connection lost");
      Poll.Response response = store().poll(new Poll(QUEUE, List.of(retry), List.of(), LONG, 0, 0));
      assertThat(response.lost()).isEmpty();
      assertThat(response.skipped()).containsExactly(retry);
      open.commit();
    }
    awaitOnly("b");
    assertThat(stored("a").state()).isEqualTo(TaskState.COMPLETED);
  }

  @Test
  default void aCompletionThatRollsBackLeavesTheLeaseValid() throws SQLException {
    add(task("a", "key"), task("b", "key"));
    TaskLease lease = claimOnly("a");
    try (Connection open = connection()) {
      assertThat(store().complete(open, QUEUE, lease)).isTrue();
      open.rollback();
    }
    assertThat(claimAll()).isEmpty();
    finish(lease);
    claimOnly("b");
  }

  @Test
  default void onlyAWaitingTaskOrADeadLetterCanBeCanceled() {
    add(task("completed"), task("dead"), task("running"));
    List<ClaimedTask> claimed = claimAll();
    finish(claimed.get(0).lease());
    settle(new Settlement.Dead(claimed.get(1).lease(), false, "broken"));
    add(task("waiting"));

    assertThat(Stream.of("completed", "dead", "running", "waiting", "waiting", "unknown"))
        .filteredOn(this::cancel)
        .containsExactly("dead", "waiting");
    assertThat(claimAll()).isEmpty();
    finish(claimed.get(2).lease());
  }

  @Test
  default void aTransactionCommitsOnlyIfItsWorkReturns() throws Exception {
    IOException failure = new IOException("the handler failed");

    List<Boolean> added = store().transaction(c -> store().add(c, List.of(task("a"))));
    assertThatThrownBy(() ->
            store()
                .transaction(connection -> {
                  store().add(connection, List.of(task("b")));
                  throw failure;
                }))
        .isSameAs(failure);

    assertThat(added).containsExactly(true);
    claimOnly("a");
  }

  @Test
  default void everyMethodWorksAtHigherIsolationLevels() throws SQLException {
    for (int level : higherIsolationLevels()) {
      String key = "level " + level + " ";
      add(task(key + "a", key), task(key + "b", key));
      TaskLease lease = claimOnly(key + "a");
      try (Connection connection = at(level)) {
        assertThat(store().add(connection, List.of(task(key + "a"), task(key + "c", key))))
            .containsExactly(false, true);
        assertThat(store().add(connection, List.of(task(key + "c")))).containsExactly(false);
        assertThat(store().find(connection, QUEUE, "unknown")).isEmpty();
        assertThat(store().cancel(connection, QUEUE, key + "b")).isTrue();
        assertThat(store().complete(connection, QUEUE, lease)).isTrue();
        connection.commit();

        assertThat(store().complete(connection, QUEUE, lease)).isFalse();
        assertThat(store().complete(connection, QUEUE, new TaskLease("unknown", 1 << 30, 1)))
            .isFalse();
        connection.commit();
      }
      assertThat(store().find(QUEUE, "unknown")).isEmpty();
      claimOnly(key + "c");
    }
  }

  @Test
  default void aDuplicateThatIsNewerThanTheSnapshotIsReportedAndFound() throws SQLException {
    for (int level : higherIsolationLevels()) {
      String id = "level " + level;
      try (Connection connection = at(level)) {
        takeSnapshot(connection);
        add(task(id));

        assertThat(store().add(connection, List.of(task(id)))).containsExactly(false);
        assertThat(store().find(connection, QUEUE, id).orElseThrow().payload())
            .isEqualTo(task(id).payload());
        assertThat(store().add(connection, List.of(task("after " + id)))).containsExactly(true);
        connection.commit();
      }
      assertThat(ids(claimAll())).containsExactly(id, "after " + id);
    }
  }

  @Test
  default void anOldSnapshotCannotCompleteOrCancelATaskThatWasClaimedSince() throws SQLException {
    for (int level : higherIsolationLevels()) {
      String id = "level " + level;
      add(task(id));
      TaskLease stale = poll(1, SHORT).claimed().getFirst().lease();
      try (Connection completing = at(level);
          Connection canceling = at(level)) {
        takeSnapshot(completing);
        settle(new Settlement.Postponed(stale, Duration.ZERO));
        takeSnapshot(canceling);
        TaskLease current = claimOnly(id);

        assertThat(succeeds(completing, c -> store().complete(c, QUEUE, stale))).isFalse();
        assertThat(succeeds(canceling, c -> store().cancel(c, QUEUE, id))).isFalse();
        finish(current);
      }
    }
  }

  /** A serialization failure is as good as a rejection. */
  private static boolean succeeds(Connection connection, Predicate<Connection> change)
      throws SQLException {
    try {
      return change.test(connection);
    } catch (StoreException conflict) {
      assertThat(conflict.isTransient()).as("%s is transient", conflict).isTrue();
      return false;
    } finally {
      connection.rollback();
    }
  }

  @Test
  default void transactionsOfDifferentTasksDoNotConflictAtHigherIsolationLevels()
      throws SQLException {
    for (int level : higherIsolationLevels()) {
      add(task(level + "a", level + "a"), task(level + "b", level + "b"));
      List<ClaimedTask> claimed = claimAll();
      try (Connection first = at(level);
          Connection second = at(level)) {
        takeSnapshot(first);
        takeSnapshot(second);
        assertThat(store().complete(first, QUEUE, claimed.get(0).lease())).isTrue();
        assertThat(store().complete(second, QUEUE, claimed.get(1).lease())).isTrue();
        store().add(first, List.of(task(level + "c")));
        store().add(second, List.of(task(level + "d")));
        first.commit();
        second.commit();
      }
      assertThat(ids(claimAll())).containsExactly(level + "c", level + "d");
    }
  }

  private Connection at(int level) throws SQLException {
    Connection connection = connection();
    connection.setTransactionIsolation(level);
    return connection;
  }
}
