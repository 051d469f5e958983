package dev.synod.bench.review;

import dev.synod.bench.checker.FileBenchmark;
import dev.synod.design.document.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs {@code synod review} on a plan of 10,000 RDS instances, from the start of its JVM to the end
 * of its report. The instances are copies of one in a real plan. Since all are data stores, the
 * command can skip none of them. It then reviews a repository of 2,000 Terraform files, and a
 * Spring application of 200,000 lines.
 */
public final class ReviewBenchmark {

  private static final int RESOURCES = 10_000;
  private static final Pattern STORE = Pattern.compile("aws_db_instance\\.db\\d+");

  private ReviewBenchmark() {}

  /** Prints the elapsed time, CPU time and peak memory for the text and JSON formats. */
  public static void run() {
    try {
      Path plan = Files.createTempFile("synod-plan", ".json");
      Path report = Files.createTempFile("synod-report", ".txt");
      try {
        Files.writeString(plan, plan());
        System.out.printf(Locale.ROOT, "%,d resources, %d MB%n", RESOURCES, Files.size(plan) >> 20);
        double baseline = parse(plan, report);
        measure(plan, "text", report, baseline);
        measure(plan, "json", report, baseline);
        measureSource(report);
        measureApplication(report);
      } finally {
        Files.delete(plan);
        Files.delete(report);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void measureSource(Path report) throws IOException {
    try (GeneratedRepository repository = GeneratedRepository.create()) {
      long started = System.nanoTime();
      Process process =
          start(report, MeasuredCommand.class, "review", repository.directory().toString());
      String usage = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      int status = process.onExit().join().exitValue();
      double seconds = (System.nanoTime() - started) / 1e9;
      String summary = Files.readAllLines(report).getLast();
      if (status != 0
          || !summary.replace(",", "").startsWith("Reviewed " + GeneratedRepository.STORES + " ")) {
        throw new IllegalStateException("review exited with " + status + ": " + summary + usage);
      }
      System.out.printf(
          Locale.ROOT,
          "source of %s: %.1f s elapsed, %s%n",
          repository.describe(),
          seconds,
          usage.strip());
    }
  }

  /** Each copy has 40 lines: a controller, a service, a repository and an entity. */
  private static void measureApplication(Path report) throws IOException {
    try (GeneratedRepository repository = GeneratedRepository.create("application.txt", 5_000)) {
      String directory = repository.directory().toString();
      long started = System.nanoTime();
      int baseline = start(report, ParsedSource.class, directory).onExit().join().exitValue();
      long parsed = System.nanoTime();
      Process process = start(report, MeasuredCommand.class, "review", directory);
      String usage = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      int status = process.onExit().join().exitValue();
      double nanos = (double) (System.nanoTime() - parsed);
      if (baseline != 0 || status != 0 || !Files.readString(report).contains("lost-update")) {
        throw new IllegalStateException("the application was not parsed and reviewed: " + usage);
      }
      System.out.printf(
          Locale.ROOT,
          "200,000 lines of Java: %.1f s elapsed (%.1f times the JDK's parser), %s%n",
          nanos / 1e9,
          nanos / (parsed - started),
          usage.strip());
    }
  }

  private static double parse(Path plan, Path output) throws IOException {
    long started = System.nanoTime();
    int status = start(output, ParsedPlan.class, plan.toString()).onExit().join().exitValue();
    double seconds = (System.nanoTime() - started) / 1e9;
    if (status != 0 || Integer.parseInt(Files.readString(output).strip()) != RESOURCES) {
      throw new IllegalStateException("the baseline did not parse the plan");
    }
    System.out.printf(Locale.ROOT, "parsing with Jackson: %.1f s elapsed%n", seconds);
    return seconds;
  }

  private static Process start(Path output, Class<?> main, String... arguments) throws IOException {
    // The launcher selects the same collector and compiler for this command.
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(1, FileBenchmark.LATE_OPTIMIZATION);
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectOutput(output.toFile()).start();
  }

  private static void measure(Path plan, String format, Path report, double baseline)
      throws IOException {
    long started = System.nanoTime();
    Process process =
        start(
            report,
            MeasuredCommand.class,
            "review",
            "--details",
            "--format=" + format,
            plan.toString());
    String usage = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    int status = process.onExit().join().exitValue();
    double seconds = (System.nanoTime() - started) / 1e9;
    long stores =
        STORE
            .matcher(Files.readString(report))
            .results()
            .map(each -> each.group())
            .distinct()
            .count();
    if (status != 0 || stores != RESOURCES) {
      throw new IllegalStateException(
          "review reported " + stores + " stores and exited with " + status + ": " + usage);
    }
    System.out.printf(
        Locale.ROOT,
        "%s: %.1f s elapsed (%.1f times the parsing), %s%n",
        format,
        seconds,
        seconds / baseline,
        usage.strip());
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
