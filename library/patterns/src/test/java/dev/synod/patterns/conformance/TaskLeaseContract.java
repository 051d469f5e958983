package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Claims, leases, tokens and settlements (rules 5 and 6). */
public interface TaskLeaseContract extends TaskStoreUnderTest {

  @Test
  default void aClaimLeasesTheOldestTasksUpToTheLimit() {
    add(task("c"));
    add(task("b"), task("a"));

    Poll.Response response = poll(2, LONG);

    assertThat(ids(response.claimed())).containsExactly("c", "b");
    ClaimedTask claimed = response.claimed().getFirst();
    assertThat(claimed.attempt()).isOne();
    assertThat(claimed.key()).isNull();
    assertThat(claimed.payload()).isEqualTo(task("c").payload());
    assertThat(claimed.age()).isBetween(Duration.ZERO, Duration.ofMinutes(5));
    StoredTask task = stored("c");
    assertThat(task.state()).isEqualTo(TaskState.RUNNING);
    assertThat(task.attempts()).isOne();
    assertThat(task.token()).isPositive();
    assertThat(claimed.lease()).isEqualTo(new TaskLease("c", task.sequence(), task.token()));
    assertThat(task.dueIn()).isBetween(LONG.minusMinutes(5), LONG);
    claimOnly("a");
  }

  @Test
  default void aSearchCanContinueFromItsPosition() {
    add(IntStream.range(0, 9).mapToObj(n -> task("t" + n)).toArray(NewTask[]::new));

    List<ClaimedTask> claimed = new ArrayList<>();
    long position = 0;
    for (int polls = 0; polls < 5; polls++) {
      Poll.Response response =
          store().poll(new Poll(QUEUE, List.of(), List.of(), LONG, 2, position));
      claimed.addAll(response.claimed());
      position = response.position();
    }

    assertThat(ids(claimed)).hasSize(9).isSorted();
  }

  @Test
  default void aDelayedTaskIsClaimedWhenItIsDue() {
    assertThat(poll(9, LONG).nextDue()).isEmpty();
    add(task("late", null, LONG));
    Poll.Response response = poll(9, LONG);
    assertThat(response.claimed()).isEmpty();
    assertThat(response.nextDue().orElseThrow()).isBetween(LONG.minusMinutes(5), LONG);

    add(task("soon", null, SHORT));

    assertThat(awaitOnly("soon").age()).isGreaterThanOrEqualTo(SHORT);
  }

  @Test
  default void anExpiredLeaseIsClaimedAgainWithAGreaterToken() {
    add(task("a", "key"), task("b", "key"));
    TaskLease first = poll(1, SHORT).claimed().getFirst().lease();

    ClaimedTask second = awaitOnly("a");

    assertThat(second.attempt()).isEqualTo(2);
    assertThat(second.lease().token()).isGreaterThan(first.token());
  }

  @Test
  default void aTokenRemainsValidUntilTheTaskIsClaimedAgain() {
    add(task("a"), task("b"), task("c"));
    List<ClaimedTask> claimed = poll(3, SHORT).claimed();
    await("the leases expire", () -> stored("c").dueIn().isZero());

    finish(claimed.get(0).lease());
    assertThat(complete(claimed.get(1).lease())).isTrue();
    assertThat(renew(claimed.get(2).lease(), LONG)).isEmpty();

    assertThat(claimAll()).isEmpty();
    assertThat(stored("c").dueIn()).isGreaterThan(LONG.minusMinutes(5));
    assertThat(stored("c").token()).isEqualTo(claimed.get(2).lease().token());
  }

  @Test
  default void aStaleTokenHasNoEffect() {
    add(task("a"));
    TaskLease stale = poll(1, SHORT).claimed().getFirst().lease();
    TaskLease current = awaitOnly("a").lease();

    for (Settlement settlement : everySettlement(stale)) {
      assertThat(settle(settlement)).containsExactly(stale);
    }
    assertThat(renew(stale, SHORT)).containsExactly(stale);
    assertThat(complete(stale)).isFalse();

    assertThat(stored("a"))
        .extracting("state", "attempts", "token", "note")
        .containsExactly(TaskState.RUNNING, 2, current.token(), "");
    assertThat(stored("a").dueIn()).isGreaterThan(LONG.minusMinutes(5));
  }

  @Test
  default void aStaleAndAValidTokenOfOneTaskCanShareAPoll() {
    add(task("a"));
    TaskLease stale = poll(1, SHORT).claimed().getFirst().lease();
    TaskLease current = awaitOnly("a").lease();

    assertThat(settle(new Settlement.Dead(stale, true, "late"), new Settlement.Completed(current)))
        .containsExactly(stale);
    assertThat(stored("a").state()).isEqualTo(TaskState.COMPLETED);
  }

