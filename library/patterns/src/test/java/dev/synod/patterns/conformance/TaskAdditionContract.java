package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Adding tasks: transactions, duplicates, identity and limits (rules 1 to 3). */
public interface TaskAdditionContract extends TaskStoreUnderTest {

  @Test
  default void aTaskExistsOnlyIfItsTransactionCommits() throws SQLException {
    try (Connection connection = connection()) {
      assertThat(store().add(connection, List.of(task("a")))).containsExactly(true);
      assertThat(store().find(connection, QUEUE, "a")).isPresent();
      connection.rollback();
      assertThat(store().find(QUEUE, "a")).isEmpty();
      assertThat(claimAll()).isEmpty();

      assertThat(store().add(connection, List.of(task("a")))).containsExactly(true);
      connection.commit();
    }
    claimOnly("a");
  }

  @Test
  default void withAutoCommitATaskIsCommittedImmediately() throws SQLException {
    try (Connection connection = connection()) {
      connection.setAutoCommit(true);
      store().add(connection, List.of(task("a"), task("b")));
      assertThat(store().cancel(connection, QUEUE, "b")).isTrue();
      assertThat(store().complete(connection, QUEUE, claimOnly("a"))).isTrue();

      assertThat(stored("a").state()).isEqualTo(TaskState.COMPLETED);
      assertThat(connection.getAutoCommit()).isTrue();
    }
  }

  @Test
  default void aNewTaskIsStoredAsItWasGiven() {
    add(task("a", "key", LONG));

    StoredTask task = stored("a");
    assertThat(task)
        .extracting("queue", "id", "key", "state", "attempts", "token", "blocksKey", "note")
        .containsExactly(QUEUE, "a", "key", TaskState.WAITING, 0, 0L, false, "");
    assertThat(task.payload()).isEqualTo(Bytes.utf8("payload of a"));
    assertThat(task.sequence()).isPositive();
    assertThat(task.age()).isBetween(Duration.ZERO, Duration.ofMinutes(5));
    assertThat(task.dueIn()).isBetween(LONG.minusMinutes(5), LONG);
  }

  @Test
  default void aDuplicateChangesNothingAndDoesNotAbortTheTransaction() {
    add(task("a"));
    NewTask other = new NewTask(QUEUE, "a", "key", Bytes.utf8("other"), LONG);

    List<Boolean> added =
        committed(c -> store().add(c, List.of(task("b"), other, task("c"), task("b", "key"))));

    assertThat(added).containsExactly(true, false, true, false);
    assertThat(stored("a").payload()).isEqualTo(task("a").payload());
    assertThat(stored("b").key()).isNull();
    assertThat(ids(claimAll())).containsExactly("a", "b", "c");
  }

  @Test
  default void anIdIsADuplicateInEveryState() {
    add(task("completed"), task("dead"), task("running"));
    List<ClaimedTask> claimed = claimAll();
    finish(claimed.get(0).lease());
    settle(new Settlement.Dead(claimed.get(1).lease(), false, "broken"));
    add(task("canceled"));
    cancel("canceled");

    for (String id : List.of("completed", "dead", "running", "canceled")) {
      List<Boolean> added = committed(connection -> store().add(connection, List.of(task(id))));
      assertThat(added).as(id).containsExactly(false);
    }
    assertThat(claimAll()).isEmpty();
  }

  @Test
  default void aConcurrentDuplicateIsAddedOnlyIfTheFirstRollsBack() throws Exception {
    for (boolean commits : List.of(true, false)) {
      String id = "first commits: " + commits;
      try (ExecutorService thread = Executors.newSingleThreadExecutor();
          Connection first = connection()) {
        store().add(first, List.of(task(id)));
        CountDownLatch begun = new CountDownLatch(1);
        Future<List<Boolean>> second =
            thread.submit(() ->
                committed(connection -> {
                  store().add(connection, List.of(task("before " + id)));
                  begun.countDown();
                  return store().add(connection, List.of(task(id)));
                }));
        begun.await();
        assertThat(store().find(QUEUE, id)).isEmpty();
        if (commits) {
          first.commit();
        } else {
          first.rollback();
        }
        assertThat(second.get()).containsExactly(!commits);
      }
      assertThat(ids(claimAll())).containsExactlyInAnyOrder(id, "before " + id);
    }
  }

