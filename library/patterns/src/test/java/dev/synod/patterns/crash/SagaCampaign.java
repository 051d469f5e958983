package dev.synod.patterns.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.crash.AccountBooks.Step;
import dev.synod.patterns.crash.SagaSite.Shop;
import dev.synod.patterns.crash.SagaWorker.Order;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** Kills the processes that take orders, one after another, and looks at the books in the end. */
final class SagaCampaign {

  private static final String COMPLETED = "Completed";
  private static final int MOST_LINES = 40;
  private static final int MOST_SPINS = 20_000;
  private static final long NANOS_BETWEEN_POLLS = 1_000_000;

  private final SagaSite site;
  private final Mutant mutant;
  private final SplittableRandom random;

  /** What the dead had said of each order: the outcome, or nothing if it was under way. */
  private final SortedMap<Long, String> said = new TreeMap<>();

  SagaCampaign(SagaSite site, Mutant mutant, long seed) {
    this.site = site;
    this.mutant = mutant;
    this.random = new SplittableRandom(seed);
  }

  /**
   * What became of the orders.
   *
   * @param kills of processes
   * @param interrupted orders that were under way when their process was killed
   * @param completed orders
   * @param compensated orders
   */
  record Result(int kills, int interrupted, int completed, int compensated) {
    @Override
    public String toString() {
      return "%d kills in the middle of %d orders; %d orders completed and %d compensated"
          .formatted(kills, interrupted, completed, compensated);
    }
  }

  /** While one process works, the next one's JVM starts. */
  Result run(int kills) throws Exception {
    try (Shop shop = site.openShop()) {
      AccountBooks.create(shop.place().connections());
      AccountBooks.create(shop.bank());
    }
    WorkerProcess next = start(1);
    try {
      for (int kill = 1; kill <= kills; kill++) {
        try (WorkerProcess child = next) {
          if (kill < kills) {
            next = start(kill + 1);
          }
          workAndDie(child);
        }
      }
    } finally {
      next.close();
    }
    try (Shop shop = site.openShop()) {
      return settle(shop, kills);
    }
  }

  private WorkerProcess start(int worker) throws IOException {
    return WorkerProcess.start(site, new Assignment(0, worker, mutant, false), ClassArchive.none());
  }

  private void workAndDie(WorkerProcess child) throws IOException, InterruptedException {
    int lines = 1 + random.nextInt(MOST_LINES);
    int spins = random.nextInt(MOST_SPINS);
    child.hear();
    child.tell(firstUnknown());
    for (int line = 0; line < lines; line++) {
      note(child.hear());
    }
    for (int spin = 0; spin < spins; spin++) {
      Thread.onSpinWait();
    }
    child.killed().forEach(this::note);
  }

  /** Each till may have begun an order of which it had said nothing. */
  private long firstUnknown() {
    return said.isEmpty() ? 1 : said.lastKey() + 1 + SagaWorker.TILLS;
  }

  private void note(WorkerMessage line) {
    switch (line) {
      case WorkerMessage.Working(long order) -> said.putIfAbsent(order, "");
      case WorkerMessage.Done(long order, String outcome) -> said.put(order, outcome);
      default -> throw new AssertionError("a worker said " + line);
    }
  }

  private Result settle(Shop shop, int kills) throws Exception {
    SortedMap<Long, String> outcomes = outcomes(shop);
    said.forEach((order, outcome) ->
        assertThat(outcomes.getOrDefault(order, "none"))
            .as("outcome of order %d, of which was said '%s'", order, outcome)
            .startsWith(outcome));
    balance(shop.place().connections(), outcomes, SagaWorker.RESERVE, SagaWorker.SEND);
    balance(shop.bank(), outcomes, SagaWorker.CHARGE, SagaWorker.THANK);
    int completed = Collections.frequency(outcomes.values(), COMPLETED);
    return new Result(
        kills, Collections.frequency(said.values(), ""), completed, outcomes.size() - completed);
  }

  /**
   * Of all orders that were begun; those of the dead are taken over when their leases have ended.
   */
  private SortedMap<Long, String> outcomes(Shop shop) throws InterruptedException {
    Sagas<Order> sagas = SagaWorker.sagas(shop, mutant == Mutant.NONE, order -> {});
    SortedMap<Long, String> outcomes = new TreeMap<>();
    for (long number = 1; number < firstUnknown(); number++) {
      Optional<SagaOutcome<Order>> outcome = sagas.find("" + number);
      while (outcome.isPresent() && outcome.get() instanceof SagaOutcome.UnderWay) {
        LockSupport.parkNanos(NANOS_BETWEEN_POLLS);
        sagas.recover();
        outcome = sagas.find("" + number);
      }
      if (outcome.isPresent()) {
        outcomes.put(number, outcome.get().getClass().getSimpleName());
      }
    }
    return outcomes;
  }

  /**
   * Each movement of an order that was completed is there once; of one that was compensated none,
   * or one and its opposite.
   */
  private static void balance(
      DataSource connections, SortedMap<Long, String> outcomes, Step undoable, Step last)
      throws SQLException {
    AccountBooks books = new AccountBooks(connections, true, order -> {});
    SortedMap<Long, SortedMap<String, List<Integer>>> movements = books.movements();
    assertThat(outcomes.keySet()).as("orders begun").containsAll(movements.keySet());
    SortedMap<String, Long> accounts = new TreeMap<>(AccountBooks.EMPTY);
    outcomes.forEach((order, outcome) -> {
      Map<String, List<Integer>> moved = movements.getOrDefault(order, new TreeMap<>());
      if (outcome.equals(COMPLETED)) {
        for (Step step : List.of(undoable, last)) {
          assertThat(moved.get(step.name()))
              .as("movements to %s in order %d, which was completed", step.name(), order)
              .isEqualTo(List.of(step.amount()));
          accounts.merge(step.from(), (long) -step.amount(), Long::sum);
          accounts.merge(step.to(), (long) step.amount(), Long::sum);
        }
      } else {
        assertThat(moved)
            .as("movements in order %d, which was compensated", order)
            .isIn(
                Map.of(), Map.of(undoable.name(), List.of(undoable.amount(), -undoable.amount())));
      }
    });
    assertThat(books.accounts()).isEqualTo(accounts);
  }
}
