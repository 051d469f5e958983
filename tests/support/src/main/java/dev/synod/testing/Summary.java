package dev.synod.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
 * Prints the output of {@code ./synod test} from the reports of Surefire and Failsafe: a line for
 * each module, the reasons for skips, the failures and the totals.
 *
 * <p>It is started as a source file, because it must also work after a failed build. It therefore
 * uses nothing but the JDK.
 */
final class Summary {
  /** Begins the line that the builder prints when a module's tests have ended. */
  private static final String TESTED = "tested ";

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
  private record Result(String module, String type, String name, Outcome outcome, String detail) {

    /** Returns the command that repeats the test, or all tests of its class or its module. */
    String command() {
      String tier = System.getProperty("synod.tier", "");
      boolean isBenchmark = module.startsWith("benchmarks/");
      if (name.isEmpty() && type.endsWith(".xml")) {
        String selection = isBenchmark ? " -Pbench -pl " + module + " -am" : " --module " + module;
        return "./synod test "
            + (tier.isEmpty() ? "--all" : tier)
            + (tier.equals("--rehearse") ? "" : selection);
      }
      String method = name.replaceFirst("[^\\w].*", "");
      // A failure in the setup of a class has a name that no method has.
      String selector =
          method.isEmpty() || method.matches("(initialization|execution)Error") ? "" : "#" + method;
      String profile = (tier.isEmpty() ? "" : tier + " ") + (isBenchmark ? "-Pbench " : "");
      return "./synod test %s-pl %s -am '-Dtest=%s%s'"
          .formatted(profile, module, type.replaceFirst("[^\\w$].*", ""), selector);
    }
  }

  /** A line of the output of {@code CpuProfile}, in milliseconds. */
  private record Sample(long length, String module, long cpu) {
    long waiting() {
      return cpu < length * WAITING_SHARE ? length : 0;
    }
  }

  private final List<Result> results = new ArrayList<>();
  private final Map<String, Double> secondsByClass = new TreeMap<>();

  private final Set<String> deferred = new TreeSet<>();
  private final Set<Path> read = new HashSet<>();
  private final Path project;
  private final PrintStream out;

  Summary(Path project, PrintStream out) {
    this.project = project;
    this.out = out;
  }

  /**
   * Reads Maven's output from the standard input, and copies it to the file {@code synod.log}.
   * Takes the directories to search, and any output of {@code CpuProfile} in {@code synod.profile}.
   * Exits with 1 if a test failed or none ran.
   */
  public static void main(String[] directories) throws IOException {
    Summary summary = new Summary(Path.of("").toAbsolutePath(), System.out);
    var maven = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try (var log = new PrintStream(System.getProperty("synod.log"), StandardCharsets.UTF_8)) {
      for (String line = maven.readLine(); line != null; line = maven.readLine()) {
        log.println(line);
        if (line.startsWith(TESTED)) {
          summary.printModules(line.substring(TESTED.length()) + "/target");
        } else if (Boolean.getBoolean("synod.echo") && !line.endsWith("Tests are skipped.")) {
          System.out.println(line);
        }
      }
    }
    for (String directory : directories) {
      summary.printModules(directory);
    }
    String profile = System.getProperty("synod.profile", "");
    if (!profile.isEmpty()) {
      printProfile(Path.of(profile), System.out);
      summary.printSlowest();
    }
    System.exit(summary.printTotals() ? 0 : 1);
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

  /** Reads the new reports below a directory, and prints a line for each module that has tests. */
  void printModules(String directory) throws IOException {
    Path start = project.resolve(directory);
    if (!start.startsWith(project) || !Files.isDirectory(start)) {
      return;
    }
    int known = results.size();
    try (Stream<Path> files = Files.walk(start)) {
      for (Path report : files.filter(Summary::isReport).filter(read::add).sorted().toList()) {
        if (report.toString().endsWith(".xml")) {
          read(report);
        } else {
          Files.readAllLines(report).stream()
              .filter(line -> line.startsWith("deferred\t"))
              .forEach(line -> deferred.add(moduleOf(report) + line));
        }
      }
    }
    results.subList(known, results.size()).stream()
        .collect(Collectors.groupingBy(Result::module, TreeMap::new, Collectors.toList()))
        .forEach((module, tests) -> out.printf("%-42s %s%n", module, counts(tests)));
  }

  /** Prints the skips, the failures and the totals. Returns whether tests ran and all passed. */
  boolean printTotals() {
    printSkips();
    printFailures();
    boolean anyRan = results.size() > with(Outcome.SKIPPED).size();
    out.println(anyRan ? "" : "\nNo test ran.");
    if (!deferred.isEmpty()) {
      out.println(
          deferred.size()
              + " test methods of other shards were deferred; ./synod test --all -Pbench runs"
              + " them.");
    }
    out.println(counts(results));
    return anyRan && with(Outcome.FAILED).isEmpty();
  }

  private static String counts(List<Result> tests) {
    return Stream.of(Outcome.values())
        .map(outcome ->
            tests.stream().filter(test -> test.outcome() == outcome).count()
                + " "
                + outcome.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", "));
  }