  @Test
  default void ofManyProducersExactlyOneAddsEachId() throws Exception {
    Callable<List<String>> producer =
        () ->
            IntStream.range(0, 15)
                .mapToObj(number -> "task " + number)
                .filter(id -> committed(c -> store().add(c, List.of(task(id)))).getFirst())
                .toList();
    List<String> added = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (Future<List<String>> ids : threads.invokeAll(Collections.nCopies(4, producer))) {
        added.addAll(ids.get());
      }
    }
    assertThat(added).hasSize(15).doesNotHaveDuplicates();
  }

  @Test
  default void producersOfTheSameKeyDoNotWaitForEachOther() throws SQLException {
    try (Connection open = connection()) {
      store().add(open, List.of(task("b", "key")));
      add(task("a", "key"), task("c", "key"));
      open.commit();
    }
    assertThat(stored("b").sequence()).isLessThan(stored("a").sequence());
    assertThat(stored("a").sequence()).isLessThan(stored("c").sequence());
  }

  @Test
  default void idsAndKeysAreComparedByteByByte() {
    List<String> names =
        List.of(
            "a",
            "A",
            "a ",
            " a",
            "\u00e4",
            "a\u0308",
            "ss",
            "\u00df",
            "\ud83d\ude00",
            "\ud83d\ude01",
            "%",
            "_",
            "'; --",
            "\\",
            "{\"a\",NULL}",
            "NULL",
            "?");
    add(names.stream().map(name -> task(name, name)).toArray(NewTask[]::new));

    List<ClaimedTask> claimed = claimAll();
    assertThat(ids(claimed)).isEqualTo(names);
    assertThat(claimed).extracting(ClaimedTask::key).isEqualTo(names);
    finish(claimed.getFirst().lease());
    assertThat(names.stream().filter(name -> stored(name).state() == TaskState.COMPLETED))
        .containsExactly("a");
    assertThat(
            settle(
                claimed.stream()
                    .skip(1)
                    .map(task -> new Settlement.Completed(task.lease()))
                    .toArray(Settlement[]::new)))
        .isEmpty();
  }

  @Test
  default void queuesAreSeparateAndTheirNamesAreCaseSensitive() {
    List<String> names = List.of("Orders", "order_", "orders", "orders/x", "p");
    for (String queue : names.reversed()) {
      add(new NewTask(queue, "a", "key", Bytes.utf8(queue), Duration.ZERO));
    }
    TaskLease lease = claimOnly("a");

    Poll other =
        new Poll("Orders", List.of(new Settlement.Completed(lease)), List.of(), LONG, 9, 0);
    Poll.Response response = store().poll(other);

    assertThat(response.lost()).containsExactly(lease);
    assertThat(response.claimed())
        .extracting(ClaimedTask::payload)
        .containsExactly(Bytes.utf8("Orders"));
    assertThat(stored("a").state()).isEqualTo(TaskState.RUNNING);
    assertThat(store().queues()).isEqualTo(names);
  }

  @Test
  default void theLargestAndSmallestValuesAreStored() {
    SplittableRandom random = new SplittableRandom(1);
    byte[] bytes = new byte[NewTask.MAX_PAYLOAD_BYTES];
    random.nextBytes(bytes);
    StringBuilder text = new StringBuilder();
    random.ints(NewTask.MAX_ID_BYTES, '!', '~').forEach(text::appendCodePoint);
    String id = text.toString();
    String queue = "q".repeat(100);
    add(
        new NewTask(queue, id, id, Bytes.of(bytes), Duration.ZERO),
        new NewTask(queue, "e", null, Bytes.EMPTY, Duration.ZERO),
        new NewTask(queue, "late", null, Bytes.of(bytes), NewTask.MAX_DELAY));

    List<ClaimedTask> claimed = new ArrayList<>();
    Poll poll = new Poll(queue, List.of(), List.of(), LONG, 9, 0);
    claimed.addAll(store().poll(poll).claimed());
    claimed.addAll(store().poll(poll).claimed());

    assertThat(ids(claimed)).containsExactly(id, "e");
    assertThat(claimed).extracting(ClaimedTask::key).containsExactly(id, null);
    assertThat(claimed)
        .extracting(ClaimedTask::payload)
        .containsExactly(Bytes.of(bytes), Bytes.EMPTY);
    assertThat(store().find(queue, "late").orElseThrow().dueIn())
        .isBetween(NewTask.MAX_DELAY.minus(LONG), NewTask.MAX_DELAY);
  }

  @Test
  @Integration
  default void aLargeBatchKeepsItsOrder() {
    List<String> ids = IntStream.range(0, 1_100).mapToObj(n -> "task " + (9_999 - n)).toList();
    add(ids.stream().map(this::task).toArray(NewTask[]::new));

    assertThat(store().list(QUEUE, TaskState.WAITING, 0, 2_000))
        .extracting(StoredTask::id)
        .isEqualTo(ids);
    assertThat(ids(claimAll())).isEqualTo(ids);
  }

  @Test
  default void aClosedStoreSaysSo() {
    store().close();
    store().close();

    assertThatThrownBy(() -> poll(1, LONG))
        .isInstanceOfSatisfying(
            StoreException.class, failure -> assertThat(failure.isClosed()).isTrue());
  }
}
