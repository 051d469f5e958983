package dev.synod.bench.simulation;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Measures one subject, and prints a line for each result. */
record Measurements(Subject subject, PrintStream out) {

  private static final String SEED_PROPERTY = "synod.seed";
  private static final int TRIALS = 5;
  private static final Duration LONGEST_TRIAL = Duration.ofSeconds(4);

  private record Trial(long nanos, int rounds, boolean failed) {}

  /** Repeats all seeds in a second search, and the given number in a test of their own. */
  void simulation(int singleReplays) {
    // The first run starts the application and loads its classes. The JIT warm-up is measured.
    replay(1, new Runs());
    Runs search = throughput();
    Runs again = new Runs();
    subject.simulate(false, again);
    Runs alone = new Runs();
    // The reverse order exposes state that one seed leaves for the next.
    for (int seed = Subject.SEEDS; seed > 0; seed -= Subject.SEEDS / singleReplays) {
      replay(seed, alone);
    }
    out.printf(
        Locale.ROOT,
        "  equal replays                 %,d of %,d in sequence, %,d of %,d with -Dsynod.seed%n",
        again.countEqualTo(search),
        search.seeds(),
        alone.countEqualTo(search),
        alone.seeds());
    firstFailure();
  }

  private Runs throughput() {
    Runs runs = new Runs();
    Duration cpu = cpuTime();
    long start = System.nanoTime();
    subject.simulate(false, runs);
    out.printf(
        Locale.ROOT,
        "  throughput                    %,.0f seeds/s (%.1f ms of JVM CPU time per seed)%n",
        runs.seeds() * 1e9 / (System.nanoTime() - start),
        cpuTime().minus(cpu).toNanos() / 1e6 / runs.seeds());
    return runs;
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private void replay(int seed, Runs runs) {
    System.setProperty(SEED_PROPERTY, Integer.toString(seed));
    try {
      subject.simulate(false, runs);
    } finally {
      System.clearProperty(SEED_PROPERTY);
    }
  }

  private void firstFailure() {
    Runs runs = new Runs();
    long start = System.nanoTime();
    try {
      subject.simulate(true, runs);
      out.printf(Locale.ROOT, "  first failure, simulation     none in %,d seeds%n", runs.seeds());
    } catch (AssertionError found) {
      out.printf(
          Locale.ROOT,
          "  first failure, simulation     %,.0f ms (seed %,d; shrunk and reported after %,.0f"
              + " ms)%n",
          (runs.endNanos() - start) / 1e6,
          runs.seeds(),
          (System.nanoTime() - start) / 1e6);
    }
  }

  void plainThreads() throws Exception {
    List<Trial> trials = new ArrayList<>();
    while (trials.size() < TRIALS) {
      trials.add(trial());
    }
    trials.sort(Comparator.comparingLong(Trial::nanos));
    Trial median = trials.get(TRIALS / 2);
    out.printf(
        Locale.ROOT,
        "  first failure, plain threads  %s%,.0f ms (round %,d; median of %d trials, of which %d"
            + " failed)%n",
        median.failed ? "" : "none in ",
        median.nanos / 1e6,
        median.rounds,
        TRIALS,
        trials.stream().filter(Trial::failed).count());
  }

  private Trial trial() throws Exception {
    try (PlainThreads threads = new PlainThreads()) {
      long start = threads.nanoTime();
      for (int round = 1; ; round++) {
        boolean failed = subject.failsOn(threads);
        long nanos = threads.nanoTime() - start;
        if (failed || nanos > LONGEST_TRIAL.toNanos()) {
          return new Trial(nanos, round, failed);
        }
      }
    }
  }
}
