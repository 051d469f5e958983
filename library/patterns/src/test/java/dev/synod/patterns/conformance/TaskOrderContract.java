package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order within a key (rule 4), and the independence of keys (rule 7). */
public interface TaskOrderContract extends TaskStoreUnderTest {

  @Test
  default void tasksOfAKeyRunOneAtATimeWithGrowingTokens() {
    add(task("c", "key"), task("b", "key"), task("a", "key"));

    long token = 0;
    for (String id : List.of("c", "b", "a")) {
      TaskLease lease = claimOnly(id);
      assertThat(claimAll()).isEmpty();
      assertThat(lease.token()).isGreaterThan(token);
      token = lease.token();
      finish(lease);
    }
  }

  @Test
  default void differentKeysRunInParallel() {
    add(task("a1", "a"), task("a2", "a"), task("b1", "b"), task("free"), task("b2", "b"));

    assertThat(ids(claimAll())).containsExactly("a1", "b1", "free");
  }

  @Test
  default void aCompletionInATransactionReleasesTheKey() {
    add(task("a", "key"), task("b", "key"), task("c", "key"));

    assertThat(complete(claimOnly("a"))).isTrue();
    assertThat(complete(claimOnly("b"))).isTrue();

    claimOnly("c");
  }

  @Test
  default void aHeadKeepsItsPlaceDuringRetries() {
    add(task("a", "key"), task("b", "key"));

    settle(new Settlement.Retry(claimOnly("a"), SHORT, "failed"));
    settle(new Settlement.Postponed(awaitOnly("a").lease(), SHORT));
    settle(new Settlement.Retry(awaitOnly("a").lease(), LONG, "failed"));

    assertThat(claimAll()).isEmpty();
  }

  @Test
  default void aDelayedTaskHoldsBackOnlyTheLaterTasksOfItsKey() {
    add(task("a", "key"), task("late", "key", LONG), task("c", "key"));

    finish(claimOnly("a"));
    assertThat(claimAll()).isEmpty();
    assertThat(cancel("late")).isTrue();

    claimOnly("c");
  }

  @Test
  default void aTaskThatCommitsLateIsNotSkipped() throws SQLException {
    try (Connection slow = connection()) {
      store().add(slow, List.of(task("early"), task("early of key", "key")));
      add(task("late", "key"));
      finish(claimOnly("late"));
      slow.commit();
    }
    assertThat(ids(claimAll())).containsExactly("early", "early of key");
  }

  @Test
  default void aLateCommitWaitsForTheRunningHeadAndThenGoesFirst() throws SQLException {
    TaskLease head;
    try (Connection slow = connection()) {
      store().add(slow, List.of(task("first", "key")));
      add(task("second", "key"), task("third", "key"));
      head = claimOnly("second");
      slow.commit();
    }
    assertThat(claimAll()).isEmpty();
    settle(new Settlement.Retry(head, Duration.ZERO, "failed"));
    finish(claimOnly("second"));

    finish(claimOnly("first"));
    claimOnly("third");
  }

  @Test
  default void aLateCommitGoesBeforeATaskThatHasNotBeenClaimed() throws SQLException {
    add(task("head", "key"));
    try (Connection slow = connection()) {
      store().add(slow, List.of(task("first", "key")));
      add(task("second", "key"));
      finish(claimOnly("head"));
      slow.commit();
    }
    finish(claimOnly("first"));
    claimOnly("second");
  }

  @Test
  default void aBlockingDeadLetterHoldsItsKeyUntilItIsRetried() {
    add(task("a", "key"), task("b", "key"));
    TaskLease first = claimOnly("a");
    settle(new Settlement.Dead(first, true, "broken"));
    add(task("c", "key"), task("other", "other key"));
    claimOnly("other");
    StoredTask dead = stored("a");
    assertThat(dead)
        .extracting("state", "blocksKey", "note")
        .containsExactly(TaskState.DEAD, true, "broken");

    assertThat(store().resolve(dead, TaskStore.Resolution.RETRY, "fixed")).isTrue();

    assertThat(stored("a"))
        .extracting("state", "attempts", "sequence", "blocksKey", "note")
        .containsExactly(TaskState.WAITING, 0, dead.sequence(), false, "fixed");
    TaskLease second = claimOnly("a");
    assertThat(second.token()).isGreaterThan(first.token());
    finish(second);
    claimOnly("b");
  }

  @Test
  default void aDeadLetterThatDoesNotBlockRejoinsItsKeyBehindTheHead() {
    add(task("a", "key"), task("b", "key"), task("c", "key"));
    settle(new Settlement.Dead(claimOnly("a"), false, "broken"));
    assertThat(stored("a")).extracting("state", "blocksKey").containsExactly(TaskState.DEAD, false);
    TaskLease head = claimOnly("b");

    assertThat(store().resolve(stored("a"), TaskStore.Resolution.RETRY, "fixed")).isTrue();

    assertThat(claimAll()).isEmpty();
    finish(head);
    finish(claimOnly("a"));
    claimOnly("c");
  }

  @Test
  default void cancelingAHeadReleasesTheKey() {
    add(task("a", "key"), task("b", "key"), task("c", "key"), task("d", "key"));
    settle(new Settlement.Retry(claimOnly("a"), LONG, "failed"));
    assertThat(cancel("a")).isTrue();
    settle(new Settlement.Dead(claimOnly("b"), true, "broken"));
    assertThat(cancel("b")).isTrue();
    settle(new Settlement.Dead(claimOnly("c"), true, "broken"));
    assertThat(store().resolve(stored("c"), TaskStore.Resolution.CANCEL, "obsolete")).isTrue();

    claimOnly("d");
    assertThat(stored("c"))
        .extracting("state", "blocksKey", "note")
        .containsExactly(TaskState.CANCELED, false, "obsolete");
  }

  @Test
  default void cancelingABlockedTaskDoesNotReleaseTheKey() {
    add(task("a", "key"), task("b", "key"), task("c", "key"), task("d", "key"));
    TaskLease head = claimOnly("a");

    assertThat(cancel("b")).isTrue();
    assertThat(claimAll()).isEmpty();
    finish(head);
    assertThat(cancel("c")).isTrue();

    claimOnly("d");
  }

  @Test
  default void anOperatorCannotRetryATaskPastItsHead() {
    add(task("a", "key"), task("b", "key", LONG));
    TaskLease head = claimOnly("a");

    assertThat(store().resolve(stored("b"), TaskStore.Resolution.RETRY, "now")).isTrue();

    assertThat(claimAll()).isEmpty();
    finish(head);
    claimOnly("b");
  }

  @Test
  default void aCleanupDoesNotLoseTheReleaseOfAKey() {
    add(task("a", "key"), task("b", "key"));
    complete(claimOnly("a"));

    store().cleanUp(QUEUE, Duration.ZERO, 9);

    claimOnly("b");
  }

  @Test
  @Integration
  default void aBlockedKeyWithManyTasksDoesNotDelayOthers() {
    add(task("head", "blocked"));
    settle(new Settlement.Dead(claimOnly("head"), true, "broken"));
    add(IntStream.range(0, 1_500).mapToObj(n -> task("t" + n, "blocked")).toArray(NewTask[]::new));
    add(task("first", "other"));
    claimOnly("first");

    add(task("second"));

    // The blocked tasks have been passed once, and must not cost another search.
    assertThat(ids(poll(1, LONG).claimed())).containsExactly("second");
    assertThat(store().statistics(QUEUE).backlog()).isEqualTo(1_500);
    cancel("head");
    claimOnly("t0");
  }
}
