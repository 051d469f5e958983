package dev.synod.spring.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.schedule.ScheduleOperator;
import dev.synod.patterns.schedule.ScheduleStatus;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Changes of run-time schedules in the application's transactions. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@ExtendWith(OutputCaptureExtension.class)
@Large
class ScheduleTransactionTest {
  record Digest(String customer) {}

  private static final Digest DIGEST = new Digest("17");
  private static final Schedule RARE = Schedule.every(Duration.ofDays(3650));

  @Test
  void aScheduleChangesOnlyIfTheCallersTransactionCommits(CapturedOutput log) {
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .run(application -> {
          QueueSchedules<Digest> digests =
              application.getBean(RecurringTasks.class).schedulesOf("digest", Digest.class);
          TaskStore store = application.getBean(TaskStore.class);
          ScheduleOperator operator = ScheduleOperator.over(store);
          TransactionTemplate transaction =
              new TransactionTemplate(application.getBean(PlatformTransactionManager.class));

          transaction.executeWithoutResult(status -> {
            digests.put("committed", RARE, DIGEST);
            TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                  @Override
                  public void afterCommit() {
                    digests.put("later", RARE, DIGEST);
                  }
                });
          });
          Await.until(() -> operator.list().getFirst().declared());
          String manual =
              transaction.execute(status -> {
                status.setRollbackOnly();
                digests.put("rolled-back", RARE, DIGEST);
                digests.remove("later");
                store.resume("digest");
                return operator.runNow("digest/committed");
              });

          assertThat(operator.list())
              .extracting(ScheduleStatus::name)
              .containsExactly("digest/committed", "digest/later");
          assertThat(store.find("digest", String.valueOf(manual))).isEmpty();
          assertThat(log).contains("resume queue 'digest' commits immediately");
          String run = transaction.execute(status -> operator.runNow("digest/committed"));
          assertThat(store.find("digest", String.valueOf(run))).isPresent();
          transaction.setReadOnly(true);
          assertThatThrownBy(
                  () -> transaction.executeWithoutResult(status -> digests.remove("later")))
              .hasMessageContainingAll("change a schedule", "read-only");
        });
  }
}
