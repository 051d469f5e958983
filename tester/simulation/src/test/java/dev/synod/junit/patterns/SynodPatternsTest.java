package dev.synod.junit.patterns;

import static dev.synod.junit.patterns.Fakes.RELIABLE;
import static dev.synod.junit.patterns.Fakes.assertFound;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.synod.junit.Coverage;
import dev.synod.junit.Request;
import dev.synod.junit.SimulatedProcess;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import dev.synod.junit.fault.Fault;
import dev.synod.junit.patterns.Fakes.Rows;
import dev.synod.junit.patterns.Fakes.Table;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Synod's patterns, created as their guides show, on the run's stores. */
@Scaled
@Tag("agent-too")
@Large
class SynodPatternsTest {

  private static final Simulation FEW = Simulation.seeds(10);
  private static final Simulation MANY = Simulation.seeds(Cases.of(30, 3_000));
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final IdempotencyScope SCOPE = new IdempotencyScope("acme", "create-order");

  record Order(String item) {}

  record Payment(int cents) {}

  @Test
  void lockOnAMemoryStoreExcludesInVirtualTime() {
    FEW.run(run -> {
      MemoryStore store = new MemoryStore(run.clock());
      for (Leases leases : List.of(Leases.over(store), Leases.over(store, run.host()))) {
        DistributedLock lock = new DistributedLock(leases, Purpose.EFFICIENCY);
        run.start("holder", () -> lock.run("report", () -> run.sleep(Duration.ofSeconds(20))));
      }
      run.join();
      assertThat(Duration.ofNanos(run.nanoTime())).isGreaterThan(Duration.ofSeconds(40));
    });
  }

  @Test
  void idempotencyAndSagasRunOnAMemoryStore() {
    FEW.run(run -> {
      MemoryStore store = new MemoryStore(run.clock());
      AtomicInteger orders = new AtomicInteger();
      for (String name : List.of("first", "retry")) {
        run.start(name, () -> order(Idempotency.over(store), run, orders));
      }
      Saga<Order> saga = Saga.of("one", Order.class).step("a", (it, key) -> it, (it, key) -> {});
      SagaOutcome<Order> outcome =
          new Sagas<>(Leases.over(store), SagaOptions.DEFAULT.onAnyStore(), saga, List.of())
              .run("order-1", new Order("hat"));
      run.join();
      assertThat(outcome).isInstanceOf(SagaOutcome.Completed.class);
      assertEquals(1, orders.get());
    });
  }

  private static void order(Idempotency idempotency, SimulatedRun run, AtomicInteger orders)
      throws InterruptedException {
    idempotency.run(
        SCOPE,
        new IdempotencyKey("8e03978e"),
        "two hats",
        () -> {
          int number = orders.incrementAndGet();
          run.sleep(SECOND);
          return "order " + number;
        });
  }

  @Test
  void idempotentRequestRunsAtMostOnceUnderAllFaults() {
    Coverage coverage =
        MANY.explore(run -> {
          AtomicInteger orders = new AtomicInteger();
          for (String name : List.of("a", "b")) {
            run.process(name, self -> {})
                .request("to " + name, () -> order(Idempotency.over(run.store()), run, orders));
          }
          run.join();
          assertTrue(orders.get() <= 1);
        });

    assertThat(coverage.faults())
        .containsKeys(Fault.CRASH, Fault.PAUSE, Fault.CALL_FAILURE, Fault.CALL_RESPONSE_LOSS);
  }

  @Test
  void requestThatRunsAgainChargesOnceWithItsKey() {
    MANY.run(run -> Workloads.payment(run, true));
  }

  @Test
  void keyWhoseNameDiffersInARetryIsFoundToChargeTwice() {
    assertFound(run -> Workloads.payment(run, false)).contains("charged twice");
  }

  @Test
  void leaseThatEndsDuringTheWorkLosesAnUpdate() {
    assertFound(run -> Workloads.increment(run, run::store, false))
        .contains("lost update", "pauses for", "acquired the lock while");
  }

