package dev.synod.bench.tasks;

import static dev.synod.bench.tasks.TaskBenchmarks.print;
import static dev.synod.bench.tasks.TaskBenchmarks.quantile;

import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Tasks per second. The contenders take turns, so that other load affects them alike, and each
 * figure is the median of the rounds.
 */
final class ThroughputBenchmark {
  private static final int ROUNDS = 3;
  private static final List<String> LOADS = List.of("1 producer", "8 producers", "backlog");

  private ThroughputBenchmark() {}

  static void run(Server server, Scale scale) throws Exception {
    List<Contender.Kind> kinds = Contender.all();
    Turn.Rate[][][] rates = new Turn.Rate[kinds.size()][ROUNDS][];
    for (int round = -1; round < ROUNDS; round++) { // The first round only warms up the JVM.
      for (int kind = 0; kind < kinds.size(); kind++) {
        long began = System.nanoTime();
        rates[kind][Math.max(0, round)] = turn(server, kinds.get(kind), scale);
        System.err.printf(
            Locale.ROOT,
            "round %d of %d: %s took %.0f s%n",
            round + 2,
            ROUNDS + 1,
            kinds.get(kind).name(),
            (System.nanoTime() - began) / 1e9);
      }
    }
    print("Throughput: one order and one task per transaction, or a stored backlog");
    print("%-12s %-20s %9s %12s %11s", "load", "queue", "tasks/s", "CPU us/task", "Synod/peer");
    for (int load = 0; load < LOADS.size(); load++) {
      for (int kind = 0; kind < kinds.size(); kind++) {
        report(load, kinds.get(kind).name(), rates[0], rates[kind]);
      }
    }
    print("Goal: twice the fastest peer. JobRunr's task is not part of the order's transaction.");
    ceiling(server, scale);
  }

  private static Turn.Rate[] turn(Server server, Contender.Kind kind, Scale scale)
      throws Exception {
    try (Turn turn = new Turn(server, kind, scale)) {
      Turn.Rate backlog = turn.drain(scale.count(5_000));
      return new Turn.Rate[] {
        turn.endToEnd(1, scale.seconds(1)), turn.endToEnd(8, scale.seconds(2)), backlog
      };
    }
  }

  private static void report(int load, String name, Turn.Rate[][] ours, Turn.Rate[][] theirs) {
    print(
        "%-12s %-20s %,9.0f %,12.0f %10.2fx",
        LOADS.get(load),
        name,
        median(round -> theirs[round][load].perSecond()),
        median(round -> theirs[round][load].cpuMicros()),
        median(round -> ours[round][load].perSecond() / theirs[round][load].perSecond()));
  }

  private static double median(IntToDoubleFunction ofRound) {
    return quantile(0.5, IntStream.range(0, ROUNDS).mapToDouble(ofRound).toArray());
  }

  /** No queue in the database can exceed the rate at which its rows can be committed. */
  private static void ceiling(Server server, Scale scale) throws Exception {
    try (Turn turn = new Turn(server, new Contender.Kind("no queue", BareInsert::new), scale)) {
      turn.endToEnd(8, scale.seconds(1));
      print(
          "Upper bound (the order and one more row, no worker): %,.0f/s with 1 producer, %,.0f/s"
              + " with 8",
          turn.endToEnd(1, scale.seconds(2)).perSecond(),
          turn.endToEnd(8, scale.seconds(2)).perSecond());
    }
  }

  /** Inserts a row for each task, and counts it as run. */
  private record BareInsert(Database database, Ledger ledger) implements Contender {
    @Override
    public long order(int number) throws Exception {
      database.transaction(connection -> {
        Database.insertOrder(connection, number);
        Database.insertOrder(connection, -1L - number);
      });
      ledger.ran(number);
      return System.nanoTime();
    }

    @Override
    public void store(int first, int count) {
      throw new UnsupportedOperationException("there are no workers");
    }

    @Override
    public void start() {
      throw new UnsupportedOperationException("there are no workers");
    }

    @Override
    public String unfinished() {
      return "select 0";
    }

    @Override
    public void close() {}
  }
}
