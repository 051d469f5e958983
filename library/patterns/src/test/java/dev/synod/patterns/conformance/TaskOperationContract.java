package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cleanup, statistics, lists, operators' decisions and notifications. */
public interface TaskOperationContract extends TaskStoreUnderTest {

  /** Adds two tasks in each state, whose IDs are the state and a digit. */
  private void addEveryState() {
    for (int number = 1; number <= 2; number++) {
      add(task("COMPLETED" + number), task("DEAD" + number), task("RUNNING" + number));
      List<ClaimedTask> claimed = claimAll();
      finish(claimed.get(0).lease());
      settle(new Settlement.Dead(claimed.get(1).lease(), number == 1, "broken"));
      add(task("CANCELED" + number), task("WAITING" + number, null, LONG));
      cancel("CANCELED" + number);
    }
    assertThat(claimAll()).isEmpty();
  }

  @Test
  default void aCleanupDeletesOnlyFinishedTasksOfItsQueueAfterTheRetention() {
    addEveryState();

    assertThat(store().cleanUp(QUEUE, LONG, 99)).isZero();
    assertThat(store().cleanUp("other", Duration.ZERO, 99)).isZero();
    assertThat(store().cleanUp(QUEUE, Duration.ZERO, 3)).isEqualTo(3);
    assertThat(store().cleanUp(QUEUE, Duration.ZERO, 99)).isOne();

    assertThat(Stream.of(TaskState.values()).flatMap(s -> store().list(QUEUE, s, 0, 9).stream()))
        .extracting(StoredTask::id)
        .containsExactly("WAITING1", "WAITING2", "RUNNING1", "RUNNING2", "DEAD1", "DEAD2");
    add(task("COMPLETED1"));
  }

  @Test
  default void aFinishedTaskKeepsItsPayloadUntilItsQueueDisappears() {
    assertThat(store().queues()).isEmpty();
    add(task("a", "key"));
    complete(claimOnly("a"));
    assertThat(claimAll()).isEmpty();
    assertThat(stored("a").payload()).isEqualTo(task("a").payload());
    assertThat(stored("a").dueIn()).isZero();
    assertThat(store().queues()).containsExactly(QUEUE);

    assertThat(store().cleanUp(QUEUE, Duration.ZERO, 9)).isOne();

    assertThat(store().queues()).isEmpty();
  }

  @Test
  default void tasksAreListedByStateInPages() {
    addEveryState();

    for (TaskState state : TaskState.values()) {
      List<StoredTask> first = store().list(QUEUE, state, 0, 1);
      assertThat(first).extracting(StoredTask::id).containsExactly(state + "1");
      assertThat(first).extracting(StoredTask::state).containsExactly(state);
      assertThat(store().list(QUEUE, state, first.getFirst().sequence(), 9))
          .extracting(StoredTask::id)
          .containsExactly(state + "2");
      assertThat(store().list("other", state, 0, 9)).isEmpty();
    }
    assertThat(stored("DEAD1").blocksKey()).as("a task without a key blocks none").isFalse();
  }

  @Test
  default void theBacklogCountsDueBlockedAndRetryingTasks() {
    assertThat(store().statistics(QUEUE)).isEqualTo(new QueueStatistics(0, Duration.ZERO, 0, 0));
    addEveryState();
    assertThat(store().statistics(QUEUE)).isEqualTo(new QueueStatistics(0, Duration.ZERO, 2, 2));
    add(task("retrying", "key"), task("blocked", "key"), task("delayed", "key", LONG));
    settle(new Settlement.Retry(claimOnly("retrying"), LONG, "failed"));
    add(task("due"));
    Duration waited = stored("retrying").age();

    QueueStatistics statistics = store().statistics(QUEUE);

    assertThat(statistics).extracting("backlog", "running", "dead").containsExactly(3L, 2L, 2L);
    assertThat(statistics.oldest()).isBetween(waited, stored("retrying").age());
    assertThat(store().list(QUEUE, TaskState.WAITING, 0, 9))
        .extracting(StoredTask::id)
        .containsExactly("WAITING1", "WAITING2", "retrying", "blocked", "delayed", "due");
  }