  @Test
  default void aSettledTokenIsNoLongerValid() {
    for (int kind = 0; kind < 4; kind++) {
      String id = "task " + kind;
      add(task(id));
      TaskLease lease = claimOnly(id);
      assertThat(settle(everySettlement(lease).get(kind))).isEmpty();
      StoredTask settled = stored(id);

      for (Settlement again : everySettlement(lease)) {
        assertThat(settle(again)).containsExactly(lease);
      }
      assertThat(renew(lease, LONG)).containsExactly(lease);
      assertThat(complete(lease)).isFalse();
      assertThat(stored(id))
          .extracting("state", "attempts", "note")
          .containsExactly(settled.state(), settled.attempts(), settled.note());
    }
  }

  private static List<Settlement> everySettlement(TaskLease lease) {
    return List.of(
        new Settlement.Completed(lease),
        new Settlement.Retry(lease, LONG, "failed"),
        new Settlement.Postponed(lease, LONG),
        new Settlement.Dead(lease, true, "broken"));
  }

  @Test
  default void aRetryCountsTheAttemptAndKeepsTheReason() {
    add(task("soon"), task("late"));
    List<ClaimedTask> claimed = claimAll();
    String reason = "\u20ac'\\\"".repeat(250);

    settle(
        new Settlement.Retry(claimed.get(0).lease(), SHORT, "first"),
        new Settlement.Retry(claimed.get(1).lease(), LONG, reason));

    assertThat(awaitOnly("soon").attempt()).isEqualTo(2);
    assertThat(stored("late"))
        .extracting("state", "attempts", "note")
        .containsExactly(TaskState.WAITING, 1, reason);
    assertThat(stored("late").dueIn()).isBetween(LONG.minusMinutes(5), LONG);
  }

  @Test
  default void aPostponementDoesNotCountTheAttempt() {
    add(task("a"));
    settle(new Settlement.Retry(claimOnly("a"), Duration.ZERO, "failed"));
    TaskLease second = claimOnly("a");

    settle(new Settlement.Postponed(second, Duration.ZERO));

    assertThat(stored("a")).extracting("attempts", "note").containsExactly(1, "failed");
    ClaimedTask third = awaitOnly("a");
    assertThat(third.attempt()).isEqualTo(2);
    assertThat(third.lease().token()).isGreaterThan(second.token());
  }

  @Test
  default void aRepeatedPollSettlesOnlyOnce() {
    add(task("a", "key"), task("b", "key"), task("c", "key"), task("p"));
    List<ClaimedTask> claimed = claimAll();
    List<Settlement> settlements =
        List.of(
            new Settlement.Completed(claimed.get(0).lease()),
            new Settlement.Postponed(claimed.get(1).lease(), LONG));
    Poll poll = new Poll(QUEUE, settlements, List.of(), LONG, 9, 0);

    Poll.Response first = store().poll(poll);
    Poll.Response second = store().poll(poll);

    assertThat(first.lost()).isEmpty();
    assertThat(ids(first.claimed())).containsExactly("b");
    assertThat(second.lost()).extracting(TaskLease::id).containsExactlyInAnyOrder("a", "p");
    assertThat(second.claimed()).isEmpty();
    assertThat(stored("p").attempts()).isZero();
  }

  @Test
  default void aTokenOfADeletedTaskDoesNotSettleItsSuccessor() {
    add(task("a", "key"));
    TaskLease old = claimOnly("a");
    finish(old);
    assertThat(store().cleanUp(QUEUE, Duration.ZERO, 9)).isOne();
    assertThat(complete(old)).isFalse();
    assertThat(store().find(QUEUE, "a")).isEmpty();

    add(task("a", "key"));

    assertThat(claimOnly("a").token()).isGreaterThan(old.token());
    assertThat(settle(new Settlement.Completed(old))).containsExactly(old);
    assertThat(complete(old)).isFalse();
  }

  @Test
  default void concurrentPollsNeverClaimTheSameTask() throws Exception {
    add(IntStream.range(0, 200).mapToObj(n -> task("t" + n)).toArray(NewTask[]::new));
    Queue<ClaimedTask> claimed = new ConcurrentLinkedQueue<>();
    Callable<Boolean> worker =
        () -> {
          while (claimed.size() < 200) {
            claimed.addAll(poll(7, LONG).claimed());
          }
          return true;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(4, worker))) {
        done.get();
      }
    }
    assertThat(ids(List.copyOf(claimed))).hasSize(200).doesNotHaveDuplicates();
  }
}
