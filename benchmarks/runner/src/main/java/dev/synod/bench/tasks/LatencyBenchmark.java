package dev.synod.bench.tasks;

import static dev.synod.bench.tasks.TaskBenchmarks.print;
import static dev.synod.bench.tasks.TaskBenchmarks.quantile;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** The delay until an idle system starts a task, or continues a saga after a signal. */
final class LatencyBenchmark {
  private static final int SAMPLES = 500;
  private static final String HEADER = "%-30s %9s %9s %12s %12s";

  /** Sagas that wait for a signal, and whose next step calls {@link Ledger#ran}. */
  interface Waiters extends AutoCloseable {
    void start(int number) throws Exception;

    void signal(int number) throws Exception;

    @Override
    void close();
  }

  private LatencyBenchmark() {}

  static void tasks(Server server, Scale scale) throws Exception {
    print("Latency from the commit request to the start of the handler, on an idle queue");
    print(HEADER, "queue", "p50 ms", "p99 ms", "p50 / Synod", "p99 / Synod");
    List<Contender.Kind> kinds = new ArrayList<>(Contender.all());
    kinds.add(1, new Contender.Kind("Synod, on another instance", SynodTasks::remote));
    List<double[]> results = new ArrayList<>();
    for (Contender.Kind kind : kinds) {
      try (Turn turn = new Turn(server, kind, scale)) {
        turn.drain(scale.count(1_000)); // This and the next load warm up the JVM.
        turn.endToEnd(1, scale.seconds(1));
        results.add(turn.latencies(scale.count(SAMPLES)));
        report(kind.name(), results.getLast(), results.getFirst());
      }
    }
    print(
        "Goal: the lowest p99, and under 50 ms. The peers' workers share the producer's instance.");
  }

  static void signals(Server server, Scale scale) throws Exception {
    print("Latency from the call that sends a signal to the start of the next step");
    print(HEADER, "sagas", "p50 ms", "p99 ms", "p50 / Synod", "p99 / Synod");
    double[] ours = signals(server, scale, SynodSagas::new);
    report("Synod", ours, ours);
    report("DBOS Transact", signals(server, scale, DbosWaiters::new), ours);
    print("Goal: twice as fast.");
  }

  private static double[] signals(
      Server server, Scale scale, BiFunction<Database, Ledger, Waiters> opener) throws Exception {
    int warmUp = scale.count(1_500);
    double[] millis = new double[scale.count(SAMPLES)];
    Ledger ledger = new Ledger(warmUp + millis.length);
    try (Database database = server.newDatabase();
        Waiters waiters = opener.apply(database, ledger)) {
      for (int index = -warmUp; index < millis.length; index++) {
        int number = ledger.issue(1);
        waiters.start(number);
        Pause.millis(index < 0 ? 0 : 30); // The saga reaches its wait.
        long sent = System.nanoTime();
        waiters.signal(number);
        if (index >= 0 || index % 10 == -1) {
          ledger.awaitAll();
        }
        if (index >= 0) {
          millis[index] = (ledger.startOf(number) - sent) / 1e6;
        }
      }
    }
    return millis;
  }

  private static void report(String name, double[] millis, double[] ours) {
    print(
        "%-30s %9.2f %9.2f %11.2fx %11.2fx",
        name,
        quantile(0.5, millis),
        quantile(0.99, millis),
        quantile(0.5, millis) / quantile(0.5, ours),
        quantile(0.99, millis) / quantile(0.99, ours));
  }
}
