package dev.synod.bench.predictions;

import dev.synod.bench.predictions.Clients.Latencies;
import dev.synod.bench.predictions.Clients.Run;
import dev.synod.bench.predictions.Clients.Throughput;
import dev.synod.bench.predictions.Comparison.Load;
import dev.synod.bench.predictions.Processors.Usage;
import dev.synod.design.architecture.Predicted.Latency;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the comparisons as Markdown, and counts the goals that they meet. */
final class Report {

  /** The share of all processors that other programs may take on a quiet host. */
  private static final double QUIET = 0.05;

  /** Clients that are busier limit the throughput themselves. */
  private static final double BUSY = 0.85;

  private static final double MOST_TIMED_OUT = 0.001;

  private enum Goal {
    CAPACITY(1.5),
    P50(1.5),
    P99(2),
    TIMEOUTS(Double.NaN);

    private final double factor;

    Goal(double factor) {
      this.factor = factor;
    }
  }

  private record Result(boolean heldOut, Goal goal, boolean met) {}

  private final Processors processors;
  private final List<Result> results = new ArrayList<>();
  private final List<Usage> usages = new ArrayList<>();

  Report(Processors processors) {
    this.processors = processors;
  }

  void heading(String server, Designs designs) {
    System.out.printf(
        "%n### %s%n%nThe server has %s of the vCPUs, and the clients have %s. `synod measure` wrote"
            + " `fsyncMs`, `pointReadMs` and the round trip:%n%n```yaml%n%s%n```%n%n",
        server, processors.server().size(), processors.clients().size(), designs.inputs());
    List<String> columns = new ArrayList<>(List.of("Workload", "Capacity (calls/s)"));
    for (double share : Comparison.SHARES) {
      Stream.of("p50", "p99")
          .forEach(each -> columns.add("%s at %s%% (ms)".formatted(each, Math.round(100 * share))));
    }
    columns.addAll(
        List.of(
            "Timeout (ms)", "Timed out", "Connections", "Server, clients busy", "Measured input"));
    row(columns);
    System.out.println("|---".repeat(columns.size()) + "|");
  }

  /** Prints a row for each kind of call in a workload. */
  void rows(Comparison comparison) {
    Workload workload = comparison.baseline().workload();
    List<Usage> own = new ArrayList<>();
    comparison.baseline().runs().forEach(run -> own.add(run.usage()));
    comparison.loads().forEach(load -> load.runs().forEach(run -> own.add(run.usage())));
    usages.addAll(own);
    boolean limited = own.stream().anyMatch(each -> clientsBusy(each) > BUSY);
    for (Call call : workload.calls()) {
      List<String> cells = new ArrayList<>();
      cells.add(
          workload.id()
              + (workload.calls().size() > 1 ? ": " + call.id() : "")
              + (workload.heldOut ? " (held out)" : "")
              + (own.stream().anyMatch(each -> others(each) > QUIET) ? " †" : ""));
      cells.add(
          call == workload.calls().getFirst()
              ? ratio(
                      workload,
                      Goal.CAPACITY,
                      comparison.idle().capacityPerSecond(),
                      comparison.baseline().capacity().perSecond())
                  + spread(comparison.baseline().runs())
                  + (limited ? " ‡" : "")
              : "");
      comparison.loads().forEach(load -> cells.addAll(latencies(workload, call, load)));
      cells.addAll(timeouts(comparison, call));
      cells.add(
          comparison.loads().stream()
              .map(load -> Integer.toString(load.plan().connections()))
              .distinct()
              .collect(Collectors.joining(", ")));
      List<Usage> loaded = comparison.loads().getLast().runs().stream().map(Run::usage).toList();
      cells.add(busy(Comparison.median(loaded, each -> each.server() / each.elapsed())));
      Double durationMs = comparison.baseline().durationsMs().get(call);
      cells.add(durationMs == null ? "" : "`durationMs: %s`".formatted(number(durationMs)));
      row(cells);
    }
  }

  private List<String> latencies(Workload workload, Call call, Load load) {
    Latencies measured = load.latencies(call);
    var predicted = load.plan().prediction().map(each -> each.of(call).latency());
    double overloaded = Double.POSITIVE_INFINITY;
    return List.of(
        ratio(
            workload, Goal.P50, predicted.map(Latency::p50Ms).orElse(overloaded), measured.p50Ms()),
        ratio(
            workload,
            Goal.P99,
            predicted.map(Latency::p99Ms).orElse(overloaded),
            measured.p99Ms()));
  }

