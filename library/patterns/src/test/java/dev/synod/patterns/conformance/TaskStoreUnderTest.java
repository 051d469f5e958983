package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.Bytes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;

/** A task store, and the steps that the tests of its contract share. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public interface TaskStoreUnderTest {
  String QUEUE = "orders";

  /** A time that does not pass during a test. */
  Duration LONG = Duration.ofHours(1);

  /** A time that a test can wait for. */
  Duration SHORT = Duration.ofMillis(20);

  /** Returns the store of this test, which is empty at first and uses a real clock. */
  TaskStore store();

  /**
   * Opens a connection to the store's database, at READ COMMITTED with auto-commit disabled. There
   * is a table named {@code effect}, unless {@link #takeSnapshot} is overridden.
   */
  Connection connection() throws SQLException;

  /** Returns the JDBC isolation levels above READ COMMITTED that connections support. */
  default List<Integer> higherIsolationLevels() {
    return List.of(Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE);
  }

  /** Returns whether the store calls the listeners of {@link TaskStore#watch}. */
  default boolean notifies() {
    return false;
  }

  /** Fixes the snapshot of a transaction, without reading a task that the test uses. */
  default void takeSnapshot(Connection transaction) throws SQLException {
    try (Statement statement = transaction.createStatement()) {
      statement.executeQuery("select count(*) from effect").close();
    }
  }

  default NewTask task(String id) {
    return task(id, null);
  }

  default NewTask task(String id, @Nullable String key) {
    return task(id, key, Duration.ZERO);
  }

  default NewTask task(String id, @Nullable String key, Duration delay) {
    return new NewTask(QUEUE, id, key, Bytes.utf8("payload of " + id), delay);
  }

  /** Runs work in a transaction that commits. */
  default <R> R committed(Function<Connection, R> work) {
    try (Connection connection = connection()) {
      R result = work.apply(connection);
      connection.commit();
      return result;
    } catch (SQLException failure) {
      throw new AssertionError(failure);
    }
  }

  /** Commits tasks whose IDs must be new. */
  default void add(NewTask... tasks) {
    List<Boolean> added = committed(connection -> store().add(connection, List.of(tasks)));
    assertThat(added).hasSize(tasks.length).containsOnly(true);
  }

  default boolean cancel(String id) {
    return committed(connection -> store().cancel(connection, QUEUE, id));
  }

  default boolean complete(TaskLease lease) {
    return committed(connection -> store().complete(connection, QUEUE, lease));
  }

  /** Reads a task that must exist. */
  default StoredTask stored(String id) {
    return store().find(QUEUE, id).orElseThrow(() -> new AssertionError("no task " + id));
  }

  /** Polls once, from the start of the queue. */
  default Poll.Response poll(int limit, Duration lease) {
    return store().poll(new Poll(QUEUE, List.of(), List.of(), lease, limit, 0));
  }

  /** Claims everything that can be claimed now. */
  default List<ClaimedTask> claimAll() {
    List<ClaimedTask> claimed = new ArrayList<>();
    for (int polls = 0; polls < 1_000; polls++) {
      Poll.Response response = poll(Poll.MAX_TASKS, LONG);
      claimed.addAll(response.claimed());
      if (response.nextDue().filter(Duration::isZero).isEmpty()) {
        return claimed;
      }
    }
    throw new AssertionError("the store never stops asking for another poll at once");
  }

  /** Claims a task that must be the only claimable one. */
  default TaskLease claimOnly(String id) {
    List<ClaimedTask> claimed = claimAll();
    assertThat(ids(claimed)).containsExactly(id);
    return claimed.getFirst().lease();
  }

  /** Waits until something can be claimed, which must be only the given task. */
  default ClaimedTask awaitOnly(String id) {
    List<ClaimedTask> claimed = new ArrayList<>();
    await("task " + id + " is claimed", () -> claimed.addAll(claimAll()));
    assertThat(ids(claimed)).containsExactly(id);
    return claimed.getFirst();
  }

  /** Sends settlements without a claim, and returns those that were lost. */
  default List<TaskLease> settle(Settlement... settlements) {
    Poll.Response response =
        store().poll(new Poll(QUEUE, List.of(settlements), List.of(), LONG, 0, 0));
    assertThat(response.claimed()).isEmpty();
    return response.lost();
  }

  /** Sends a renewal without a claim, and returns it if it was lost. */
  default List<TaskLease> renew(TaskLease lease, Duration duration) {
    return store().poll(new Poll(QUEUE, List.of(), List.of(lease), duration, 0, 0)).lost();
  }

  /** Completes a task whose token must be valid. */
  default void finish(TaskLease lease) {
    assertThat(settle(new Settlement.Completed(lease))).isEmpty();
  }

  default List<String> ids(List<ClaimedTask> claimed) {
    return claimed.stream().map(task -> task.lease().id()).toList();
  }

  /** Checks a condition until it holds. */
  default void await(String what, BooleanSupplier condition) {
    for (int check = 0; check < 12_000; check++) {
      if (condition.getAsBoolean()) {
        return;
      }
      LockSupport.parkNanos(5_000_000);
    }
    throw new AssertionError("never happened: " + what);
  }
}