  private static boolean isReport(Path file) {
    String directory = ".*/target/(analysis/)?(surefire|failsafe|stage)-reports/";
    String name = "((TEST-[^/]*|failsafe-summary)\\.xml|[0-9]+\\.tsv)";
    return file.toString().replace('\\', '/').matches(directory + name);
  }

  private String moduleOf(Path report) {
    return project.relativize(report).toString().replace('\\', '/').replaceFirst("/target/.*", "");
  }

  private void read(Path report) {
    String module = moduleOf(report);
    Element root;
    try {
      var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler());
      root = parser.parse(report.toFile()).getDocumentElement();
    } catch (IOException | SAXException | ParserConfigurationException unreadable) {
      results.add(
          new Result(
              module,
              project.relativize(report).toString(),
              "",
              Outcome.FAILED,
              "unreadable: " + unreadable));
      return;
    }
    // Only Failsafe's own summary records a JVM that crashed.
    for (Element crash : elements(root, "failureMessage")) {
      if (!crash.getTextContent().isBlank()) {
        results.add(
            new Result(
                module,
                project.relativize(report).toString(),
                "",
                Outcome.FAILED,
                crash.getTextContent()));
      }
    }
    if (root.getAttribute("timeout").equals("true")) {
      results.add(
          new Result(
              module,
              project.relativize(report).toString(),
              "",
              Outcome.FAILED,
              "the JVM timed out"));
    }
    elements(root, "testcase").forEach(test -> results.add(result(module, test)));
    if (root.hasAttribute("time")) {
      double seconds = Double.parseDouble(root.getAttribute("time").replace(",", ""));
      secondsByClass.merge(
          simpleName(root.getAttribute("name")) + " in " + module, seconds, Double::sum);
    }
  }

  private static Result result(String module, Element test) {
    String type = simpleName(test.getAttribute("classname"));
    String name = test.getAttribute("name");
    List<Element> failures = new ArrayList<>(elements(test, "failure"));
    failures.addAll(elements(test, "error"));
    if (!failures.isEmpty()) {
      return new Result(module, type, name, Outcome.FAILED, failures.getFirst().getTextContent());
    }
    List<Element> skips = elements(test, "skipped");
    return skips.isEmpty()
        ? new Result(module, type, name, Outcome.PASSED, "")
        : new Result(module, type, name, Outcome.SKIPPED, reason(skips.getFirst()));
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

  void printSlowest() {
    if (!secondsByClass.isEmpty()) {
      out.println("\nSlowest classes:");
    }
    secondsByClass.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(SLOWEST_CLASSES)
        .forEach(each ->
            out.println(String.format(Locale.ROOT, "%6.1f s  %s", each.getValue(), each.getKey())));
  }

  private void printSkips() {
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

  private void printFailures() {
    List<Result> failures = with(Outcome.FAILED);
    for (Result failure : failures.stream().limit(FAILURES).toList()) {
      out.println("\nFailed: " + (failure.type() + " " + failure.name()).strip());
      List<String> lines = failure.detail().lines().filter(line -> !line.isBlank()).toList();
      Stream.concat(
              lines.stream().limit(LINES_PER_FAILURE),
              lines.stream().skip(LINES_PER_FAILURE).filter(line -> line.startsWith("Caused by")))
          .forEach(line -> out.println("  " + cut(line)));
      out.println("  Repeat: " + failure.command());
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
