package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.schedule.Missed;
import dev.synod.patterns.schedule.Overlap;
import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.schedule.ScheduleOperator;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TestTasks;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Recurring tasks on a store, with real threads. */
public interface RecurringTaskContract extends TaskStoreUnderTest {

  /** The occurrences are in the past, so the processes race for all of them without a wait. */
  @Test
  default void processesThatRaceRunEachOccurrenceOnce() throws InterruptedException {
    int count = 12;
    Duration day = Duration.ofDays(1);
    Instant now = store().schedules().read().now().truncatedTo(ChronoUnit.SECONDS);
    Instant start = now.minus(day.multipliedBy(count - 1));
    Schedule schedule =
        Schedule.every(day).startingAt(start).withMissed(Missed.ALL).withOverlap(Overlap.ALLOW);
    List<Instant> ran = new CopyOnWriteArrayList<>();
    CountDownLatch all = new CountDownLatch(count);
    List<TaskQueues> processes = new ArrayList<>();
    try {
      for (int index = 0; index < 3; index++) {
        processes.add(TaskQueues.over(store()));
        RecurringTasks.of(processes.getLast())
            .declare("report", schedule)
            .handle(
                TaskOptions.DEFAULT.withPollInterval(Duration.ofMillis(50)),
                (occurrence, task) -> {
                  ran.add(occurrence.scheduledAt());
                  all.countDown();
                });
      }
      assertThat(all.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      processes.forEach(TaskQueues::close);
    }

    assertThat(ran)
        .containsExactlyInAnyOrderElementsOf(
            Stream.iterate(start, time -> time.plus(day)).limit(count).toList());
    assertThat(ScheduleOperator.over(store()).list().getFirst().next()).contains(now.plus(day));
  }

  private QueueSchedules<String> withoutWorkers() {
    TaskQueues queues = TaskQueues.over(store());
    queues.close();
    return RecurringTasks.of(queues).schedulesOf("digest", ResultCodec.text());
  }

  private List<String> stored() {
    return ScheduleOperator.over(store()).list().stream()
        .map(it -> it.name() + " " + it.definition())
        .toList();
  }

  @Test
  default void aChangeOfAScheduleTakesEffectOnlyIfItsTransactionCommits() throws SQLException {
    QueueSchedules<String> digests = withoutWorkers();
    Schedule hourly = Schedule.every(Duration.ofHours(1));
    digests.put("changed", hourly, "a");
    digests.put("removed", hourly, "a");
    List<String> before = stored();
    for (boolean commits : List.of(false, true)) {
      try (Connection transaction = connection()) {
        QueueSchedules<String> joined = digests.in(transaction);
        joined.put("added", hourly, "a");
        joined.put("added", Schedule.every(Duration.ofHours(3)), "a");
        joined.put("changed", Schedule.every(Duration.ofHours(2)), "a");
        assertThat(joined.remove("removed")).isTrue();
        assertThat(joined.remove("removed")).isFalse();
        assertThat(stored()).isEqualTo(before);
        if (commits) {
          transaction.commit();
        } else {
          transaction.rollback();
        }
      }
    }

    assertThat(stored()).containsExactly("digest/added every PT3H", "digest/changed every PT2H");
  }

  @Test
  default void aScheduleThatIsNewerThanTheSnapshotIsReplacedOrTheTransactionMustBeRepeated()
      throws SQLException {
    QueueSchedules<String> digests = withoutWorkers();
    for (int level : higherIsolationLevels()) {
      for (int hours = 1; hours <= 2; hours++) {
        try (Connection transaction = connection()) {
          transaction.setTransactionIsolation(level);
          takeSnapshot(transaction);
          digests.put("" + level, Schedule.every(Duration.ofHours(hours)), "other");
          try {
            digests.in(transaction).put("" + level, Schedule.every(Duration.ofHours(9)), "own");
            transaction.commit();
            assertThat(stored()).contains("digest/" + level + " every PT9H");
          } catch (StoreException conflict) {
            transaction.rollback();
            assertThat(conflict.isTransient()).as("%s", conflict).isTrue();
          }
        }
      }
    }
  }

  @Test
  default void aTestThatAdvancesTimeRunsOnlyTheSchedulesOfCommittedTransactions()
      throws SQLException {
    TestTasks test = TestTasks.over(store());
    List<String> ran = new CopyOnWriteArrayList<>();
    test.queues().of("digest", ResultCodec.text()).handle((text, task) -> ran.add(text));
    QueueSchedules<String> digests =
        RecurringTasks.of(test.queues()).schedulesOf("digest", ResultCodec.text());
    Schedule daily =
        Schedule.every(Duration.ofDays(1)).startingAt(test.clock().instant().plusSeconds(3_600));
    try (Connection transaction = connection()) {
      digests.in(transaction).put("a", daily, "rolled back");
      transaction.rollback();
      digests.in(transaction).put("b", daily, "replaced");
      digests.in(transaction).put("b", daily, "committed");
      transaction.commit();
    }

    test.advance(Duration.ofHours(2));
    test.reset();

    assertThat(ran).containsExactly("committed");
    assertThat(store().queues()).isEmpty();
  }
}
