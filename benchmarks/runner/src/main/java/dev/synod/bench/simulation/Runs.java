package dev.synod.bench.simulation;

import dev.synod.junit.SimulatedRun;
import dev.synod.junit.run.RunThreads;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Observes the runs of a simulated test. A run's first random number identifies its seed. */
final class Runs {

  /** The schedule is a hash of each thread switch, its virtual time, and each statement. */
  private record Result(long schedule, Object outcome) {}

  private final Map<Long, Result> results = new HashMap<>();
  private final Map<Long, Long> endNanos = new HashMap<>();

  /**
   * Runs the body of a test, which returns what its requests did. Only a seed's first run counts.
   */
  void observe(SimulatedRun run, Callable<Object> body) throws Exception {
    RunThreads threads = Objects.requireNonNull(RunThreads.current());
    long seed = run.random().nextLong();
    threads.resources().onEnd(() -> end(seed));
    Object outcome = body.call();
    results.putIfAbsent(seed, new Result(threads.summary().fingerprint(), outcome));
  }

  private void end(long seed) {
    endNanos.putIfAbsent(seed, System.nanoTime());
  }

  int seeds() {
    return endNanos.size();
  }

  /** Returns when the last seed ended. In a failing test, shrinking begins then. */
  long endNanos() {
    return endNanos.values().stream().max(Comparator.naturalOrder()).orElseThrow();
  }

  long countEqualTo(Runs other) {
    return results.entrySet().stream().filter(other.results.entrySet()::contains).count();
  }
}
