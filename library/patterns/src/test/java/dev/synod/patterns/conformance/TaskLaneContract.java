package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore.Resolution;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Priorities, and turns between tenants. */
public interface TaskLaneContract extends TaskStoreUnderTest {

  private void add(int priority, String tenant, NewTask... tasks) {
    Lane lane = new Lane(priority, tenant);
    List<Boolean> added = committed(connection -> store().add(connection, List.of(tasks), lane));
    assertThat(added).containsOnly(true);
  }

  private NewTask[] many(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(n -> task(prefix + n)).toArray(NewTask[]::new);
  }

  /** Claims tasks as one worker does, in polls with the given limit. */
  private List<String> claim(List<Lane> served, int polls, int limit) {
    List<String> ids = new ArrayList<>();
    for (int poll = 0; poll < polls; poll++) {
      Poll request = new Poll(QUEUE, List.of(), List.of(), LONG, limit, 0);
      Dispatch dispatch = new Dispatch(request, served, Optional.empty());
      Dispatch.Result result = store().dispatch(dispatch);
      assertThat(result.lanes()).hasSameSizeAs(result.response().claimed());
      served.clear();
      served.addAll(dispatch.servedAfter(result));
      ids.addAll(ids(result.response().claimed()));
    }
    return ids;
  }

  private List<String> claim(int polls, int limit) {
    return claim(new ArrayList<>(), polls, limit);
  }

  @Test
  default void higherPrioritiesAreClaimedFirstAndEqualOnesInOrder() {
    add(-100, "", task("lowest"));
    add(task("plain1"), task("plain2"));
    add(9, "", task("high1"), task("high2"));
    add(100, "", task("highest"));
    add(10, "", task("higher"));

    assertThat(claim(1, 3)).containsExactly("highest", "higher", "high1");
    assertThat(claim(5, 1)).containsExactly("high2", "plain1", "plain2", "lowest");
  }

  @Test
  default void aTaskKeepsTheLaneOfItsFirstAddition() {
    Lane lane = new Lane(-7, "\u20ac \ud83d\ude00'\\" + "x".repeat(190));
    add(lane.priority(), lane.tenant(), task("a"));
    add(task("b"));

    List<Boolean> again = committed(c -> store().add(c, List.of(task("a")), new Lane(1, "other")));

    assertThat(again).containsExactly(false);
    assertThat(store().laneOf(QUEUE, "a")).contains(lane);
    assertThat(store().laneOf(QUEUE, "b")).contains(Lane.DEFAULT);
    assertThat(store().laneOf(QUEUE, "c")).isEmpty();
    Poll request = new Poll(QUEUE, List.of(), List.of(), LONG, 9, 0);
    assertThat(store().dispatch(Dispatch.of(request)).lanes()).containsExactly(Lane.DEFAULT, lane);
  }

  @Test
  default void tenantsTakeTurnsWithTheTasksThatHaveNone() {
    add(0, "b", many("b", 4));
    add(0, "a ", many("a-space", 1));
    add(0, "a", many("a", 2));
    add(many("plain", 2));

    assertThat(claim(10, 1))
        .containsExactly("plain0", "a0", "a-space0", "b0", "plain1", "a1", "b1", "b2", "b3");
  }

  @Test
  default void aLargeClaimIsSharedAndFilled() {
    add(0, "a", many("a", 60));
    add(0, "b", many("b", 2));
    add(0, "c", many("c", 60));

    List<String> claimed = claim(1, 42);

    assertThat(claimed).hasSize(42).contains("b0", "b1");
    assertThat(claimed).filteredOn(id -> id.startsWith("a")).hasSizeBetween(18, 22);
  }

  @Test
  default void anUrgentTaskDoesNotResetTheTurnsOfALowerPriority() {
    List<Lane> served = new ArrayList<>();
    List<String> order = new ArrayList<>();
    List.of("a", "b", "c").forEach(tenant -> add(0, tenant, many(tenant, 3)));

    for (int round = 0; round < 3; round++) {
      add(5, "a", task("urgent" + round));
      order.addAll(claim(served, 2, 1));
    }

    assertThat(order).containsExactly("urgent0", "a0", "urgent1", "b0", "urgent2", "c0");
  }

  @Test
  default void aPriorityDoesNotChangeTheOrderOfAKey() {
    add(-1, "a", task("first", "key"));
    add(task("second", "key"));
    add(9, "b", task("third", "key"));

    finish(claimOnly("first"));
    assertThat(complete(claimOnly("second"))).isTrue();
    claimOnly("third");
  }

  @Test
  default void theNextTaskOfAKeyFollowsACanceledOneInAnyLane() {
    add(3, "a", task("delayed", "key", LONG));
    add(0, "b", task("next", "key"));
    assertThat(claimAll()).isEmpty();

    assertThat(cancel("delayed")).isTrue();

    claimOnly("next");
  }

  @Test
  default void aDelayedTaskWaitsWhateverItsPriorityAndThenGoesFirst() {
    add(9, "a", task("later", null, LONG), task("soon", null, SHORT));
    add(many("plain", 2));
    await("the task is due", () -> stored("soon").dueIn().isZero());

    assertThat(claim(4, 1)).containsExactly("soon", "plain0", "plain1");
    assertThat(poll(1, LONG).nextDue().orElse(LONG)).isGreaterThan(Duration.ofMinutes(1));
  }

  @Test
  default void aTaskKeepsItsPriorityThroughEveryKindOfRepetition() {
    add(9, "a", task("urgent"));
    add(many("plain", 9));

    ClaimedTask expiring = poll(1, SHORT).claimed().getFirst();
    settle(new Settlement.Retry(claimWhenDue("urgent"), SHORT, "failed"));
    settle(new Settlement.Postponed(claimWhenDue("urgent"), Duration.ZERO));
    settle(new Settlement.Dead(claimWhenDue("urgent"), false, "failed"));
    assertThat(store().resolve(stored("urgent"), Resolution.RETRY, "ann")).isTrue();

    assertThat(claimWhenDue("urgent").token()).isGreaterThan(expiring.lease().token());
  }

  private TaskLease claimWhenDue(String id) {
    await("the task is due", () -> stored(id).dueIn().isZero());
    List<ClaimedTask> claimed = poll(1, LONG).claimed();
    assertThat(ids(claimed)).containsExactly(id);
    return claimed.getFirst().lease();
  }

  @Test
  default void aLaneWhoseTasksAreLockedOrBlockedDelaysNoOther() throws SQLException {
    add(9, "a", task("locked"));
    add(5, "a", task("head", "key", LONG), task("behind1", "key"), task("behind2", "key"));
    add(-1, "b", task("free"));
    try (Connection open = connection()) {
      assertThat(store().cancel(open, QUEUE, "locked")).isTrue();

      claimOnly("free");

      open.rollback();
    }
    claimOnly("locked");
  }

  @Test
  default void aWorkerThatContinuesFromItsPositionMissesNoLane() {
    add(-1, "", many("low", 3));
    add(many("plain", 3));
    add(1, "", many("high", 3));
    add(-1, "", task("marker", null, SHORT.multipliedBy(10)));
    await("the tasks are older than any margin", () -> stored("marker").dueIn().isZero());

    List<String> claimed = new ArrayList<>();
    long position = 0;
    for (int poll = 0; poll < 5; poll++) {
      Poll.Response response =
          store().poll(new Poll(QUEUE, List.of(), List.of(), LONG, 2, position));
      position = response.position();
      claimed.addAll(ids(response.claimed()));
    }

    assertThat(claimed).hasSize(10);
  }
}
