package dev.synod.bench.traces;

import dev.synod.bench.review.MeasuredCommand;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.design.requirements.Service.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Runs {@code synod init} on a million spans, from the start of its JVM to the written file. */
public final class TraceBenchmark {

  private record Run(double seconds, String output) {}

  private TraceBenchmark() {}

  /** Prints the elapsed time, its ratio to that of a plain parse, CPU time and peak memory. */
  public static void run() {
    try {
      Path directory = Files.createTempDirectory("synod-traces");
      try {
        measure(directory);
      } finally {
        try (Stream<Path> files = Files.walk(directory)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (DocumentException invalid) {
      throw new IllegalStateException("init wrote invalid requirements", invalid);
    }
  }

  private static void measure(Path directory) throws IOException, DocumentException {
    Path traces = directory.resolve("traces.jsonl");
    GeneratedTraces.write(traces);
    System.out.printf(
        Locale.ROOT, "%,d spans, %d MB%n", GeneratedTraces.SPANS, Files.size(traces) >> 20);
    Run parse = java(ParsedLines.class, traces.toString());
    if (!parse.output.endsWith(Integer.toString(GeneratedTraces.SPANS))) {
      throw new IllegalStateException("the baseline did not parse the spans: " + parse.output);
    }
    System.out.printf(Locale.ROOT, "parsing with Jackson: %.1f s elapsed%n", parse.seconds);
    Run init = java(MeasuredCommand.class, "init", directory.toString(), "--from=" + traces);
    verify(directory.resolve("requirements.yaml"));
    System.out.printf(
        Locale.ROOT,
        "init: %.1f s elapsed (%.1f times the parsing), %s%n",
        init.seconds,
        init.seconds / parse.seconds,
        init.output.lines().toList().getLast());
  }

  private static void verify(Path file) throws IOException, DocumentException {
    List<Endpoint> endpoints =
        RequirementsReader.read(file).services().stream()
            .flatMap(service -> service.endpoints().stream())
            .toList();
    double atBank = endpoints.getLast().perSecond();
    if (endpoints.size() != 2 * GeneratedTraces.ROUTES + 2
        || Math.abs(atBank - GeneratedTraces.REQUESTS_PER_SECOND) > 1) {
      throw new IllegalStateException(
          "init found " + endpoints.size() + " endpoints, and " + atBank + " calls/s to the bank");
    }
  }

  private static Run java(Class<?> main, String... arguments) throws IOException {
    // The launcher selects the same collector and compiler for this command.
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:Tier4InvocationThreshold=150000",
                "-XX:Tier4MinInvocationThreshold=18000",
                "-XX:Tier4CompileThreshold=450000",
                "-XX:Tier4BackEdgeThreshold=1200000",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(List.of(arguments));
    long started = System.nanoTime();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IllegalStateException(main.getSimpleName() + " failed: " + output);
    }
    return new Run((System.nanoTime() - started) / 1e9, output.strip());
  }
}
