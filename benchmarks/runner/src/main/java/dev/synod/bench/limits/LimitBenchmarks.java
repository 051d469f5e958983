package dev.synod.bench.limits;

import com.netflix.concurrency.limits.limit.Gradient2Limit;
import com.netflix.concurrency.limits.limit.VegasLimit;
import com.netflix.concurrency.limits.limit.WindowedLimit;
import dev.synod.bench.jmh.Forks;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.limit.AdaptiveLimit;
import dev.synod.patterns.limit.LimitOptions;
import dev.synod.patterns.limit.LimitOptions.Algorithm;
import dev.synod.prover.pattern.limit.LimitsScenario;
import dev.synod.prover.pattern.limit.Overload;
import dev.synod.prover.pattern.limit.Overload.Gate;
import dev.synod.prover.pattern.limit.Overload.Score;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Limits on concurrency beside those of Netflix: what a permit costs, and what a service does. */
public final class LimitBenchmarks {

  private static final int SEEDS = 40;

  private LimitBenchmarks() {}

  /** About two minutes. */
  public static void run() {
    try {
      permits(1);
      permits(8);
    } catch (RunnerException failure) {
      throw new IllegalStateException(failure);
    }
    usefulWork();
  }

  private static void permits(int threads) throws RunnerException {
    System.out.printf("acquire and release of a permit, %d threads:%n", threads);
    var options =
        new OptionsBuilder()
            .include(LimitBenchmark.class.getName() + "\\.")
            .mode(Mode.Throughput)
            .timeUnit(TimeUnit.MICROSECONDS)
            .threads(threads)
            .warmupIterations(3)
            .warmupTime(TimeValue.seconds(1))
            .measurementIterations(5)
            .measurementTime(TimeValue.seconds(1))
            .forks(2)
            .jvmArgsAppend(Forks.quiet())
            .addProfiler(GCProfiler.class)
            .verbosity(VerboseMode.SILENT)
            .shouldFailOnError(true)
            .build();
    for (RunResult run : new Runner(options).run()) {
      String name = run.getParams().getBenchmark();
      System.out.printf(
          Locale.ROOT,
          "  %-8s %8.1f million/s %6.0f B%n",
          name.substring(name.lastIndexOf('.') + 1),
          run.getPrimaryResult().getScore(),
          Objects.requireNonNull(run.getSecondaryResults().get("gc.alloc.rate.norm")).getScore());
    }
  }

  private static void usefulWork() {
    System.out.printf(
        "%ngoodput as a share of capacity, at twice the load that the service can handle:%n"
            + "mean of %d simulations (worst in parentheses)%n",
        SEEDS);
    System.out.println(
        "                                  full capacity  33% capacity   150% capacity");
    work("synod, gradient", host -> ours(host, LimitOptions.DEFAULT));
    work("synod, gradient, no queue", host -> ours(host, unwaiting()));
    work("synod, AIMD", host -> ours(host, LimitOptions.of(Algorithm.AIMD)));
    work(
        "Netflix, windowed Gradient2",
        host -> all(host, WindowedLimit.newBuilder().build(Gradient2Limit.newDefault())));
    work("Netflix, Vegas", host -> all(host, VegasLimit.newDefault()));
    work("no limit", host -> criticality -> Overload.OPEN);
  }

  private static Gate ours(Host host, LimitOptions options) {
    return new AdaptiveLimit(host, options)::admission;
  }

  /** Refuses at once, as the others do. */
  private static LimitOptions unwaiting() {
    LimitOptions usual = LimitOptions.DEFAULT;
    return new LimitOptions(
        usual.algorithm(),
        usual.initial(),
        usual.least(),
        usual.greatest(),
        0,
        Duration.ofMillis(1),
        Duration.ofMillis(1));
  }

  private static Gate all(Host host, com.netflix.concurrency.limits.Limit limit) {
    NetflixGate gate = new NetflixGate(host, limit);
    return criticality -> gate;
  }

  private static void work(String name, Function<Host, Gate> gate) {
    double[] sums = new double[3];
    double[] worst = {1, 1, 1};
    for (long seed = 0; seed < SEEDS; seed++) {
      List<Score> scores = Overload.run(LimitsScenario.course(seed), gate);
      for (int phase = 0; phase < sums.length; phase++) {
        double share = scores.get(phase).usefulShare();
        sums[phase] += share / SEEDS;
        worst[phase] = Math.min(worst[phase], share);
      }
    }
    System.out.printf(Locale.ROOT, "  %-32s", name);
    for (int phase = 0; phase < sums.length; phase++) {
      System.out.printf(
          Locale.ROOT, "  %3.0f %% (%3.0f %%)", 100 * sums[phase], 100 * worst[phase]);
    }
    System.out.println();
  }
}
