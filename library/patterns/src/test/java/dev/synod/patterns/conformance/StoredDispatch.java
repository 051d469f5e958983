package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.StoredTasks.Mail;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Priorities, tenants, a pause, a used rate limit and schedules, as this version writes them. */
public final class StoredDispatch {

  static final String TENANT = "b" + StoredData.UNUSUAL;
  static final String PAUSED_BY = "Åsa";
  static final Optional<RateLimit> LIMIT = Optional.of(new RateLimit(1, Duration.ofDays(1)));
  static final Instant START = Instant.parse("2200-01-01T00:00:00Z");
  static final Schedule NIGHTLY = Schedule.every(Duration.ofDays(1)).startingAt(START);

  private StoredDispatch() {}

  /** Writes into queues that are still empty. The schedule {@code reports/due} is always due. */
  public static void write(TaskStore tasks) throws Exception {
    try (TaskQueues queues = TaskQueues.over(tasks)) {
      queues.stop(Duration.ZERO);
      Tasks<Mail> lanes = queues.of("lanes", Mail.class);
      StoredTasks.add(tasks, lanes.withPriority(-5), "low");
      StoredTasks.add(tasks, lanes, "plain");
      StoredTasks.add(tasks, lanes.withPriority(1).forTenant("a"), "a1", "a2");
      StoredTasks.add(tasks, lanes.withPriority(1).forTenant(TENANT), "b1");
      StoredTasks.add(tasks, lanes.withPriority(9).after(StoredData.YEAR), "delayed");
      StoredTasks.add(tasks, lanes.withPriority(9), "urgent");

      StoredTasks.add(tasks, queues.of("paused", Mail.class), "held");
      assertThat(tasks.pause("paused", PAUSED_BY)).isTrue();

      StoredTasks.add(tasks, queues.of("limited", Mail.class), "permitted", "excess");
      assertThat(claimOne(tasks, "limited", List.of(), LIMIT).response().claimed()).hasSize(1);

      RecurringTasks recurring = RecurringTasks.of(queues);
      recurring.declare("nightly", NIGHTLY);
      QueueSchedules<Mail> reports = recurring.schedulesOf("reports", Mail.class);
      recurring.enqueueDue();
      reports.put("future", NIGHTLY, new Mail("future"));
      reports.put("removed", NIGHTLY, new Mail("removed"));
      assertThat(reports.remove("removed")).isTrue();
      reports.put("due", Schedule.every(Duration.ofSeconds(1)), new Mail("due"));
    }
  }

  static Dispatch.Result claimOne(
      TaskStore tasks, String queue, List<Lane> served, Optional<RateLimit> limit) {
    Poll poll = new Poll(queue, List.of(), List.of(), Duration.ofDays(1), 1, 0);
    return tasks.dispatch(new Dispatch(poll, served, limit));
  }

  /** Moves the latest permit of the rate limit to the year 2200. */
  public static void moveToTheFuture(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "update synod_task_control set last_permit = %s where last_permit > 0"
              .formatted(StoredData.FAR));
    }
  }

  /** Like {@link StoredData#dump}, for the tables of pauses, rate limits and schedules. */
  public static String dump(Connection connection, String binary, String end) throws SQLException {
    return StoredData.rows(connection, "synod_task_control", binary, end)
        + StoredData.rows(connection, "synod_task_schedule", binary, end);
  }
}
