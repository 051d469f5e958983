package dev.synod.patterns.crash;

import dev.synod.patterns.crash.SagaSite.Shop;
import dev.synod.patterns.crash.SagaWorker.Opening;
import dev.synod.patterns.crash.ShopRelease.Purchase;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * A process of one release of a shop, which takes orders until it is killed, or until its standard
 * input ends. Customers note in a file what they order, and what they are told.
 */
public final class ShopWorker {

  /** Between the first orders of two workers. */
  static final long ORDERS = 1_000_000;

  private static final int CUSTOMERS = 4;
  private static final long LONGEST_PAUSE = 1_000_000_000;
  private static final Duration BETWEEN_RECOVERIES = Duration.ofSeconds(10);

  private final Sagas<Purchase> sagas;
  private final Path notes;

  private ShopWorker(Sagas<Purchase> sagas, Path notes) {
    this.sagas = sagas;
    this.notes = notes;
  }

  /** The arguments that follow those of the site. */
  static List<String> arguments(ShopRelease release, long worker, Path notes) {
    return List.of(release.name(), "" + worker, notes.toString());
  }

  /** The whole life of the process. */
  public static void run(String[] arguments, Opening opening) throws SQLException, IOException {
    List<String> all = Arrays.asList(arguments);
    List<String> own = all.subList(all.size() - 3, all.size());
    Shop shop = opening.open(all.subList(0, all.size() - 3));
    Sagas<Purchase> sagas = ShopRelease.valueOf(own.getFirst()).sagas(shop);
    sagas.recoverEvery(BETWEEN_RECOVERIES);
    ShopWorker worker = new ShopWorker(sagas, Path.of(own.get(2)));
    long first = Long.parseLong(own.get(1)) * ORDERS;
    for (int customer = 0; customer < CUSTOMERS; customer++) {
      long begin = first + customer;
      Thread.ofPlatform().name("customer").start(() -> worker.order(begin));
    }
    while (System.in.read() >= 0) {
      // Until whoever started this process has ended, or dismisses it.
    }
    Runtime.getRuntime().halt(0);
  }

  private void order(long first) {
    SplittableRandom random = new SplittableRandom(first);
    for (long number = first; ; number += CUSTOMERS) {
      try {
        note(number + "\t");
        note(number + "\t" + outcome(number));
      } catch (InterruptedException | IOException failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
      LockSupport.parkNanos(random.nextLong(LONGEST_PAUSE));
    }
  }

  /** Without an answer, the customer sends the order again. */
  private String outcome(long number) throws InterruptedException {
    while (true) {
      try {
        SagaOutcome<Purchase> outcome = sagas.run("" + number, new Purchase(number, 1));
        return outcome instanceof SagaOutcome.UnderWay ? "" : outcome.getClass().getSimpleName();
      } catch (StoreException noAnswer) {
        LockSupport.parkNanos(LONGEST_PAUSE);
      }
    }
  }

  private void note(String line) throws IOException {
    Files.writeString(notes, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
