package dev.synod.bench.advisor;

import java.io.PrintStream;

/** Runs the benchmarks of the advisor, one after another. */
public final class AdvisorBenchmarks {

  private AdvisorBenchmarks() {}

  /** Makes designs, then searches for quorum systems. */
  public static void run() {
    PrintStream out = System.out;
    DesignBenchmark.run(out);
    out.println();
    QuorumSearchBenchmark.run(out);
  }
}
