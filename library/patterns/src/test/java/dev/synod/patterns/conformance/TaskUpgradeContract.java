package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.StrictMode;
import dev.synod.testing.Integration;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * The upgrade of the task tables of commit 43871858. At first, {@link #store} has only those
 * tables.
 */
public interface TaskUpgradeContract extends TaskStoreUnderTest {

  /** Calls {@code createSchema} as the owner. */
  void upgrade();

  /** Opens another store as the owner. */
  TaskStore another();

  /** Opens a store whose user has only the privileges of the earlier release. */
  TaskStore withEarlierPrivileges() throws SQLException;

  /** Opens a store for listing, whose user can only select. */
  TaskStore forListing() throws SQLException;

  /** Makes every call that the upgrade adds, in the empty queue {@code upgraded}. */
  static void useEveryFeature(TaskStore store) throws Exception {
    NewTask task = new NewTask("upgraded", "a", "key", Bytes.EMPTY, Duration.ZERO);
    NewTask scheduled = new NewTask("upgraded", "b", null, Bytes.EMPTY, Duration.ZERO);
    Lane lane = new Lane(1, "tenant");
    assertThat(store.schedules().replace("s", 0, Bytes.EMPTY, Optional.of(scheduled))).isTrue();
    long revision = store.schedules().read().entries().getFirst().revision();
    assertThat(store.schedules().delete("s", revision)).isTrue();
    store.transaction(connection -> store.add(connection, List.of(task), lane));
    assertThat(store.pause("upgraded", "ann")).isTrue();
    assertThat(store.outlook(List.of("upgraded")).get("upgraded").nextDue()).isEmpty();
    assertThat(store.resume("upgraded")).isTrue();
    Poll poll = new Poll("upgraded", List.of(), List.of(), LONG, 9, 0);
    Dispatch limited = new Dispatch(poll, List.of(), Optional.of(new RateLimit(1, LONG)));
    assertThat(store.dispatch(limited).lanes()).containsExactly(lane);
  }

  private Poll request(int limit) {
    return new Poll(QUEUE, List.of(), List.of(), LONG, limit, 0);
  }

  private void add(Lane lane, List<NewTask> tasks) {
    committed(connection -> store().add(connection, tasks, lane));
  }

  private void assertLacksTheUpgrade(TaskStore store) {
    Dispatch limited = new Dispatch(request(1), List.of(), Optional.of(new RateLimit(1, LONG)));
    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> store.transaction(c -> store.add(c, List.of(task("no")), new Lane(1, ""))),
            () -> store.dispatch(limited),
            () -> store.pause(QUEUE, "ann"),
            () -> store.resume(QUEUE),
            () -> store.schedules().read())) {
      assertThatThrownBy(call)
          .isInstanceOfSatisfying(StoreException.class, e -> assertThat(e.isTransient()).isFalse())
          .hasMessageContaining("afterMigrate__synod_tasks_dispatch.sql");
    }
    assertThat(store.pauses()).isEmpty();
  }

  @Test
  default void aBlockedUpgradeIsLeftOutAndARunningStoreNoticesALaterOne() throws Exception {
    try (Connection open = connection()) {
      store().add(open, List.of(task("before")));
      upgrade();
      open.commit();
    }
    assertLacksTheUpgrade(store());
    assertThat(store().laneOf(QUEUE, "before")).contains(Lane.DEFAULT);
    assertThat(store().outlook(List.of(QUEUE)).get(QUEUE).nextDue()).contains(Duration.ZERO);
    TaskLease before = claimOnly("before");
    assertThat(store().survey().examine(List.of(QUEUE), 1).getFirst().running().count()).isOne();

    upgrade();
    TaskStore listing = forListing();
    try (TaskStore operator = another()) {
      operator.pause(QUEUE, "ann");
      useEveryFeature(operator);
      operator.schedules().replace("kept", 0, Bytes.EMPTY, Optional.empty());
    }

    await("the pause is noticed", () -> store().dispatch(Dispatch.of(request(1))).paused());
    finish(before);
    assertThat(listing.pauses()).extracting(Pause::queue).containsExactly(QUEUE);
    assertThat(listing.laneOf("upgraded", "a")).contains(new Lane(1, "tenant"));
    assertThat(listing.schedules().read().entries())
        .extracting(ScheduleTable.Entry::name)
        .containsExactly("kept");
    TaskSurvey survey = listing.survey();
    assertThat(survey.loads()).containsKey("upgraded");
    assertThat(survey.examine(List.of("upgraded"), 1).getFirst().running().count()).isOne();
    assertThat(survey.find(listing.queues(), "a")).hasSize(1);
  }

  @Test
  @ResourceLock(Resources.GLOBAL)
  default void strictModeRejectsAUserWhoWouldIgnorePauses() throws Exception {
    upgrade();
    Scope strict = StrictMode.enable();
    try (strict) {
      assertThatThrownBy(() -> withEarlierPrivileges().pauses())
          .hasMessageContaining("afterMigrate__synod_tasks_grants.sql");
      assertThat(store().pauses()).isEmpty();
    }
  }

  @Test
  default void theEarlierStatementsRunEveryLaneAndWhatTheyLeaveIsHarmless() throws Exception {
    upgrade();
    TaskStore earlier = withEarlierPrivileges();
    assertLacksTheUpgrade(earlier);
    add(new Lane(-1, "a"), List.of(task("head", "key"), task("finished")));
    add(new Lane(9, "b"), List.of(task("parked", "key"), task("retried"), task("running")));

    List<ClaimedTask> claimed = earlier.poll(request(9)).claimed();
    assertThat(ids(claimed)).containsExactly("head", "finished", "retried", "running");
    add(task("plain1"), task("plain2"));
    assertThat(ids(poll(1, LONG).claimed())).containsExactly("plain1");
    List<Settlement> settlements =
        List.of(
            new Settlement.Completed(claimed.get(0).lease()),
            new Settlement.Completed(claimed.get(1).lease()),
            new Settlement.Retry(claimed.get(2).lease(), Duration.ZERO, "failed"));
    assertThat(earlier.poll(new Poll(QUEUE, settlements, List.of(), LONG, 0, 0)).lost()).isEmpty();

    assertThat(ids(claimAll())).containsExactly("parked", "retried", "plain2");
  }

  @Test
  @Integration
  default void morePromotionsAndDemotionsThanOnePollMakesHideNoTask() throws Exception {
    upgrade();
    List<NewTask> many =
        IntStream.range(0, 1_100).mapToObj(n -> task("" + n, null, SHORT)).toList();
    add(new Lane(5, "many"), many);
    add(new Lane(9, "urgent"), List.of(task("urgent", null, SHORT)));
    add(task("plain"));
    await("the tasks are due", () -> stored("urgent").dueIn().isZero());

    assertThat(awaitFirstClaim()).isEqualTo("urgent");
    store()
        .transaction(connection ->
            many.stream().filter(task -> store().cancel(connection, QUEUE, task.id())).count());

    assertThat(awaitFirstClaim()).isEqualTo("plain");
  }

  /** Polls for one task, for as long as the store asks for another poll at once. */
  private String awaitFirstClaim() {
    for (int polls = 0; polls < 9; polls++) {
      Poll.Response response = poll(1, LONG);
      if (!response.claimed().isEmpty()) {
        return ids(response.claimed()).getFirst();
      }
      assertThat(response.nextDue()).contains(Duration.ZERO);
    }
    throw new AssertionError("the polls make no progress");
  }
}
