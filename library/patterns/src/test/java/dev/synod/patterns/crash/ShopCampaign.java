package dev.synod.patterns.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.crash.SagaSite.Shop;
import dev.synod.patterns.crash.ShopRelease.Purchase;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.Sagas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Runs a shop of three processes for a while, in which processes are killed, passwords change, the
 * database crashes, new releases are deployed, and the bank is away for a twelfth of the time.
 */
final class ShopCampaign {

  private static final String COMPLETED = "Completed";
  private static final int PROCESSES = 3;
  private static final Duration UNPUBLISHED = Duration.ofSeconds(6);
  private static final Duration BETWEEN_POLLS = Duration.ofSeconds(1);

  /** A part of the time: the bank is away for this long, from the middle on. */
  private static final int AWAY = 12;

  private final ShopOperations site;
  private final Path notes;
  private final SplittableRandom random;
  private final JvmHost clock = new JvmHost();
  private final List<WorkerProcess> processes = new ArrayList<>();
  private ShopRelease release = ShopRelease.FIRST;
  private long workers;

  ShopCampaign(ShopOperations site, Path notes, long seed) {
    this.site = site;
    this.notes = notes;
    this.random = new SplittableRandom(seed);
  }

  /** How often what happens. */
  record Plan(int kills, int passwords, int restarts, int deployments) {}

  private record Incident(long nanos, Action action) {}

  private interface Action {
    void run() throws Exception;
  }

  /**
   * Runs it.
   *
   * @return what became of the orders
   * @throws AssertionError if one is neither completed nor undone in the end, or the books are
   *     wrong
   */
  String run(Duration length, Plan plan) throws Exception {
    try (Shop shop = site.openShop()) {
      AccountBooks.create(shop.place().connections());
      AccountBooks.create(shop.bank());
    }
    long begin = clock.nanoTime();
    try {
      for (int process = 0; process < PROCESSES; process++) {
        processes.add(start());
      }
      for (Incident incident : incidents(length.toNanos(), plan)) {
        awaitNanos(begin + incident.nanos());
        incident.action().run();
      }
      awaitNanos(begin + length.toNanos());
    } finally {
      processes.forEach(WorkerProcess::close);
    }
    try (Shop shop = site.openShop()) {
      return settle(shop) + " after " + plan;
    }
  }

  private List<Incident> incidents(long nanos, Plan plan) {
    List<Incident> all = new ArrayList<>();
    spread(all, nanos, plan.kills(), this::kill);
    spread(all, nanos, plan.passwords(), this::changePassword);
    spread(all, nanos, plan.restarts(), site::restart);
    spread(all, nanos, plan.deployments(), this::deploy);
    all.add(new Incident(nanos / 2, () -> site.openBank(false)));
    all.add(new Incident(nanos / 2 + nanos / AWAY, () -> site.openBank(true)));
    all.sort(Comparator.comparingLong(Incident::nanos));
    return all;
  }

  /** One at a random moment of each part of the time. */
  private void spread(List<Incident> all, long nanos, int times, Action action) {
    for (int time = 0; time < times; time++) {
      long part = nanos / times;
      all.add(new Incident(time * part + random.nextLong(part), action));
    }
  }

  private void awaitNanos(long instant) {
    for (long left = instant - clock.nanoTime(); left > 0; left = instant - clock.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private WorkerProcess start() throws IOException {
    workers++;
    List<String> command = new ArrayList<>(site.workerCommand());
    command.addAll(ShopWorker.arguments(release, workers, notes.resolve(workers + ".txt")));
    return WorkerProcess.start(command, ClassArchive.none());
  }

  private void kill() throws IOException {
    int process = random.nextInt(PROCESSES);
    processes.get(process).close();
    processes.set(process, start());
  }

  private void changePassword() throws SQLException, IOException {
    site.changePassword();
    awaitNanos(clock.nanoTime() + UNPUBLISHED.toNanos());
    site.publishPassword();
  }

  /** One process after another, while the others work. */
  private void deploy() throws IOException, InterruptedException {
    release = ShopRelease.values()[release.ordinal() + 1];
    for (int process = 0; process < PROCESSES; process++) {
      processes.get(process).dismiss();
      processes.set(process, start());
      awaitNanos(clock.nanoTime() + UNPUBLISHED.toNanos());
    }
  }

  /** What customers noted last of each order: an outcome, or nothing. */
  private SortedMap<Long, String> said() throws IOException {
    SortedMap<Long, String> said = new TreeMap<>();
    try (Stream<Path> files = Files.list(notes)) {
      for (Path file : files.sorted().toList()) {
        String text = Files.readString(file);
        text.substring(0, text.lastIndexOf('\n') + 1)
            .lines()
            .map(line -> line.split("\t", 2))
            .forEach(parts -> said.put(Long.parseLong(parts[0]), parts[1]));
      }
    }
    return said;
  }

  private String settle(Shop shop) throws Exception {
    SortedMap<Long, String> said = said();
    SortedMap<Long, String> outcomes = outcomes(shop, said);
    assertThat(SagaOperator.over(shop.place().store()).parked()).isEmpty();
    said.forEach((order, outcome) ->
        assertThat(outcomes.getOrDefault(order, "none"))
            .as("outcome of order %d, of which was said '%s'", order, outcome)
            .startsWith(outcome));
    balance(shop, outcomes);
    int completed = Collections.frequency(outcomes.values(), COMPLETED);
    return "%d orders completed, %d undone, %d of them without an answer to the customer"
        .formatted(
            completed,
            outcomes.size() - completed,
            said.values().stream().filter(String::isEmpty).count());
  }

  /** Waits for all that are under way: the last release finishes them without a hand. */
  private SortedMap<Long, String> outcomes(Shop shop, SortedMap<Long, String> said)
      throws InterruptedException {
    Sagas<Purchase> sagas = release.sagas(shop);
    sagas.recoverEvery(BETWEEN_POLLS);
    SortedMap<Long, String> outcomes = new TreeMap<>();
    for (long order : said.keySet()) {
      sagas
          .await("" + order, Duration.ofMinutes(15))
          .ifPresent(outcome -> outcomes.put(order, outcome.getClass().getSimpleName()));
    }
    assertThat(outcomes.values()).containsOnly(COMPLETED, "Compensated");
    return outcomes;
  }

  private static void balance(Shop shop, SortedMap<Long, String> outcomes) throws SQLException {
    balance(shop.place().connections(), outcomes, "reserve", "send");
    balance(shop.bank(), outcomes, "charge", "thank");
  }

  /**
   * Each movement of a completed order is there once, and each of an undone one has its opposite.
   *
   * @param always steps of all releases
   */
  private static void balance(
      DataSource connections, SortedMap<Long, String> outcomes, String... always)
      throws SQLException {
    AccountBooks books = new AccountBooks(connections, true, order -> {});
    SortedMap<Long, SortedMap<String, List<Integer>>> all = books.movements();
    assertThat(outcomes.keySet()).as("orders begun").containsAll(all.keySet());
    outcomes.forEach((order, outcome) -> {
      SortedMap<String, List<Integer>> moved = all.getOrDefault(order, new TreeMap<>());
      boolean completed = outcome.equals(COMPLETED);
      if (completed) {
        assertThat(moved).as("movements of order %d", order).containsKeys(always);
      }
      moved.forEach((step, amounts) -> {
        int first = amounts.getFirst();
        assertThat(amounts)
            .as("movements to %s in order %d: %s", step, order, outcome)
            .isEqualTo(completed ? List.of(first) : List.of(first, -first));
      });
    });
  }
}
