package dev.synod.deployment;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Concurrent clients. A parallel stream would share its threads with other test classes. */
public final class Clients {

  private Clients() {}

  /** Runs each client, numbered from 0, on a thread of its own, and fails if any of them does. */
  public static void run(int count, IntConsumer client) {
    List<CompletableFuture<Void>> clients;
    try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
      clients =
          IntStream.range(0, count)
              .mapToObj(number -> CompletableFuture.runAsync(() -> client.accept(number), threads))
              .toList();
    }
    clients.forEach(CompletableFuture::join);
  }
}
