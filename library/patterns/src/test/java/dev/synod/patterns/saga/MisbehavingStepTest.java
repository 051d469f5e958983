package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.host.ScarceThreads;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.saga.Shop.Order;
import dev.synod.patterns.task.TaskProblem;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Steps that hang or compute. */
class MisbehavingStepTest {
  private final Shop shop = new Shop();

  private TaskQueues start(Host host, int count, StepAction<Order> action) throws Exception {
    MemoryTaskStore tasks = new MemoryTaskStore(host);
    TaskQueues queues =
        new TaskQueues(
            new TaskRuntime(
                tasks,
                TaskTransactions.explicit(tasks),
                host,
                Observer.none(),
                TaskRuntime.Settings.NONE));
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .pivot("charge", action)
            .withStepTimeout(Duration.ofMinutes(5));
    Sagas<Order> sagas =
        new Sagas<>(Leases.over(shop.memory, host), Shop.OPTIONS, queues, saga, List.of());
    queues.start();
    for (int number = 0; number < count; number++) {
      String id = Integer.toString(number);
      tasks.transaction(connection -> sagas.start(connection, id, Shop.HAT));
    }
    return queues;
  }

  @Test
  void aStuckStepIsReportedAndDoesNotPileUp() {
    shop.host.run(() -> {
      ScarceThreads host = new ScarceThreads(shop.host);
      List<Host.Signal> hung = new ArrayList<>();
      TaskQueues queues =
          start(
              host,
              1,
              (order, key) -> {
                Host.Signal release = host.signal();
                hung.add(release);
                long never = host.nanoTime() + Duration.ofHours(20).toNanos();
                try {
                  release.awaitUntil(never);
                } catch (InterruptedException ignored) {
                  release.awaitUntil(never);
                }
                return order;
              });
      shop.host.sleep(Duration.ofSeconds(75));
      assertThat(host.reports).containsExactly("Saga 'saga/order/0' is slow");
      assertThat(queues.problems())
          .extracting(TaskProblem::kind)
          .containsExactly(TaskProblem.Kind.SLOW);

      shop.host.sleep(Duration.ofHours(1));
      assertThat(hung).hasSize(2);
      assertThat(host.reports).contains("A thread of saga 'saga/order/0' is stuck");
      assertThat(queues.problems()).extracting(TaskProblem::queue).containsOnly("saga/order");

      hung.forEach(Host.Signal::raise);
      shop.host.sleep(Duration.ofSeconds(1));
      assertThat(queues.problems()).isEmpty();
    });
  }

  @Test
  void stepsThatComputeOnAllCpusDoNotStallAnotherSaga() throws Exception {
    int count = Runtime.getRuntime().availableProcessors() + 1;
    CountDownLatch begun = new CountDownLatch(count);
    AtomicBoolean over = new AtomicBoolean();
    TaskQueues queues =
        start(
            new JvmHost(),
            count,
            (order, key) -> {
              begun.countDown();
              while (!over.get()) {
                Thread.onSpinWait();
              }
              return order;
            });
    try {
      assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      over.set(true);
      queues.close();
    }
  }
}
