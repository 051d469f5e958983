package dev.synod.bench.calls;

import dev.synod.bench.jmh.Forks;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs the benchmark of calls under JMH, and prints ours beside the others'. */
public final class CallBenchmarks {

  private static final String ALLOCATED = "gc.alloc.rate.norm";

  private CallBenchmarks() {}

  /** About a minute. */
  public static void run() {
    var options =
        new OptionsBuilder()
            .include(CallBenchmark.class.getName() + "\\.")
            .mode(Mode.AverageTime)
            .timeUnit(TimeUnit.NANOSECONDS)
            .warmupIterations(4)
            .warmupTime(TimeValue.milliseconds(500))
            .measurementIterations(20)
            .measurementTime(TimeValue.milliseconds(200))
            .forks(1)
            .jvmArgsAppend(Forks.quiet())
            .addProfiler(GCProfiler.class)
            .verbosity(VerboseMode.SILENT)
            .shouldFailOnError(true)
            .build();
    Map<String, RunResult> results = new LinkedHashMap<>();
    try {
      for (RunResult run : new Runner(options).run()) {
        String name = run.getParams().getBenchmark();
        results.put(name.substring(name.lastIndexOf('.') + 1), run);
      }
    } catch (RunnerException failure) {
      throw new IllegalStateException(failure);
    }
    System.out.println("per call: nanoseconds (best of 20 iterations) and bytes allocated");
    System.out.println("policy                                   succeeds      fails once");
    print("none", results.get("plainOk"), null);
    print(
        "synod: retry, budget, deadline, breaker",
        results.get("synodOk"),
        results.get("synodFailure"));
    print("resilience4j: retry", results.get("resilience4jOk"), results.get("resilience4jFailure"));
    print("resilience4j: retry, breaker", results.get("resilience4jBreakerOk"), null);
    print("failsafe: retry", results.get("failsafeOk"), results.get("failsafeFailure"));
    print("failsafe: retry, timeout", results.get("failsafeTimeoutOk"), null);
  }

  private static void print(
      String policy, @Nullable RunResult succeeds, @Nullable RunResult fails) {
    System.out.printf(Locale.ROOT, "%-39s %s %s%n", policy, figures(succeeds), figures(fails));
  }

  /** Nothing for what is not measured. */
  private static String figures(@Nullable RunResult run) {
    if (run == null) {
      return "";
    }
    Result<?> allocated = run.getAggregatedResult().getSecondaryResults().get(ALLOCATED);
    return String.format(
        Locale.ROOT,
        "%6.1f %5.0f B",
        run.getPrimaryResult().getStatistics().getMin(),
        allocated == null ? Double.NaN : allocated.getScore());
  }
}
