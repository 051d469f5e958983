package dev.synod.testing;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Summarizes the reports of Surefire and Failsafe at the end of {@code ./synod test}: the CPU time
 * and the waiting time of each module, the slowest classes, the reasons for skips, the failures and
 * the totals.
 *
 * <p>It is started as a source file, because it must also work after a failed build. It therefore
 * uses nothing but the JDK.
 */
final class Summary {
  private static final int SLOWEST_CLASSES = 10;
  private static final int FAILURES = 20;
  private static final int LINES_PER_FAILURE = 6;
  private static final int COLUMNS = 300;

  /** A module that gets less of one CPU is waiting. Modules that compete for the CPUs get more. */
  private static final double WAITING_SHARE = 0.1;

  private enum Outcome {
    PASSED,
    FAILED,
    SKIPPED
  }

  /** A test, with the stack trace of its failure or the reason why it was skipped. */
  private record Result(String type, String name, Outcome outcome, String detail) {}

  /** A line of the output of {@code CpuProfile}, in milliseconds. */
  private record Sample(long length, String module, long cpu) {
    long waiting() {
      return cpu < length * WAITING_SHARE ? length : 0;
    }
  }

  private final List<Result> results = new ArrayList<>();
  private final Map<String, Double> secondsByClass = new TreeMap<>();

  private Summary() {}

  /**
   * Takes the directories to search, and the output of {@code CpuProfile} in the property {@code
   * synod.profile}. Exits with 1 if a test failed or none ran.
   */
  public static void main(String[] directories) throws IOException {
    printProfile(Path.of(System.getProperty("synod.profile", "")), System.out);
    System.exit(print(Stream.of(directories).map(Path::of).toList(), System.out) ? 0 : 1);
  }

  /** Prints the CPU time of each module with its servers, the most expensive first. */
  static void printProfile(Path profile, PrintStream out) throws IOException {
    if (!Files.isRegularFile(profile)) {
      out.println("\nThe CPU time was not measured, because that needs Linux.");
      return;
    }
    List<Sample> samples =
        Files.readAllLines(profile).stream()
            .map(line -> line.split("\t", -1))
            .filter(line -> line.length == 4 && !line[3].isEmpty()) // The last one may be cut off.
            .map(line -> new Sample(Long.parseLong(line[1]), line[2], Long.parseLong(line[3])))
            .toList();
    Map<String, Long> cpu = sumByModule(samples, Sample::cpu);
    Map<String, Long> waiting = sumByModule(samples, Sample::waiting);
    out.println("\n   CPU   Waiting  Module");
    cpu.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .forEach(module ->
            out.println(
                module.getKey().equals(".")
                    ? seconds(module.getValue()) + "            Maven and the compiler"
                    : seconds(module.getValue())
                        + "    "
                        + seconds(waiting.getOrDefault(module.getKey(), 0L))
                        + "  "
                        + module.getKey()));
    out.println(seconds(samples.stream().mapToLong(Sample::cpu).sum()) + "            in all");
  }

  private static Map<String, Long> sumByModule(
      List<Sample> samples, ToLongFunction<Sample> millis) {
    return samples.stream()
        .collect(
            Collectors.groupingBy(Sample::module, TreeMap::new, Collectors.summingLong(millis)));
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%4d s", Math.round(millis / 1_000.0));
  }

  /** Prints the summary, and returns whether tests ran and none of them failed. */
  static boolean print(List<Path> directories, PrintStream out) throws IOException {
    Summary summary = new Summary();
    for (Path directory : directories) {
      try (Stream<Path> files = Files.walk(directory)) {
        files.filter(Summary::isReport).sorted().forEach(summary::read);
      }
    }
    summary.printSlowest(out);
    summary.printSkips(out);
    summary.printFailures(out);
    int passed = summary.with(Outcome.PASSED).size();
    int failed = summary.with(Outcome.FAILED).size();
    int skipped = summary.with(Outcome.SKIPPED).size();
    out.println(passed + failed == 0 ? "\nNo test ran." : "");
    out.println(passed + " passed, " + failed + " failed, " + skipped + " skipped");
    return failed == 0 && passed > 0;
  }

  private static boolean isReport(Path file) {
    String directory = ".*/target/(analysis/)?(surefire|failsafe)-reports/";
    String name = "(TEST-[^/]*|failsafe-summary)\\.xml";
    return file.toString().replace('\\', '/').matches(directory + name);
  }

