package dev.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.Missed;
import dev.synod.patterns.schedule.Occurrence;
import dev.synod.patterns.schedule.Overlap;
import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.RunPeriod;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.schedule.ScheduleOperator;
import dev.synod.patterns.schedule.ScheduleStatus;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.schedule.Recurring;
import dev.synod.testing.Large;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** The code of the guide to recurring tasks. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class RecurringGuideTest {

  static class Reports {
    final List<Object> done = new CopyOnWriteArrayList<>();

    @Recurring(name = "report", cron = "0 0 2 * * *", zone = "Europe/Berlin")
    void writeReport(Occurrence occurrence) {
      writeReportUpTo(occurrence.scheduledAt());
    }

    @Recurring(
        name = "billing",
        cron = "@daily",
        missed = Missed.ALL,
        overlap = Overlap.WAIT,
        inTransaction = true)
    void bill(RunPeriod period) {
      billUsage(period.start().orElseThrow(), period.end());
    }

    void billUsage(Instant start, Instant end) {
      done.add(Duration.between(start, end));
    }

    record Digest(String customer) {}

    @Bean
    QueueSchedules<Digest> digests(TaskQueues queues, RecurringTasks recurring) {
      queues.of("digest", Digest.class, (digest, task) -> send(digest, task));
      return recurring.schedulesOf("digest", Digest.class);
    }

    void writeReportUpTo(Instant time) {
      done.add(time);
    }

    void send(Digest digest, Task task) {
      done.add(digest);
    }
  }

  private static void runAll(TaskStore store, int count, Reports reports) throws Exception {
    ScheduleOperator operator = ScheduleOperator.over(store);
    Await.until(() -> operator.list().stream().filter(ScheduleStatus::declared).count() == count);
    operator.list().forEach(schedule -> operator.runNow(schedule.name()));
    Await.until(() -> reports.done.size() >= count);
  }

  @Test
  @Large
  void aDeclaredScheduleAndACustomersScheduleRun() {
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withUserConfiguration(Reports.class)
        .run(application -> {
          @SuppressWarnings("unchecked") // The application has one such bean.
          QueueSchedules<Reports.Digest> digests = application.getBean(QueueSchedules.class);
          Reports.Digest digest = new Reports.Digest("17");
          ZoneId zone = ZoneId.of("America/New_York");

          digests.put(digest.customer(), Schedule.cron("0 0 8 * * MON", zone), digest);

          Reports reports = application.getBean(Reports.class);
          runAll(application.getBean(TaskStore.class), 3, reports);
          assertThat(reports.done)
              .contains(digest)
              .hasAtLeastOneElementOfType(Instant.class)
              .hasAtLeastOneElementOfType(Duration.class);
        });
  }

  @Test
  void aScheduleRunsWithoutAnApplicationContext() throws Exception {
    TaskStore store = new MemoryTaskStore(new JvmHost());
    Reports reports = new Reports();
    try (TaskQueues queues = TaskQueues.over(store)) {
      RecurringTasks.of(queues)
          .declare("report", Schedule.cron("0 0 2 * * *", ZoneId.of("Europe/Berlin")))
          .handle((occurrence, task) -> reports.writeReportUpTo(occurrence.scheduledAt()));

      runAll(store, 1, reports);
      assertThat(reports.done).hasOnlyElementsOfType(Instant.class);
    }
  }
}
