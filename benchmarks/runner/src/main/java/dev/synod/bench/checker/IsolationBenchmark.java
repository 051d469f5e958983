package dev.synod.bench.checker;

import dev.synod.bench.processor.ProcessorTime;
import dev.synod.checker.budget.Budget;
import dev.synod.checker.budget.Judgement;
import dev.synod.checker.isolation.IsolationChecker;
import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.core.guarantee.Isolation;
import java.util.Locale;

/**
 * How fast levels of isolation are checked, on histories of a correct store: the hardest case,
 * since no violation ends the search early. Cold is the first check in this virtual machine, hot
 * the fastest of some after it. {@link FileBenchmark} compares with other checkers.
 */
public final class IsolationBenchmark {

  private static final int ROUNDS = 2;
  private static final Budget BUDGET = Budget.STANDARD.withBytes(3L << 30);

  private IsolationBenchmark() {}

  /** Runs all. */
  public static void run() {
    System.out.println(
        "isolation levels: CPU seconds (cold and warm), steps, and estimated memory in" + " MB");
    lists();
    snapshots();
    weak();
  }

  private static void lists() {
    TransactionHistory history =
        new StoreHistories(1, 20, 3, 50, true, true, 20, 32).generate(1_000_000);
    title("list-append, 20 sessions", history);
    measure(Isolation.STRICT_SERIALIZABLE, history);
    measure(Isolation.SNAPSHOT_ISOLATION, history);
  }

  private static void snapshots() {
    TransactionHistory history =
        new StoreHistories(2, 25, 8, 50, false, false, 1000, Integer.MAX_VALUE).generate(10_000);
    title("registers, 25 sessions", history);
    measure(Isolation.STRONG_SESSION_SNAPSHOT_ISOLATION, history);
    measure(Isolation.SNAPSHOT_ISOLATION, history);
    measure(Isolation.PREFIX, history);
    TransactionHistory serial =
        new StoreHistories(3, 25, 8, 50, false, true, 1000, Integer.MAX_VALUE).generate(10_000);
    title("registers, serial, 25 sessions", serial);
    measure(Isolation.STRONG_SESSION_SERIALIZABLE, serial);
    measure(Isolation.STRICT_SERIALIZABLE, serial);
  }

  private static void weak() {
    TransactionHistory history =
        new StoreHistories(4, 50, 8, 50, false, false, 5000, Integer.MAX_VALUE).generate(125_000);
    title("registers, 50 sessions (80,000 operations took Plume 1.1 to 1.5 s)", history);
    measure(Isolation.MONOTONIC_ATOMIC_VIEW, history);
    measure(Isolation.READ_ATOMIC, history);
    measure(Isolation.TRANSACTIONAL_CAUSAL, history);
  }

  private static void title(String shape, TransactionHistory history) {
    System.out.printf(
        Locale.ROOT,
        "%s: %d transactions, %d operations, %d MB%n",
        shape,
        history.size(),
        history.operations(),
        history.bytes() >> 20);
  }

  private static void measure(Isolation level, TransactionHistory history) {
    IsolationChecker checker = new IsolationChecker(level);
    double cold = ProcessorTime.once(() -> checker.judge(history, BUDGET));
    double hot = ProcessorTime.millis(ROUNDS, () -> checker.judge(history, BUDGET));
    Judgement judgement = checker.judge(history, BUDGET);
    System.out.printf(
        Locale.ROOT,
        "  %-34s %-8s  cold %7.3f  hot %7.3f  (%d steps, %d MB)%n",
        level.id(),
        judgement.verdict().getClass().getSimpleName(),
        cold / 1e3,
        hot / 1e3,
        judgement.effort().steps(),
        judgement.effort().bytes() >> 20);
  }
}