  private void read(Path report) {
    Element root;
    try {
      var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler());
      root = parser.parse(report.toFile()).getDocumentElement();
    } catch (IOException | SAXException | ParserConfigurationException unreadable) {
      results.add(new Result(report.toString(), "", Outcome.FAILED, "unreadable: " + unreadable));
      return;
    }
    // Only Failsafe's own summary records a JVM that crashed.
    for (Element crash : elements(root, "failureMessage")) {
      if (!crash.getTextContent().isBlank()) {
        results.add(new Result(report.toString(), "", Outcome.FAILED, crash.getTextContent()));
      }
    }
    if (root.getAttribute("timeout").equals("true")) {
      results.add(new Result(report.toString(), "", Outcome.FAILED, "the JVM timed out"));
    }
    elements(root, "testcase").forEach(test -> results.add(result(test)));
    if (root.hasAttribute("time")) {
      double seconds = Double.parseDouble(root.getAttribute("time").replace(",", ""));
      String module = report.toString().replaceFirst("[/\\\\]target[/\\\\].*", "");
      secondsByClass.merge(
          simpleName(root.getAttribute("name")) + " in " + module, seconds, Double::sum);
    }
  }

  private static Result result(Element test) {
    String type = simpleName(test.getAttribute("classname"));
    String name = test.getAttribute("name");
    List<Element> failures = new ArrayList<>(elements(test, "failure"));
    failures.addAll(elements(test, "error"));
    if (!failures.isEmpty()) {
      return new Result(type, name, Outcome.FAILED, failures.getFirst().getTextContent());
    }
    List<Element> skips = elements(test, "skipped");
    return skips.isEmpty()
        ? new Result(type, name, Outcome.PASSED, "")
        : new Result(type, name, Outcome.SKIPPED, reason(skips.getFirst()));
  }

  /** A disabled test has a message, and an aborted one has the stack trace of its assumption. */
  private static String reason(Element skip) {
    return (skip.getAttribute("message") + "\n" + skip.getTextContent())
        .strip()
        .lines()
        .findFirst()
        .orElse("no reason given")
        .replaceFirst("^([\\w.$]+Exception: )?(Assumption failed: )?", "");
  }

  private void printSlowest(PrintStream out) {
    if (!secondsByClass.isEmpty()) {
      out.println("\nSlowest classes:");
    }
    secondsByClass.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(SLOWEST_CLASSES)
        .forEach(each ->
            out.println(String.format(Locale.ROOT, "%6.1f s  %s", each.getValue(), each.getKey())));
  }

  private void printSkips(PrintStream out) {
    Map<String, List<Result>> byReason =
        with(Outcome.SKIPPED).stream()
            .collect(Collectors.groupingBy(Result::detail, TreeMap::new, Collectors.toList()));
    if (!byReason.isEmpty()) {
      out.println("\nSkipped:");
    }
    byReason.forEach((reason, tests) -> {
      String types = String.join(", ", new TreeSet<>(tests.stream().map(Result::type).toList()));
      out.println(String.format(Locale.ROOT, "%6d  %s (%s)", tests.size(), cut(reason), types));
    });
  }

  /** Modules run side by side, so a failure may be thousands of lines above the summary. */
  private void printFailures(PrintStream out) {
    List<Result> failures = with(Outcome.FAILED);
    for (Result failure : failures.stream().limit(FAILURES).toList()) {
      out.println("\nFailed: " + (failure.type() + " " + failure.name()).strip());
      List<String> lines = failure.detail().lines().filter(line -> !line.isBlank()).toList();
      Stream.concat(
              lines.stream().limit(LINES_PER_FAILURE),
              lines.stream().skip(LINES_PER_FAILURE).filter(line -> line.startsWith("Caused by")))
          .forEach(line -> out.println("  " + cut(line)));
    }
    if (failures.size() > FAILURES) {
      out.println("\n" + (failures.size() - FAILURES) + " more failures are in the reports.");
    }
  }

  private List<Result> with(Outcome outcome) {
    return results.stream().filter(result -> result.outcome() == outcome).toList();
  }

  private static List<Element> elements(Element parent, String name) {
    NodeList nodes = parent.getElementsByTagName(name);
    return IntStream.range(0, nodes.getLength()).mapToObj(at -> (Element) nodes.item(at)).toList();
  }

  private static String simpleName(String type) {
    return type.replaceFirst("^([a-z][a-z0-9]*\\.)+", "");
  }

  private static String cut(String line) {
    return line.length() <= COLUMNS ? line : line.substring(0, COLUMNS) + "...";
  }
}
