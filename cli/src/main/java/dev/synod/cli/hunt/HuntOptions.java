package dev.synod.cli.hunt;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.TimeLimit;
import dev.synod.driver.recheck.HuntRecord;
import dev.synod.driver.runner.TestRun;
import dev.synod.driver.runner.TestSelection;
import dev.synod.junit.outcome.Exclusions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What to hunt in, and for how long. */
final class HuntOptions {

  private static final String IGNORE = "synod.hunt.ignore";
  private static final Duration SHORTEST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofHours(24);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "PROJECT",
      description =
          "A Maven or Gradle project, or a module of one (default: the current directory).")
  private String project = "";

  @Parameters(
      index = "1..*",
      paramLabel = "BUILD_ARGUMENT",
      description =
          "After --, arguments for the build, such as -Pci or -Dspring.profiles.active=test.")
  private List<String> rest = new ArrayList<>();

  @Option(
      names = "--tests",
      paramLabel = "PATTERN",
      split = ",",
      description =
          "Test classes to run, such as OrderTest or '*IT' (default: all). The name of the"
              + " application's class selects its start without tests.")
  private List<String> tests = new ArrayList<>();

  @Option(
      names = "--recorded-only",
      description =
          "Use only the calls of the tests: generate no requests, and do not start the"
              + " application.")
  private boolean recordedOnly;

  @Option(
      names = TimeLimit.OPTION,
      paramLabel = "DURATION",
      converter = TimeLimit.Parser.class,
      description = "Time limit, including the build, such as 90s, 5m or 1h (default: 10m).")
  private TimeLimit timeLimit = new TimeLimit(600);

  @Option(
      names = "--instances",
      paramLabel = "N",
      description = "1 runs requests on one instance only, and 2 (default) also on two.")
  private int instances = 2;

  @Option(
      names = "--ignore",
      paramLabel = "NAME",
      split = ",",
      description = "A table or column not to compare: audit_log, item.updated_at or '*.version'.")
  private List<String> ignored = new ArrayList<>();

  @Option(
      names = "--key",
      paramLabel = "NAME",
      split = ",",
      description = "A further header, parameter or field that holds an idempotency key.")
  private List<String> keys = new ArrayList<>();

  /**
   * The positional arguments.
   *
   * @param arguments those for the build
   */
  record Target(Path project, List<String> arguments) {}

  /** The parser drops the two hyphens, so they are looked up in the arguments as typed. */
  Target target(List<String> typed) {
    List<String> all = new ArrayList<>(rest);
    if (!project.isEmpty()) {
      all.addFirst(project);
    }
    int after = typed.contains("--") ? typed.size() - typed.indexOf("--") - 1 : 0;
    int own = Math.max(0, all.size() - after);
    if (own > 1) {
      throw new BadInputException(
          "hunt: found a second argument, expected one PROJECT. Arguments for the build follow --");
    }
    return new Target(
        BadInputException.unlessInvalid("PROJECT: ", () -> Path.of(own == 0 ? "" : project)),
        List.copyOf(all.subList(own, all.size())));
  }

  Duration budget() {
    timeLimit.requireRange(TimeLimit.OPTION, SHORTEST.toSeconds(), LONGEST.toSeconds());
    return Duration.ofSeconds(timeLimit.seconds());
  }

  List<String> ignored() {
    return ignored;
  }

  static List<String> ignoredIn(HuntRecord record) {
    return Stream.of(record.properties().getOrDefault(IGNORE, "").split(",", -1))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  TestRun run(List<String> arguments) {
    BadInputException.requireRange("--instances", instances, 1, 2);
    BadInputException.unlessInvalid("--ignore: ", () -> Exclusions.of(ignored));
    for (String key : keys) {
      if (!key.matches("([^\\p{Cc}]+:)?[\\p{L}\\p{N}_.-]+")) {
        throw new BadInputException(
            "--key: found \"%s\", expected a name, such as X-Request-Id or Shop.buy:id"
                .formatted(key));
      }
    }
    Map<String, String> properties = new TreeMap<>();

    properties.put("synod.hunt.instances", Integer.toString(instances));
    properties.put(IGNORE, String.join(",", ignored));
    properties.put("synod.hunt.keys", String.join(",", keys));
    properties.put(TestRun.GENERATE, recordedOnly ? "false" : "");
    properties.values().removeIf(String::isEmpty);
    TestSelection selection =
        BadInputException.unlessInvalid("--tests: ", () -> new TestSelection(tests));
    TestRun run = new TestRun(selection, arguments, properties);
    // The JVM of the tests would abort without a usable message.
    if (!run.agentOptions()
        .matches("((project|library|framework)=[\\p{L}\\p{N}_.$]+(,(?!$)|$))*")) {
      throw new BadInputException(
          ("-Dsynod.hunt.agent: found \"%s\", expected project=PACKAGE, library=PACKAGE or"
                  + " framework=PACKAGE, separated by commas")
              .formatted(run.agentOptions()));
    }
    return run;
  }
}
