package dev.synod.bench.checker;

import dev.synod.bench.checker.RegisterFile.Fault;
import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.cli.Main;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.guarantee.Isolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How long {@code synod check} and other checkers take for the same file, each in a process of its
 * own. All have to give the verdict that the file was made for.
 */
public final class FileBenchmark {

  private static final int ROUNDS = 3;

  /** A program that has taken so much processor time does not run again. */
  private static final double LONG_MILLIS = 5_000;

  private static final String HOLDS = "  holds";

  /** The launcher starts {@code synod check} with these, too. */
  public static final List<String> LATE_OPTIMIZATION =
      List.of(
          "-XX:Tier4InvocationThreshold=150000",
          "-XX:Tier4MinInvocationThreshold=18000",
          "-XX:Tier4CompileThreshold=450000",
          "-XX:Tier4BackEdgeThreshold=1200000");

  private static final List<String> FLAGS =
      List.of("-XX:+UseParallelGC", "-XX:MaxRAMPercentage=60");

  private static final Peer ELLE = new Peer("Elle", List.of("--model", "list-append"), "\t true");
  private static final Peer POLYSI = new Peer("PolySI", List.of("audit", "--type=text"), "ACCEPT");
  private static final Peer PLUME =
      new Peer("Plume", List.of("-t", "PLUME", "-i", "TCC"), "ACCEPT");
  private static final Peer AWDIT =
      new Peer("AWDIT", List.of("check", "-i", "causal"), "Consistent.");

  /**
   * Another checker. A system property names its jar or its program.
   *
   * @param arguments what stands before the file
   * @param accepted what it prints if the history is correct
   */
  private record Peer(String name, List<String> arguments, String accepted) {

    String property() {
      return "synod.bench." + name.toLowerCase(Locale.ROOT);
    }

    String comparison(Path file, ProgramRun ours) {
      String given = System.getProperty(property());
      if (given == null) {
        return "-D%s=FILE measures %s too".formatted(property(), name);
      }
      List<String> program =
          Stream.of(List.of(given), arguments, List.of(file.toString()))
              .flatMap(List::stream)
              .toList();
      List<String> jar = Stream.concat(FLAGS.stream(), Stream.of("-jar")).toList();
      ProgramRun theirs =
          fastest(
              name,
              accepted,
              () ->
                  given.endsWith(".jar")
                      ? ProgramRun.ofJava(jar, program)
                      : ProgramRun.of(program));
      return String.format(
          Locale.ROOT,
          "%-8s %s %5.1fx",
          name,
          seconds(theirs),
          theirs.processorMillis() / ours.processorMillis());
    }
  }

  private FileBenchmark() {}

  static void run() throws IOException {
    System.out.printf(
        "files, as whole processes: CPU seconds (elapsed in parentheses), best of up to %d"
            + " runs%n",
        ROUNDS);
    for (Fault fault : Fault.values()) {
      registers(100_000, fault);
    }
    registers(1_000_000, Fault.NONE);
    registers(1_000_000, Fault.SPLIT);
    lists(300_000, ELLE);
    lists(1_000_000);
    snapshots(10_000, 25, Isolation.STRONG_SESSION_SNAPSHOT_ISOLATION, POLYSI);
    snapshots(25_000, 25, Isolation.TRANSACTIONAL_CAUSAL, PLUME, AWDIT);
    snapshots(250_000, 100, Isolation.TRANSACTIONAL_CAUSAL, AWDIT);
  }

  private static void registers(int calls, Fault fault) throws IOException {
    String title =
        "%,d operations of 20 clients on a register, %s"
            .formatted(
                calls,
                switch (fault) {
                  case NONE -> "valid";
                  case TIMEOUTS -> "1% timed out";
                  case SPLIT -> "violated";
                });
    String verdict = fault == Fault.SPLIT ? "VIOLATED" : HOLDS;
    compare(title, RegisterFile.of(calls, fault), Consistency.LINEARIZABLE, verdict);
  }

  private static void lists(int transactions, Peer... peers) throws IOException {
    TransactionHistory lists =
        new StoreHistories(1, 20, 3, 50, true, true, 20, 32).generate(transactions);
    String title = "%,d transactions on lists".formatted(transactions);
    compare(title, TransactionFile.edn(lists), Isolation.STRICT_SERIALIZABLE, HOLDS, peers);
  }

  private static void snapshots(int transactions, int sessions, Isolation level, Peer... peers)
      throws IOException {
    TransactionHistory registers =
        new StoreHistories(2, sessions, 8, 50, false, false, 40 * sessions, Integer.MAX_VALUE)
            .generate(transactions);
    String title = "%,d transactions of %d sessions".formatted(transactions, sessions);
    compare(title, TransactionFile.text(registers), level, HOLDS, peers);
  }

  private static void compare(
      String title, Path file, Guarantee guarantee, String verdict, Peer... peers)
      throws IOException {
    List<String> flags =
        Stream.of(FLAGS, List.of("-XX:MaxNewSize=256m"), LATE_OPTIMIZATION)
            .flatMap(List::stream)
            .toList();
    String[] check = {"check", file.toString(), "--guarantee", guarantee.id()};
    try {
      ProgramRun ours =
          fastest("Synod", verdict, () -> ProgramRun.ofSynod(Main.class, flags, check));
      System.out.printf("%s, %s%n  %-8s %s%n", title, guarantee.id(), "Synod", seconds(ours));
      for (Peer peer : peers) {
        System.out.println("  " + peer.comparison(file, ours));
      }
    } finally {
      Files.delete(file);
    }
  }

  private static ProgramRun fastest(String name, String verdict, Supplier<ProgramRun> program) {
    ProgramRun best = program.get();
    if (!best.printed().contains(verdict)) {
      throw new IllegalStateException(
          "%s: found %s, expected %s".formatted(name, best.printed(), verdict.strip()));
    }
    for (int round = 1; round < ROUNDS && best.processorMillis() < LONG_MILLIS; round++) {
      ProgramRun run = program.get();
      best = run.processorMillis() < best.processorMillis() ? run : best;
    }
    return best;
  }

  private static String seconds(ProgramRun run) {
    return String.format(
        Locale.ROOT, "%6.2f (%6.2f)", run.processorMillis() / 1000, run.millis() / 1000);
  }
}