  @Test
  void fencedWriteIsSafe() {
    MANY.run(run -> Workloads.increment(run, run::store, true));
  }

  @Test
  void sagaSurvivesCrashes() {
    Coverage coverage = MANY.explore(run -> Workloads.checkout(run, run::store, true));

    assertThat(coverage.faults()).containsKey(Fault.CRASH);
  }

  @Test
  void sagaStepThatIgnoresItsKeyIsFound() {
    assertFound(run -> Workloads.checkout(run, run::store, false)).contains("all or nothing");
  }

  @Test
  void committedTaskRunsDespiteCrashesAndOnlyIfCommitted() {
    MANY.run(run -> Workloads.mail(run, run::taskStore, true));
  }

  @Test
  void handlerThatIgnoresItsKeyIsFoundToRunTwice() {
    assertFound(run -> Workloads.mail(run, run::taskStore, false)).contains("mails sent");
  }

  @Test
  void waitingSagaReceivesItsSignalAfterARestart() {
    FEW.run(run -> {
      Rows effects = new Rows();
      Table services = effects.over(run, RELIABLE);
      Saga<Order> prepaid =
          Saga.of("prepaid", Order.class)
              .await("paid", Payment.class, Duration.ofHours(1), (order, payment) -> order)
              .pivot(
                  "ship",
                  (order, key) -> {
                    services.put("shipped", order.item());
                    return order;
                  });
      SimulatedProcess worker =
          run.process(
              "worker", self -> Sagas.over(run.store(), TaskQueues.over(run.taskStore()), prepaid));
      TaskStore tasks = run.taskStore();
      Sagas<Order> orders = Sagas.producer(run.store(), TaskQueues.over(tasks), prepaid);
      tasks.transaction(connection -> orders.start(connection, "order-1", new Order("hat")));
      run.settle(Duration.ofMinutes(2));
      worker.crash();
      worker.restart();
      assertEquals(Map.of(), effects.rows);
      tasks.transaction(connection -> orders.signal(connection, "order-1", "paid", new Payment(9)));
      run.settle(Duration.ofMinutes(1));
      assertEquals(Map.of("shipped", "hat"), effects.rows);
    });
  }

  @Test
  void recurringTaskRunsInVirtualTimeAndOneThatWasNeverDueIsReported() {
    Coverage coverage =
        Simulation.seeds(2)
            .withFaults()
            .explore(run -> {
              AtomicInteger ticks = new AtomicInteger();
              run.process(
                  "worker",
                  self -> {
                    TaskQueues queues = TaskQueues.over(run.taskStore());
                    RecurringTasks recurring = RecurringTasks.of(queues);
                    recurring
                        .declare("tick", Schedule.every(Duration.ofSeconds(10)))
                        .handle((occurrence, task) -> ticks.incrementAndGet());
                    recurring.declare("rare", Schedule.every(Duration.ofDays(3_000)));
                  });
              run.sleep(Duration.ofSeconds(35));
              assertThat(ticks.get()).isBetween(3, 4);
            });

    assertThat(coverage.caveats())
        .filteredOn(caveat -> caveat.contains("recurring"))
        .containsExactly("the recurring task rare, which was never due");
  }

  @Test
  void crashRollsBackAnOpenTransactionOfTheTaskStore() {
    FEW.withFaults()
        .run(run -> {
          SimulatedProcess shop = run.process("shop", self -> {});
          List<Boolean> added = new ArrayList<>();
          for (boolean crashes : List.of(true, false)) {
            TaskStore store = run.taskStore();
            Request<Boolean> request =
                shop.request(
                    "order",
                    () ->
                        store.transaction(connection -> {
                          added.add(
                              TaskQueues.over(store)
                                  .of("mail", Order.class)
                                  .in(connection)
                                  .add("order-1", new Order("hat")));
                          if (crashes) {
                            shop.crash();
                          }
                          return true;
                        }));
            assertEquals(!crashes, request.succeeded());
            shop.restart();
          }
          assertEquals(List.of(true, true), added);
        });
  }
}
