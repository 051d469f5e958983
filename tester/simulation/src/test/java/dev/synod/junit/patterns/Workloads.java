package dev.synod.junit.patterns;

import static dev.synod.junit.patterns.Fakes.RELIABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.synod.junit.Request;
import dev.synod.junit.SimulatedProcess;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.patterns.Fakes.Counter;
import dev.synod.junit.patterns.Fakes.Stock;
import dev.synod.patterns.idempotency.ActionContext;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyOptions.Recovery;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepKey;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** Services on Synod's patterns, each in a safe and an unsafe version, for any store. */
final class Workloads {

  /** Longer than a lease and a recovery pass. */
  private static final Duration RECOVERY = Duration.ofSeconds(50);

  record Order(String item) {}

  private Workloads() {}

  /** Two processes increment a counter under a lock. */
  static void increment(SimulatedRun run, Supplier<CoordinationStore> stores, boolean fenced)
      throws Exception {
    increment(run, stores, fenced, Duration.ZERO);
  }

  /** Two processes increment a counter, and the first pauses for two leases before it writes. */
  static void increment(
      SimulatedRun run, Supplier<CoordinationStore> stores, boolean fenced, Duration pause)
      throws Exception {
    Stock stock = new Stock(fenced);
    Counter counter = run.remote(Counter.class, stock, RELIABLE);
    for (String name : List.of("a", "b")) {
      DistributedLock lock = DistributedLock.over(stores.get(), Purpose.GUARDED_CORRECTNESS);
      SimulatedProcess process = run.process(name, self -> {});
      process.request(
          "to " + name,
          () ->
              lock.executeWithLock(
                  "stock",
                  pause.isPositive() ? pause.dividedBy(2) : Duration.ofSeconds(30),
                  Duration.ofMinutes(5),
                  held -> {
                    int before = counter.read(held.token());
                    if (pause.isPositive() && name.equals("a")) {
                      process.pause(pause);
                    }
                    counter.write(before + 1, held.token());
                    return true;
                  }));
    }
    run.join();
    assertEquals(stock.writes, stock.value, "lost update");
  }

  interface Participant {
    void apply(String step, UUID key);

    void undo(String step, UUID key);
  }

  /** If it deduplicates, it also ignores an action that arrives after its compensation. */
  private static final class Ledger implements Participant {
    private final boolean deduplicates;
    private final Set<UUID> seen = new HashSet<>();
    private final List<String> effects = new ArrayList<>();

    Ledger(boolean deduplicates) {
      this.deduplicates = deduplicates;
    }

    @Override
    public void apply(String step, UUID key) {
      if (seen.add(key) || !deduplicates) {
        effects.add(step);
      }
    }

    @Override
    public void undo(String step, UUID key) {
      seen.add(key);
      if (!effects.remove(step) && !deduplicates) {
        effects.add("refund without a " + step);
      }
    }
  }

  /** A saga of two steps runs in a process that may crash. */
  static void checkout(SimulatedRun run, Supplier<CoordinationStore> stores, boolean deduplicates)
      throws Exception {
    Ledger ledger = new Ledger(deduplicates);
    Participant services = run.remote(Participant.class, ledger, RELIABLE);
    Saga<Order> saga =
        Saga.of("checkout", Order.class)
            .step(
                "reserve", (it, key) -> apply(services, key, it), (it, key) -> undo(services, key))
            .step(
                "charge", (it, key) -> apply(services, key, it), (it, key) -> undo(services, key));
    CoordinationStore store = stores.get();
    SimulatedProcess shop =
        run.process("shop", self -> sagas(store, saga).recoverEvery(Duration.ofSeconds(10)));
    shop.request("checkout", () -> sagas(store, saga).run("order-1", new Order("hat")));
    run.settle(RECOVERY);
    assertTrue(
        ledger.effects.isEmpty() || ledger.effects.equals(List.of("reserve", "charge")),
        "all or nothing: " + ledger.effects);
  }

  /** The servers of tests run without fsync, which sagas reject by default. */
  private static Sagas<Order> sagas(CoordinationStore store, Saga<Order> saga) {
    return new Sagas<>(Leases.over(store), SagaOptions.DEFAULT.onAnyStore(), saga, List.of());
  }

  private static Order apply(Participant services, StepKey key, Order order) {
    services.apply(key.step(), key.keyFor("change"));
    return order;
  }

  private static void undo(Participant services, StepKey key) {
    services.undo(key.step(), key.keyFor("change"));
  }

  /** A client sends a request to two processes in turn, and an interrupted request runs again. */
  static void payment(SimulatedRun run, boolean keepsName) throws Exception {
    Ledger charges = new Ledger(true);
    Participant bank = run.remote(Participant.class, charges, RELIABLE);
    IdempotencyOptions options = IdempotencyOptions.DEFAULT.withRecovery(Recovery.RUN_AGAIN);
    for (String name : List.of("a", "b")) {
      Callable<String> charge =
          () -> {
            bank.apply("charge", ActionContext.current().keyFor(keepsName ? "charge" : name));
            return "paid";
          };
      run.process(name, self -> {})
          .request(
              "to " + name,
              () ->
                  new Idempotency(Leases.over(run.store()), options, FailureClassifier.cautious())
                      .run(
                          new IdempotencyScope("acme", "pay"),
                          new IdempotencyKey("7"),
                          "hat",
                          charge));
      run.join();
      run.sleep(RECOVERY);
    }
    assertTrue(charges.effects.size() <= 1, "charged twice");
  }

  /** A request adds a task, whose handler sends a mail. */
  static void mail(SimulatedRun run, Supplier<TaskStore> stores, boolean deduplicates)
      throws Exception {
    Ledger sent = new Ledger(deduplicates);
    Participant mailer = run.remote(Participant.class, sent, RELIABLE);
    TaskStore store = stores.get();
    SimulatedProcess shop =
        run.process(
            "shop",
            self ->
                TaskQueues.over(store)
                    .of(
                        "mail",
                        Order.class,
                        (order, task) -> mailer.apply("mail", task.keyFor("mail"))));
    Request<Boolean> order =
        shop.request(
            "order",
            () ->
                store.transaction(connection ->
                    TaskQueues.over(store)
                        .of("mail", Order.class)
                        .in(connection)
                        .add("order-1", new Order("hat"))));
    run.sleep(Duration.ofSeconds(2));
    run.settle(RECOVERY);
    boolean committed = store.find("mail", "order-1").isPresent();
    assertTrue(committed ? order.mayHaveSucceeded() : !order.succeeded());
    assertEquals(committed ? 1 : 0, sent.effects.size(), "mails sent");
  }
}
