package dev.synod.patterns.conformance;

import static dev.synod.patterns.conformance.StoredTasks.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.StoredTasks.Mail;
import dev.synod.patterns.conformance.StoredTasks.Order;
import dev.synod.patterns.conformance.StoredTasks.Payment;
import dev.synod.patterns.queue.ClaimedTask;
import dev.synod.patterns.queue.Poll;
import dev.synod.patterns.queue.Settlement;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskLease;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The recorded data of {@link StoredTasks} is complete, and still in effect. */
public interface StoredTasksContract {

  CoordinationStore store();

  TaskStore tasks();

  private StoredTask stored(String id) {
    return tasks().find(QUEUE, id).orElseThrow();
  }

  /** Completes the given tasks, and claims all that can run. */
  private List<TaskLease> completeAndClaim(List<TaskLease> done) {
    List<Settlement> settlements =
        done.stream().<Settlement>map(Settlement.Completed::new).toList();
    Poll.Response response =
        tasks().poll(new Poll(QUEUE, settlements, List.of(), Duration.ofHours(1), 100, 0));
    assertThat(response.lost()).isEmpty();
    return response.claimed().stream().map(ClaimedTask::lease).toList();
  }

  @Test
  default void everyTaskHasItsStateAndPayloadAndItsIdCountsOnce() throws Exception {
    try (TaskQueues queues = TaskQueues.over(tasks())) {
      Tasks<Mail> mail = queues.of(QUEUE, Mail.class);
      assertThat(tasks().list(QUEUE, TaskState.WAITING, 0, 10))
          .extracting(task -> mail.payload(task).text())
          .containsExactly("after the dead", "pending", "first", "second", "delayed");
      assertThat(stored("first").key()).isEqualTo(StoredData.UNUSUAL);
      assertThat(stored("running").state()).isEqualTo(TaskState.RUNNING);
      assertThat(stored("delayed").dueIn()).isGreaterThan(StoredData.YEAR);

      List<Boolean> added =
          tasks()
              .transaction(connection ->
                  List.of(
                      mail.in(connection).add("pending", new Mail("again")),
                      mail.in(connection).add("new", new Mail("new"))));
      assertThat(added).containsExactly(false, true);
      assertThat(stored("new").sequence()).isGreaterThan(stored("delayed").sequence());
    }
  }

  @Test
  default void dueTasksRunInTheOrderOfTheirKeysWithGreaterTokens() {
    long token = stored("running").token();

    List<TaskLease> claimed = completeAndClaim(List.of());

    assertThat(claimed).extracting(TaskLease::id).containsExactlyInAnyOrder("pending", "first");
    assertThat(claimed).allMatch(lease -> lease.token() > token);
    assertThat(completeAndClaim(claimed)).extracting(TaskLease::id).containsExactly("second");
  }

  @Test
  default void aDeadLetterBlocksItsKeyUntilItIsCanceled() {
    StoredTask dead = stored("dead");
    assertThat(dead.state()).isEqualTo(TaskState.DEAD);
    assertThat(dead.note()).isEqualTo(StoredTasks.REASON);
    assertThat(dead.blocksKey()).isTrue();
    completeAndClaim(List.of());

    assertThat(tasks().resolve(dead, TaskStore.Resolution.CANCEL, "ann")).isTrue();

    assertThat(completeAndClaim(List.of()))
        .extracting(TaskLease::id)
        .containsExactly("after the dead");
  }

  @Test
  default void aWaitingSagaHasItsTimerAndResumesOnItsSignal() throws Exception {
    assertThat(SagaOperator.over(store()).listWaiting("", 10).waits())
        .containsOnlyKeys("saga/order/17");
    assertThat(tasks().list("saga/order", TaskState.WAITING, 0, 10))
        .anyMatch(timer -> timer.dueIn().compareTo(StoredData.YEAR) > 0);
    try (TaskQueues queues = TaskQueues.over(tasks())) {
      Sagas<Order> orders = StoredTasks.orders(store(), queues);

      tasks().transaction(connection -> orders.signal(connection, "17", "paid", new Payment(20)));

      assertThat(orders.await("17", Duration.ofMinutes(1)))
          .contains(new SagaOutcome.Completed<>(new Order("Åsa", 20)));
    }
  }
}
