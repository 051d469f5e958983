package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.SignalResult;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.task.TestTasks;
import dev.synod.patterns.task.TestTasks.Attempt;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that advance time with {@link TestTasks} in a real database. */
public interface TaskTimeContract extends TaskStoreUnderTest {
  Duration DAY = Duration.ofDays(1);

  /** A payload, a signal, and the data of a saga. */
  record Memo(String text) {}

  Memo MEMO = new Memo("");

  @Test
  default void advancingRunsDelayedTasksAndRetriesInOrderAndNotEarly() {
    try (TestTasks tasks = TestTasks.over(store())) {
      List<Long> ages = new ArrayList<>();
      Tasks<Memo> memos = tasks.queues().of(QUEUE, Memo.class);
      memos.handleInTransaction(
          TaskOptions.DEFAULT.withBackoff(new Backoff(LONG, LONG)),
          (memo, task, connection) -> {
            ages.add(task.age().toDays());
            if (task.id().equals("head") && task.attempt() == 1) {
              throw new IllegalStateException("not yet");
            }
          });
      Instant later = tasks.clock().instant().plus(DAY.multipliedBy(2)).plusSeconds(60);
      committed(c -> memos.in(c).after(DAY.multipliedBy(3)).add("last", MEMO));
      committed(c -> memos.in(c).at(later).add("at", MEMO));
      committed(c -> memos.in(c).inOrderOf("key").after(DAY).add("head", MEMO));
      committed(c -> memos.in(c).inOrderOf("key").add("behind", MEMO));

      assertThat(tasks.advance(DAY.minus(LONG))).isEmpty();
      assertThat(tasks.allowingFailures().advance(DAY.multipliedBy(2)))
          .extracting(Attempt::id)
          .containsExactly("head", "head", "behind", "at");
      assertThat(tasks.advance(LONG)).extracting(Attempt::id).containsExactly("last");
      assertThat(ages).containsExactly(1L, 1L, 1L, 2L, 3L);
    }
    assertThat(store().queues()).isEmpty();
    add(task("last"));
  }

  @Test
  default void advancingAdmitsDelayedTasksToTheirLanes() {
    try (TestTasks tasks = TestTasks.over(store())) {
      Tasks<Memo> memos = tasks.queues().of(QUEUE, Memo.class, (memo, task) -> {});
      committed(c -> memos.in(c).withPriority(1).after(DAY).add("urgent", MEMO));
      committed(c -> memos.in(c).forTenant("shop").after(LONG).add("tenant", MEMO));

      assertThat(tasks.runDue()).isEmpty();
      assertThat(tasks.advance(LONG)).extracting(Attempt::id).containsExactly("tenant");
      tasks.queues().runtime().store().pause(QUEUE, "by the test");
      committed(c -> memos.in(c).add("ordinary", MEMO));
      assertThat(tasks.advance(DAY.minus(LONG))).isEmpty();
      tasks.queues().runtime().store().resume(QUEUE);
      assertThat(tasks.runDue()).extracting(Attempt::id).containsExactly("urgent", "ordinary");
    }
  }

  @Test
  default void advancingEndsTheSleepAndTheWaitOfASaga() throws Exception {
    try (TestTasks tasks = TestTasks.over(store())) {
      Instant start = tasks.clock().instant();
      List<String> steps = new ArrayList<>();
      Saga<Memo> saga =
          Saga.of("offer", Memo.class)
              .sleep("day", DAY)
              .step(
                  "remind",
                  (memo, key) -> {
                    steps.add("remind on day " + days(start, tasks));
                    return memo;
                  },
                  (memo, key) -> steps.add("undo on day " + days(start, tasks)))
              .await("accepted", Memo.class, DAY.multipliedBy(2), (memo, signal) -> signal);
      Leases leases = Leases.over(new MemoryStore(InstantSource.system()));
      Sagas<Memo> sagas =
          new Sagas<>(leases, SagaOptions.DEFAULT.onAnyStore(), tasks.queues(), saga, List.of());
      committed(connection -> sagas.start(connection, "1", MEMO));

      tasks.advance(DAY.multipliedBy(3));

      assertThat(steps).containsExactly("remind on day 1", "undo on day 3");
      assertThat(sagas.find("1")).containsInstanceOf(SagaOutcome.Compensated.class);
      SignalResult late = committed(connection -> sagas.signal(connection, "1", "accepted", MEMO));
      assertThat(late).isEqualTo(SignalResult.TOO_LATE);
    }
  }

  private static long days(Instant start, TestTasks tasks) {
    return Duration.between(start, tasks.clock().instant()).plusSeconds(1).toDays();
  }

  @Test
  default void aTestLeavesTheTasksOfOthersAlone() {
    add(task("real", null, DAY));
    try (TestTasks tasks = TestTasks.over(store())) {
      Tasks<Memo> memos = tasks.queues().of(QUEUE, Memo.class);
      committed(c -> memos.in(c).add("real", MEMO));
      committed(c -> memos.in(c).inOrderOf("key").after(LONG).add("own", MEMO));
      add(task("behind", "key"));
      assertThat(claimAll()).isEmpty();
      tasks.advance(Duration.ofMinutes(30));
      memos.handle((memo, task) -> {});

      assertThatIllegalStateException()
          .isThrownBy(() -> tasks.advance(DAY))
          .withMessageContaining("task 'real', which this test did not add");
    }
    StoredTask real = stored("real");
    assertThat(real.state()).isEqualTo(TaskState.WAITING);
    assertThat(real.dueIn()).isGreaterThan(DAY.minusMinutes(10));
    claimOnly("behind");
  }

  @Test
  default void aTestIsToldOfATaskThatItHasNotCommitted() throws Exception {
    try (TestTasks tasks = TestTasks.over(store());
        Connection connection = connection()) {
      Tasks<Memo> memos = tasks.queues().of(QUEUE, Memo.class, (memo, task) -> {});
      memos.in(connection).add("open", MEMO);

      assertThatIllegalStateException()
          .isThrownBy(tasks::runDue)
          .withMessageContaining("its transaction has not committed");

      connection.rollback();
      assertThat(tasks.runDue()).isEmpty();
      connection.rollback();
    }
  }
}
