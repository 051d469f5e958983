package dev.synod.bench.checker;

import dev.synod.bench.checker.GeneratedHistory.Kind;
import dev.synod.bench.processor.PeakMemory;
import dev.synod.bench.processor.ProcessorTime;
import dev.synod.checker.budget.Budget;
import dev.synod.checker.budget.Judgement;
import dev.synod.checker.linearizability.Linearizability;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * How fast linearizability is checked, in one thread, beside Porcupine and Knossos: recorded
 * histories, and generated ones. Porcupine runs in this benchmark if {@link PorcupineProgram} is
 * given; otherwise, and for Knossos, the times are recorded ones of two shared cores. Hot is the
 * fastest of some rounds after others, in processor time. Cold is a JVM of its own for one round:
 * from its start to its end, without the time it takes to generate the history.
 */
public final class CheckerBenchmark {

  /** The flags of a JVM for one cold round. */
  static final List<String> COLD_FLAGS =
      Stream.concat(
              Stream.of("-XX:+UseSerialGC", "-Xmx1g"), FileBenchmark.LATE_OPTIMIZATION.stream())
          .toList();

  /** A generated history, what it may take, and what it takes Porcupine (0 if it does not end). */
  private record Case(
      Kind kind, int calls, int clients, boolean violated, double limitMillis, double porcupine) {

    String label() {
      return "%,9d x %2d %-15s%s"
          .formatted(calls, clients, kind, violated ? " late violation" : "");
    }

    History history() {
      return GeneratedHistory.of(kind, calls, clients, violated);
    }
  }

  private static final List<Case> CASES =
      List.of(
          new Case(Kind.FEW_VALUES, 1_000, 5, false, 0, 1.2),
          new Case(Kind.FEW_VALUES, 10_000, 5, false, 0, 67),
          new Case(Kind.FEW_VALUES, 30_000, 5, false, 0, 297),
          new Case(Kind.FEW_VALUES, 100_000, 5, false, 300, 3_400),
          new Case(Kind.UNIQUE_VALUES, 100_000, 5, false, 300, 8_500),
          new Case(Kind.FEW_VALUES, 1_000, 20, false, 0, 850),
          new Case(Kind.UNIQUE_VALUES, 1_000, 20, false, 0, 7_600),
          new Case(Kind.FEW_VALUES, 10_000, 10, false, 0, 220),
          new Case(Kind.FEW_VALUES, 10_000, 10, true, 0, 3_950),
          new Case(Kind.FEW_VALUES, 30_000, 10, true, 1_000, 0),
          new Case(Kind.FEW_VALUES, 10_000, 20, false, 500, 34_000),
          new Case(Kind.UNIQUE_VALUES, 10_000, 20, false, 0, 0),
          new Case(Kind.UNIQUE_VALUES, 30_000, 20, false, 0, 0),
          new Case(Kind.UNIQUE_VALUES, 100_000, 20, false, 1_000, 0),
          new Case(Kind.UNIQUE_WRITES, 100_000, 20, false, 1_000, 0),
          new Case(Kind.UNIQUE_WRITES, 100_000, 20, true, 1_000, 0),
          new Case(Kind.UNIQUE_WRITES, 1_000_000, 20, false, 5_000, 0),
          new Case(Kind.UNIQUE_VALUES, 1_000_000, 20, false, 5_000, 0),
          new Case(Kind.QUEUE, 1_000_000, 20, false, 5_000, 0),
          new Case(Kind.SET, 1_000_000, 20, false, 5_000, 0),
          new Case(Kind.STACK, 1_000_000, 20, false, 5_000, 0),
          new Case(Kind.PRIORITY_QUEUE, 1_000_000, 20, false, 5_000, 0));

  private CheckerBenchmark() {}

  /** Runs all. */
  public static void run() {
    try {
      RecordedBenchmark.run();
      FileBenchmark.run();
      System.out.println("generated histories, milliseconds; memory is the peak of a separate JVM");
      System.out.printf(
          Locale.ROOT,
          "%-46s %10s %8s %8s %7s %9s %9s%n",
          "operations x clients, object",
          "Porcupine",
          "hot",
          "cold",
          "limit",
          "counted",
          "resident");
      cold(CASES.get(0));
      for (Case each : CASES) {
        print(each);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void print(Case each) throws IOException {
    History history = each.history();
    Linearizability<?> checker = new Linearizability<>(each.kind.type());
    Judgement judgement = checker.judge(history, budget(each));
    int rounds = each.calls >= 1_000_000 ? 3 : each.calls >= 100_000 ? 8 : 30;
    double hot = ProcessorTime.millis(rounds, () -> checker.decide(history, budget(each)));
    ProgramRun run = cold(each);
    String[] generatedAndResident = run.printed().split(" ", -1);
    double cold = run.millis() - Double.parseDouble(generatedAndResident[0]);
    System.out.printf(
        Locale.ROOT,
        "%-46s %10s %8.1f %8.0f %7s %6d MB %6s MB %s%n",
        each.label(),
        each.porcupine == 0 ? "gives up" : "%,.1f".formatted(peer(each, history)),
        hot,
        cold,
        each.limitMillis == 0 ? "" : "%,.0f".formatted(each.limitMillis),
        judgement.effort().bytes() >> 20,
        generatedAndResident[1],
        remark(each, judgement.verdict(), hot));
  }

  private static ProgramRun cold(Case each) {
    String index = Integer.toString(CASES.indexOf(each));
    return ProgramRun.ofSynod(CheckerBenchmark.class, COLD_FLAGS, index);
  }

  private static double peer(Case each, History history) {
    return PorcupineProgram.given()
        .map(program -> program.millis("etcd-cas-register", history))
        .orElse(each.porcupine);
  }

  /** A minute or so, and half of what the limits allow the whole process. */
  private static Budget budget(Case each) {
    return Budget.STANDARD.withBytes(each.calls >= 1_000_000 ? 1L << 30 : 512L << 20);
  }

  private static String remark(Case each, Verdict verdict, double hot) {
    boolean right =
        each.violated ? verdict instanceof Verdict.Violated : verdict instanceof Verdict.Holds;
    String wrong = right ? "" : "  WRONG: " + verdict;
    return wrong + (each.limitMillis > 0 && hot > each.limitMillis ? "  OVER THE LIMIT" : "");
  }

  /** A cold round of the case with this index. Prints the milliseconds of generating, and MiB. */
  public static void main(String[] arguments) throws IOException {
    long began = System.nanoTime();
    Case each = CASES.get(Integer.parseInt(arguments[0]));
    History history = each.history();
    long generated = System.nanoTime() - began;
    new Linearizability<>(each.kind.type()).decide(history, budget(each));
    System.out.printf(Locale.ROOT, "%.0f %d%n", generated / 1e6, PeakMemory.mebibytes());
  }
}
