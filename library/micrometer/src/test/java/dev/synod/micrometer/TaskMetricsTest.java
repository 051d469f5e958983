package dev.synod.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.task.TaskPostponedException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import dev.synod.patterns.task.Tasks;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskMetricsTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final VirtualHost host = new VirtualHost(1);
  private final MemoryTaskStore memory = new MemoryTaskStore(host);
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final TestObservationRegistry observations = TestObservationRegistry.create();
  private final MicrometerObserver observer = new MicrometerObserver(meters, observations);
  private final List<String> calls = new ArrayList<>();
  private Runnable beforeRead = () -> {};

  private final TaskStore store =
      (TaskStore)
          Proxy.newProxyInstance(
              TaskStore.class.getClassLoader(),
              new Class<?>[] {TaskStore.class},
              (self, method, arguments) -> {
                if (method.getName().equals("survey")) {
                  beforeRead.run();
                }
                calls.add(method.getName());
                return method.invoke(memory, arguments);
              });

  private final TaskQueues queues =
      new TaskQueues(
          new TaskRuntime(
              store, TaskTransactions.explicit(store), host, observer, TaskRuntime.Settings.NONE));

  private Tasks<String> queue(String name) {
    return queues.of(name, ResultCodec.text());
  }

  private void add(Tasks<String> tasks, String id) throws Exception {
    memory.transaction(connection -> tasks.in(connection).add(id, id));
  }

  private double gauge(String meter, String queue) {
    return meters.get("synod.task." + meter).tag("name", queue).gauge().value();
  }

  private Timer attempts(String outcome) {
    return meters.get("synod.task").tags("name", "mail", "outcome", outcome).timer();
  }

  @Test
  void gaugesShowTheLastSampleAndScrapesDoNotReadTheStore() {
    host.run(() -> {
      add(queue("mail"), "due");
      add(queue("mail").after(Duration.ofDays(1)), "timer");
      host.sleep(Duration.ofSeconds(40));
      new TaskMetrics(queues).bindTo(meters);
      host.sleep(SECOND);
      add(queue("mail"), "later");
      add(queue("invoices"), "17");

      assertThat(gauge("backlog", "mail")).isEqualTo(1);
      assertThat(gauge("oldest", "mail")).isEqualTo(40);
      host.sleep(TaskMetrics.INTERVAL);
      assertThat(gauge("backlog", "mail")).isEqualTo(2);
      assertThat(gauge("backlog", "invoices")).isEqualTo(1);
    });
  }

  @Test
  void failingTasksAndPausesAreReadWithTwoCallsForAllQueues() {
    host.run(() -> {
      add(queue("mail"), "17");
      add(queue("invoices"), "17");
      memory.pause("reports", "ann: maintenance");
      queue("mail")
          .handle((payload, task) -> {
            throw new IllegalStateException("no paper");
          });
      queues.start();
      host.sleep(SECOND);
      queues.stop(SECOND);
      calls.clear();
      new TaskMetrics(queues).bindTo(meters);
      host.sleep(SECOND);

      assertThat(calls).containsExactly("survey", "pauses");
      assertThat(gauge("failing", "mail")).isEqualTo(1);
      assertThat(gauge("failing", "invoices")).isZero();
      assertThat(gauge("paused", "reports")).isEqualTo(1);
      assertThat(gauge("paused", "mail")).isZero();
    });
  }

  @Test
  @Large
  void problemsAreCountedByQueueAndKind() {
    record Mail(String to) {}
    host.run(() -> {
      add(queue("mail"), "not a record");
      add(queue("invoices"), "17");
      queues.of("mail", Mail.class, (mail, task) -> {});
      queues.start();
      new TaskMetrics(queues).bindTo(meters);
      host.sleep(SECOND);

      var problems = meters.get("synod.task.problems");
      assertThat(problems.gauges()).filteredOn(gauge -> gauge.value() == 0).hasSize(9);
      assertThat(problems.tags("name", "mail", "kind", "unreadable").gauge().value()).isEqualTo(1);
    });
  }

  @Test
  void gaugesAreNotANumberWhileTheDatabaseFailsOrHangs() {
    host.run(() -> {
      queue("mail").handle((payload, task) -> {});
      beforeRead =
          () -> {
            throw new StoreException("connection refused", true, null);
          };
      new TaskMetrics(queues).bindTo(meters);
      host.sleep(SECOND);
      assertThat(gauge("backlog", "mail")).isNaN();

      Runnable failing = beforeRead;
      beforeRead = () -> {};
      host.sleep(TaskMetrics.INTERVAL);
      assertThat(gauge("backlog", "mail")).isZero();
      beforeRead = failing;
      host.sleep(TaskMetrics.INTERVAL);
      assertThat(gauge("dead", "mail")).isNaN();

      beforeRead = () -> {};
      host.sleep(TaskMetrics.INTERVAL);
      beforeRead = () -> host.sleep(Duration.ofHours(1));
      host.sleep(TaskMetrics.INTERVAL.multipliedBy(2));
      assertThat(gauge("oldest", "mail")).isZero();
      host.sleep(TaskMetrics.INTERVAL);
      assertThat(gauge("oldest", "mail")).isNaN();
    });
  }

  @Test
  void queuesBeyondTheLimitAreSummedUnderOneTag() {
    host.run(() -> {
      for (int queue = 0; queue < MicrometerObserver.NAMES + 3; queue++) {
        add(queue("tenant-" + queue), "17");
      }
      TaskMetrics metrics = new TaskMetrics(queues);
      metrics.bindTo(meters);
      host.sleep(SECOND);

      assertThat(meters.get("synod.task.backlog").gauges()).hasSize(MicrometerObserver.NAMES + 1);
      assertThat(gauge("backlog", "other")).isEqualTo(3);
      metrics.close();
      assertThat(meters.getMeters()).isEmpty();
    });
  }

  @Test
  void attemptsAreTimedByOutcomeAndTraced() {
    host.run(() -> {
      queue("mail")
          .handle((payload, task) -> {
            Duration work = Duration.ofSeconds(payload.equals("slow") ? 200 : 2);
            host.sleep(work);
            switch (payload) {
              case "bad" -> throw new TaskRejectedException("no such address");
              case "early" -> throw new TaskPostponedException(Duration.ofHours(1));
              default -> {}
            }
          });
      for (String id : new String[] {"good", "bad", "early", "slow"}) {
        add(queue("mail"), id);
      }
      queues.start();
      host.sleep(Duration.ofSeconds(20));
      new TaskMetrics(queues).bindTo(meters);
      host.sleep(SECOND);

      assertThat(gauge("running", "mail")).isEqualTo(1);
      assertThat(gauge("dead", "mail")).isEqualTo(1);
    });

    for (String outcome : new String[] {"succeeded", "failed", "postponed"}) {
      assertThat(attempts(outcome).totalTime(TimeUnit.SECONDS)).as(outcome).isEqualTo(2);
    }
    assertThat(meters.get("synod.task.dead.lettered").counter().count()).isEqualTo(1);
    TestObservationRegistryAssert.assertThat(observations)
        .hasNumberOfObservationsWithNameEqualTo("synod.task.attempt", 4)
        .hasAnObservation(attempt -> attempt.hasHighCardinalityKeyValue("id", "bad").hasError());
  }

  @Test
  void aQueueKeepsItsTagAmongManyLockNames() {
    for (int lock = 0; lock < MicrometerObserver.NAMES; lock++) {
      observer.happened(new Event.LeaseRenewed("stock/" + lock, 1));
    }
    observer.happened(new TaskEvent.LeaseLost("mail", "17"));

    assertThat(meters.get("synod.task.lease.lost").tag("name", "mail").counter().count())
        .isEqualTo(1);
  }
}
