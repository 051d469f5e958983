package dev.synod.examples.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.patterns.broadcast.BroadcastOptions;
import dev.synod.patterns.broadcast.CommandOutcome;
import dev.synod.patterns.broadcast.ReplicatedState;
import dev.synod.patterns.broadcast.StateMachine;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.StoreException;
import dev.synod.stores.h2.H2Store;
import java.util.Map;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.jdbcx.JdbcConnectionPool;

/** A process with a copy of the state. It answers each line of its input with one line. */
final class Member {
  static final String UNKNOWN = "unknown";

  private static final int START_ATTEMPTS = 12;

  /** Short segments, so that even a brief run has many snapshots. */
  private static final BroadcastOptions OPTIONS = BroadcastOptions.DEFAULT.withSegmentWrites(32);

  private Member() {}

  /** Runs a member on the H2 database whose URL is in the environment variable {@code STORE}. */
  public static void main(String[] arguments) throws InterruptedException {
    BlockingQueue<String> requests = readRequests();
    var connections = JdbcConnectionPool.create(System.getenv("STORE"), null, null);
    try (H2Store store = H2Store.over(connections, Durability.POWER_LOSS)) {
      serve(store, requests);
    }
  }

  /**
   * Reads the lines of the standard input in the background, and halts the JVM when the input ends.
   * The input ends with the parent process, which a member must not outlive even while it waits for
   * the store.
   */
  static BlockingQueue<String> readRequests() {
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          for (Scanner input = new Scanner(System.in, UTF_8); input.hasNextLine(); ) {
            requests.add(input.nextLine());
          }
          Runtime.getRuntime().halt(0);
        });
    return requests;
  }

  /** Prints how many commands came from a snapshot, and then answers each request. */
  static void serve(CoordinationStore store, BlockingQueue<String> requests)
      throws InterruptedException {
    // The earliest state to which this process has applied a command is that of its snapshot.
    AtomicLong earliest = new AtomicLong(Long.MAX_VALUE);
    StateMachine<Sequences, String, Long> machine =
        new StateMachine<>(
            new Sequences(Map.of(), 0),
            (state, name) -> {
              earliest.accumulateAndGet(state.commands(), Math::min);
              return state.next(name);
            },
            ResultCodec.of(Sequences.class),
            ResultCodec.text());
    try (var member = start(store, machine)) {
      System.out.println(Math.min(member.read().commands(), earliest.get()));
      while (true) {
        String[] words = requests.take().split(" ", 2);
        System.out.println(answer(member, words[0], words[1]));
      }
    }
  }

  /** Retries, because a new JVM on a busy host can take longer than the timeout to connect. */
  private static ReplicatedState<Sequences, String, Long> start(
      CoordinationStore store, StateMachine<Sequences, String, Long> machine)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return ReplicatedState.start(Leases.over(store), "sequences", machine, OPTIONS);
      } catch (StoreException late) {
        if (attempt == START_ATTEMPTS || !late.isTransient()) {
          throw late;
        }
      }
    }
  }

  private static Object answer(
      ReplicatedState<Sequences, String, Long> member, String request, String name)
      throws InterruptedException {
    try {
      return switch (request) {
        case "next" ->
            switch (member.submit(UUID.randomUUID().toString(), name)) {
              case CommandOutcome.Applied<Long> applied -> applied.result();
              case CommandOutcome.Unknown<Long> unknown -> UNKNOWN;
              case CommandOutcome.AppliedEarlier<Long> ofRetry -> UNKNOWN;
              case CommandOutcome.Forgotten<Long> ofRetry -> UNKNOWN;
              case CommandOutcome.IdInUse<Long> ofRetry -> UNKNOWN;
              case CommandOutcome.Failed<Long> failed ->
                  throw new IllegalStateException(failed.cause());
            };
        case "read" -> member.readLinearizable().lastOf(name);
        case "read-local" -> member.read().lastOf(name);
        case "state" -> member.readLinearizable();
        default -> throw new IllegalArgumentException("unknown request: " + request);
      };
    } catch (StoreException timedOut) {
      return UNKNOWN;
    }
  }
}
