package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoredPayloads.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.RunPeriod;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The recorded data of {@link StoredPayloads} is complete, and still in effect. */
public interface StoredPayloadsContract {

  TaskStore tasks();

  @Test
  default void aJsonPayloadReachesItsHandlerWithTheKeyOfItsRelease() throws Exception {
    CompletableFuture<List<Object>> received = new CompletableFuture<>();
    try (TaskQueues queues = TaskQueues.over(tasks())) {
      StoredPayloads.notes(queues)
          .handle((note, task) -> received.complete(List.of(note, task.uniqueKey())));

      assertThat(received.get(1, TimeUnit.MINUTES)).containsExactly(StoredPayloads.NOTE, "notes:1");
    }
  }

  @Test
  default void anOccurrenceKeepsItsPeriodAndIsNotEnqueuedAgain() throws Exception {
    CompletableFuture<RunPeriod> period = new CompletableFuture<>();
    try (TaskQueues queues = TaskQueues.over(tasks())) {
      queues.stop(Duration.ZERO);
      RecurringTasks recurring = RecurringTasks.of(queues);
      recurring
          .declare("billing", StoredPayloads.BILLING)
          .handle((occurrence, task) -> period.complete(recurring.periodOf(task)));
      recurring.enqueueDue();
      assertThat(tasks().list("billing", TaskState.WAITING, 0, 10)).hasSize(1);
      queues.start();

      assertThat(period.get(1, TimeUnit.MINUTES))
          .isEqualTo(new RunPeriod(Optional.of(START), START.plus(Duration.ofDays(1))));
    }
  }
}
