package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoredDispatch.LIMIT;
import static dev.synod.patterns.conformance.StoredDispatch.NIGHTLY;
import static dev.synod.patterns.conformance.StoredDispatch.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.patterns.conformance.StoredTasks.Mail;
import dev.synod.patterns.queue.Dispatch;
import dev.synod.patterns.queue.Lane;
import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.RateLimit;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.ScheduleOperator;
import dev.synod.patterns.schedule.ScheduleStatus;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The recorded data of {@link StoredDispatch} is complete, and still in effect. */
public interface StoredDispatchContract {

  TaskStore tasks();

  /** Claims tasks one at a time, as a worker with one thread does, until none is left. */
  private List<String> claimAll(String queue, Optional<RateLimit> limit) {
    List<String> ids = new ArrayList<>();
    List<Lane> served = new ArrayList<>();
    while (true) {
      Dispatch.Result result = StoredDispatch.claimOne(tasks(), queue, served, limit);
      if (result.lanes().isEmpty()) {
        return ids;
      }
      ids.add(result.response().claimed().getFirst().lease().id());
      served = result.lanes();
    }
  }

  @Test
  default void tasksRunByPriorityAndTenantsTakeTurns() {
    assertThat(tasks().laneOf("lanes", "b1")).contains(new Lane(1, StoredDispatch.TENANT));
    assertThat(tasks().laneOf("lanes", "delayed")).contains(new Lane(9, ""));

    assertThat(claimAll("lanes", Optional.empty()))
        .containsExactly("urgent", "a1", "b1", "a2", "plain", "low");
  }

  @Test
  default void aPausedQueueRunsNothingUntilItIsResumed() {
    assertThat(tasks().pauses())
        .extracting(Pause::queue, Pause::note)
        .containsExactly(tuple("paused", StoredDispatch.PAUSED_BY));
    assertThat(claimAll("paused", Optional.empty())).isEmpty();

    assertThat(tasks().resume("paused")).isTrue();

    assertThat(claimAll("paused", Optional.empty())).containsExactly("held");
  }

  @Test
  default void aUsedPermitOfARateLimitStillCounts() {
    assertThat(claimAll("limited", LIMIT)).isEmpty();
    assertThat(claimAll("limited", Optional.empty())).containsExactly("excess");
  }

  @Test
  default void schedulesKeepTheirTimesAndADueOneEnqueuesItsPayload() throws Exception {
    try (TaskQueues queues = TaskQueues.over(tasks())) {
      queues.stop(Duration.ZERO);
      assertThat(tasks().schedules().read().entries())
          .anyMatch(entry -> entry.name().equals("nightly"));
      RecurringTasks recurring = RecurringTasks.of(queues);
      recurring.declare("nightly", NIGHTLY);
      recurring.schedulesOf("reports", Mail.class);

      recurring.enqueueDue();

      List<ScheduleStatus> schedules =
          ScheduleOperator.over(tasks()).list().stream()
              .filter(schedule -> !schedule.name().equals("billing")) // See StoredPayloads.
              .toList();
      assertThat(schedules)
          .extracting(ScheduleStatus::name)
          .containsExactly("nightly", "reports/due", "reports/future");
      assertThat(List.of(schedules.getFirst(), schedules.getLast()))
          .extracting(ScheduleStatus::state, ScheduleStatus::next)
          .containsOnly(tuple(ScheduleStatus.State.ACTIVE, Optional.of(START)));
      assertThat(tasks().list("reports", TaskState.WAITING, 0, 10))
          .extracting(task -> queues.of("reports", Mail.class).payload(task))
          .containsExactly(new Mail("due"));
    }
  }
}