  /** The goal must be met at each load. */
  private List<String> timeouts(Comparison comparison, Call call) {
    List<Latencies> runs = comparison.loads().stream().map(load -> load.latencies(call)).toList();
    boolean met = runs.stream().allMatch(each -> each.timedOut() < MOST_TIMED_OUT * each.calls());
    results.add(new Result(comparison.baseline().workload().heldOut, Goal.TIMEOUTS, met));
    int calls = runs.stream().mapToInt(Latencies::calls).sum();
    int timedOut = runs.stream().mapToInt(Latencies::timedOut).sum();
    String share =
        String.format(Locale.ROOT, "%s%% of %,d", number(100.0 * timedOut / calls), calls);
    return List.of(
        comparison.loads().stream()
            .map(load -> Integer.toString(load.plan().policies().of(call).timeoutMs()))
            .distinct()
            .collect(Collectors.joining(", ")),
        met ? share : "**" + share + "**");
  }

  private static String spread(List<Throughput> runs) {
    DoubleSummaryStatistics all =
        runs.stream().mapToDouble(Throughput::perSecond).summaryStatistics();
    return " (±%s%%)".formatted(Math.round(50 * (all.getMax() - all.getMin()) / all.getAverage()));
  }

  private String ratio(Workload workload, Goal goal, double predicted, double measured) {
    double ratio = predicted / measured;
    boolean met = ratio <= goal.factor && 1 / ratio <= goal.factor;
    results.add(new Result(workload.heldOut, goal, met));
    return Double.isInfinite(predicted)
        ? "**overloaded** / " + number(measured)
        : String.format(
            Locale.ROOT,
            met ? "%s / %s = %.2f" : "%s / %s = **%.2f**",
            number(predicted),
            number(measured),
            ratio);
  }

  /** Prints how many results meet each goal, and whether the host was quiet. */
  void summary() {
    System.out.printf("%n### Goals met%n%n");
    row(
        List.of(
            "Workloads",
            "Capacity within 1.5×",
            "p50 within 1.5×",
            "p99 within 2×",
            "Under 0.1% timed out"));
    System.out.println("|---|---|---|---|---|");
    for (boolean heldOut : List.of(false, true)) {
      List<String> cells = new ArrayList<>(List.of(heldOut ? "Held out" : "Fitted"));
      for (Goal goal : Goal.values()) {
        List<Result> all =
            results.stream().filter(each -> each.heldOut == heldOut && each.goal == goal).toList();
        cells.add(all.stream().filter(Result::met).count() + " of " + all.size());
      }
      row(cells);
    }
    System.out.printf(
        "%nCells are predicted / measured = ratio, in bold if they miss the goal. ± is the range of"
            + " the measured capacity. Busy is the CPU utilization at the higher load. ‡ The"
            + " clients were saturated, so the row understates the server.%n");
    long disturbed = usages.stream().filter(each -> others(each) > QUIET).count();
    long most = Math.round(100 * usages.stream().mapToDouble(this::others).max().orElse(0));
    System.out.println(
        disturbed == 0
            ? "The host was quiet: other programs took at most %s%% of the vCPUs.".formatted(most)
            : ("† **The host was not quiet.** In %s of %s runs, other programs took more than %s%%"
                    + " of the vCPUs, and up to %s%%.")
                .formatted(disturbed, usages.size(), Math.round(100 * QUIET), most));
  }

  private String busy(Usage usage) {
    double server = usage.server() / usage.elapsed() / processors.server().size();
    return "%s%%, %s%%".formatted(Math.round(100 * server), Math.round(100 * clientsBusy(usage)));
  }

  private double clientsBusy(Usage usage) {
    return usage.clients() / usage.elapsed() / processors.clients().size();
  }

  private double others(Usage usage) {
    int all = processors.server().size() + processors.clients().size();
    return Math.max(0, usage.others() / usage.elapsed() / all);
  }

  private static void row(List<String> cells) {
    System.out.println("| " + String.join(" | ", cells) + " |");
  }

  /** Two significant digits, or all before the decimal point. */
  private static String number(double value) {
    if (!Double.isFinite(value)) {
      return "none";
    }
    return value >= 10
        ? String.format(Locale.ROOT, "%,.0f", value)
        : BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
