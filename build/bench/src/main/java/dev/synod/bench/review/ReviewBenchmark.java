package dev.synod.bench.review;

import com.sun.management.OperatingSystemMXBean;
import dev.synod.deployment.topology.Failure;
import dev.synod.design.document.DocumentException;
import dev.synod.design.document.Resources;
import dev.synod.review.rules.Impact;
import dev.synod.review.terraform.TerraformReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reviews a plan of 10,000 RDS instances, and compares that with parsing the file into a Jackson
 * tree. The instances are copies of one in a real plan. Since all are data stores, the reader can
 * skip none of them.
 */
public final class ReviewBenchmark {

  private static final int RESOURCES = 10_000;

  private ReviewBenchmark() {}

  /** Prints five rounds, of which the first starts with a cold JVM. */
  public static void run() {
    try {
      Path plan = Files.createTempFile("synod-plan", ".json");
      try {
        compare(Files.writeString(plan, plan()));
      } finally {
        Files.delete(plan);
      }
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static void compare(Path plan) throws Exception {
    System.out.printf(
        Locale.ROOT,
        "%,d resources, %d MB, heap limit %d MB; CPU time of the process%n",
        RESOURCES,
        Files.size(plan) >> 20,
        Runtime.getRuntime().maxMemory() >> 20);
    for (int round = 1; round <= 5; round++) {
      double review = seconds(() -> review(plan));
      double tree =
          seconds(() -> JsonMapper.shared().readTree(plan).path("resource_changes").size());
      System.out.printf(
          Locale.ROOT,
          "round %d: review %.2f s, Jackson tree %.2f s, ratio %.1f%n",
          round,
          review,
          tree,
          review / tree);
    }
  }

  private static int review(Path plan) throws DocumentException {
    return TerraformReader.read(plan, "plan.json").stores().stream()
        .map(
            store -> Stream.of(Failure.values()).map(failure -> Impact.of(store, failure)).toList())
        .toList()
        .size();
  }

  private static double seconds(Callable<Integer> work) throws Exception {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    System.gc();
    long start = system.getProcessCpuTime();
    if (work.call() != RESOURCES) {
      throw new IllegalStateException("some resources were not read");
    }
    return (system.getProcessCpuTime() - start) / 1e9;
  }

  private static String plan() {
    List<String> sections =
        Resources.text(ReviewBenchmark.class, "instance.jsonl")
            .lines()
            .map(entry ->
                IntStream.range(0, RESOURCES)
                    .mapToObj(i -> entry.replace("NAME", "db" + i))
                    .collect(Collectors.joining(",")))
            .toList();
    return """
    {"format_version":"1.2","planned_values":{"root_module":{"resources":[%s]}},
    "resource_changes":[%s],"configuration":{"root_module":{"resources":[%s]}}}
    """
        .formatted(sections.get(0), sections.get(1), sections.get(2));
  }
}