  @Test
  default void aDecisionAboutAnOutdatedViewHasNoEffect() {
    add(task("a"));
    StoredTask unclaimed = stored("a");
    TaskLease lease = claimOnly("a");
    assertUnresolvable(unclaimed);
    assertUnresolvable(stored("a"));
    settle(new Settlement.Retry(lease, LONG, "failed"));
    assertUnresolvable(unclaimed);

    assertThat(store().resolve(stored("a"), TaskStore.Resolution.RETRY, "now")).isTrue();
    settle(new Settlement.Dead(claimOnly("a"), false, "broken"));
    StoredTask dead = stored("a");
    assertThat(store().resolve(dead, TaskStore.Resolution.RETRY, "again")).isTrue();
    assertUnresolvable(dead);

    finish(claimOnly("a"));
    assertUnresolvable(stored("a"));
    store().cleanUp(QUEUE, Duration.ZERO, 9);
    add(task("a"));
    assertUnresolvable(unclaimed);
  }

  private TaskLease claimAndExpire(String id) {
    TaskLease lease = poll(1, SHORT).claimed().getFirst().lease();
    await("the lease expires", () -> stored(id).dueIn().isZero());
    return lease;
  }

  @Test
  default void cancelingATaskWithAnExpiredLeaseReleasesItsKeyAndFencesItsWorker() {
    add(task("a", "key"), task("b", "key"));
    TaskLease lease = claimOnly("a");
    renew(lease, SHORT);
    await("the lease expires", () -> stored("a").dueIn().isZero());

    assertThat(store().resolve(stored("a"), TaskStore.Resolution.RETRY, "ann")).isFalse();
    assertThat(store().resolve(stored("a"), TaskStore.Resolution.CANCEL, "ann")).isTrue();

    assertThat(renew(lease, LONG)).containsExactly(lease);
    assertThat(complete(lease)).isFalse();
    assertThat(settle(new Settlement.Retry(lease, SHORT, "late"))).containsExactly(lease);
    assertThat(stored("a")).extracting("state", "note").containsExactly(TaskState.CANCELED, "ann");
    claimOnly("b");
    assertThat(store().cleanUp(QUEUE, Duration.ZERO, 9)).isOne();
  }

  @Test
  default void anExpiredLeaseThatIsTakenOverOrRenewedPreventsTheCancellation() {
    add(task("a"));
    claimAndExpire("a");
    StoredTask first = stored("a");
    TaskLease lease = claimAndExpire("a");
    assertUnresolvable(first);

    StoredTask second = stored("a");
    assertThat(renew(lease, LONG)).isEmpty();
    assertUnresolvable(second);
  }

  private void assertUnresolvable(StoredTask seen) {
    for (TaskStore.Resolution resolution : TaskStore.Resolution.values()) {
      assertThat(store().resolve(seen, resolution, "outdated")).isFalse();
    }
    assertThat(stored(seen.id()).note()).isNotEqualTo("outdated");
  }

  @Test
  default void aListenerIsCalledAfterATaskHasBecomeClaimable() {
    AtomicInteger calls = new AtomicInteger();
    Scope watch = store().watch(QUEUE, calls::incrementAndGet);
    try (watch) {
      add(task("a", "key"), task("b", "key"));
      if (notifies()) {
        await("a notification of the addition", () -> calls.get() > 0);
      }
      settle(new Settlement.Dead(claimOnly("a"), true, "broken"));
      calls.set(0);
      cancel("a");
      if (notifies()) {
        await("a notification of the cancellation", () -> calls.get() > 0);
      }
    }
    watch.close();
    claimOnly("b");
  }

  @Test
  default void onlyTheHolderOfAClaimCanAnnotateItsTask() {
    add(task("a"));
    TaskLease first = claimOnly("a");
    assertThat(store().annotate("other", first, "elsewhere")).isFalse();
    assertThat(store().annotate(QUEUE, first, "it's €")).isTrue();
    assertThat(store().annotate(QUEUE, first, "it's €")).isTrue();
    assertThat(settle(new Settlement.Postponed(first, Duration.ZERO))).isEmpty();

    assertThat(store().annotate(QUEUE, first, "settled")).isFalse();
    awaitOnly("a");
    assertThat(store().annotate(QUEUE, first, "taken over")).isFalse();
    assertThat(stored("a").note()).isEqualTo("it's €");
  }
}
