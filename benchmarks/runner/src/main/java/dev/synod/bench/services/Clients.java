package dev.synod.bench.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.DoubleUnaryOperator;

/**
 * The clients of one endpoint. They arrive as a Poisson process, whether or not earlier requests
 * have ended. Their timeouts and attempts bound the requests that are open.
 */
final class Clients implements AutoCloseable {

  private static final double LATE_SECONDS = 0.1;
  private static final double MOST_LATE = 0.01;
  private static final double LONGEST_DELAY_SECONDS = 1;

  private record Request(double due, CompletableFuture<Boolean> succeeded) {}

  /** Requests that have ended. */
  record Count(long sent, long succeeded) {

    Count plus(Count other) {
      return new Count(sent + other.sent, succeeded + other.succeeded);
    }

    double goodput() {
      return sent == 0 ? 1 : (double) succeeded / sent;
    }

    /** Whether 95% have succeeded. Among few requests, one failure in ten may be chance. */
    boolean isHealthy() {
      return sent - succeeded <= Math.max(Math.min(2, sent / 10), sent / 20);
    }
  }

  private final Shop shop;
  private final Entry entry;
  private final Stopwatch watch;
  private final List<Request> requests = new ArrayList<>();
  private final Queue<Double> delays = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Plans the arrivals of some seconds, and starts to send them.
   *
   * @param load the multiple of the stated peak at each second
   */
  Clients(Shop shop, Entry entry, Stopwatch watch, DoubleUnaryOperator load, int seconds) {
    this.shop = shop;
    this.entry = entry;
    this.watch = watch;
    SplittableRandom random = new SplittableRandom(entry.id().hashCode());
    for (double due = 0; due < seconds; ) {
      requests.add(new Request(due, new CompletableFuture<>()));
      due += random.nextExponential() / (entry.perSecond() * load.applyAsDouble(due));
    }
    requests.forEach(each -> threads.execute(() -> each.succeeded.complete(send(each))));
  }

  /** After a failure, a client tries again when its timeout has passed, as in the simulation. */
  private boolean send(Request request) {
    UUID key = UUID.randomUUID();
    for (int attempt = 0; attempt < entry.attempts(); attempt++) {
      double due = request.due + attempt * entry.timeout().toMillis() / 1e3;
      if (!watch.await(due)) {
        return false;
      }
      delays.add(watch.seconds() - due);
      if (shop.serves(entry, key)) {
        return true;
      }
    }
    return false;
  }

  Entry entry() {
    return entry;
  }

  /** Waits until the requests from one second up to another have ended, and counts them. */
  Count between(int from, int to) {
    List<Boolean> results =
        requests.stream()
            .filter(each -> each.due >= from && each.due < to)
            .map(each -> each.succeeded.join())
            .toList();
    return new Count(results.size(), results.stream().filter(each -> each).count());
  }

  /** Returns why the load was not the planned one; empty if it was. */
  List<String> doubts() {
    long late = delays.stream().filter(each -> each > LATE_SECONDS).count();
    double longest = delays.stream().mapToDouble(each -> each).max().orElse(0);
    return late > MOST_LATE * delays.size() || longest > LONGEST_DELAY_SECONDS
        ? List.of(
            String.format(
                Locale.ROOT,
                "the load generator sent %d of %d requests for `%s` late, by up to %.1f s",
                late,
                delays.size(),
                entry.id(),
                longest))
        : List.of();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
