package dev.synod.rules.packages;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial and the README in the unpacked zip file. Each line of an {@code sh} block is
 * a command, and a {@code text} block shows the output of the command before that block.
 */
@RequiresTool({"sh", "unzip"})
@ExtendWith(SharedPackages.class)
@Essential
class FirstStepsTest {

  private static final List<String> PAGES = List.of("docs/start/tutorial.md", "README.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");
  private static final String HUNT = "./synod hunt tickets";

  /** A command, and how often its page has run the same command before. */
  private record Step(String command, long repetition) {}

  private static final Step TEST = new Step("./synod test", 0);
  private static final Map<Step, Integer> FAILURES = Map.of(new Step(HUNT, 0), 1, TEST, 2);

  /** The README abridges the tutorial, so a step that both pages have runs once. */
  private final Map<Step, Run> runs = new HashMap<>();

  private final SoftAssertions softly = new SoftAssertions();

  @Test
  void theCommandsPrintWhatThePagesShow(@TempDir Path home, Packages packages) throws Exception {
    try (NewUser user = new NewUser(home, packages)) {
      List<Step> tutorial = follow(PAGES.getFirst(), user);
      List<Step> readme = follow(PAGES.getLast(), user);

      softly.assertAll();
      assertThat(readme.getLast().command()).startsWith(HUNT + " --recheck");
      assertThat(tutorial).containsSubsequence(readme.subList(3, readme.size()));
      assertThat(user.directory().resolve("out/report.html")).isNotEmptyFile();
      assertThat(user.directory().resolve("lib/classes.jsa")).isNotEmptyFile();
      assertThat(user.directory().resolve("tickets/target/synod/hunt.log"))
          .content()
          .contains("Started SalesTest")
          .doesNotContain("can lose records");
      Run examples =
          user.type("./mvnw -q -Dmaven.test.skip -pl examples/order-service -am package");
      assertThat(examples.status()).as(examples.output()).isZero();
    }
  }

  @Test
  void thePagesShowTheLinesThatTheFixChanges() throws IOException {
    String file = "/src/main/java/com/example/tickets/Sales.java";
    for (String page : PAGES) {
      String diff = read(page).replaceFirst("(?s).*?```diff\n(.*?)```.*", "$1");
      assertThat(read("examples/tickets" + file).lines()).containsSubsequence(without("+", diff));
      assertThat(read("examples/tickets-fix" + file).lines())
          .containsSubsequence(without("-", diff));
    }
    assertThat(read("examples/tickets-fix/pom.xml").lines())
        .containsSubsequence(read("examples/tickets/pom.xml").lines().toList());
    String revision = read("pom.xml").replaceFirst("(?s).*?<revision>(.*?)<.*", "$1");
    assertThat(read("examples/tickets-fix/pom.xml")).contains("<synod.version>" + revision + "<");
  }

  @Test
  void theReadmeIsShort() throws IOException {
    assertThat(read("README.md").lines()).hasSizeLessThanOrEqualTo(120);
  }

  private List<Step> follow(String page, NewUser user) throws IOException, InterruptedException {
    List<Step> steps = new ArrayList<>();
    String text = Files.readString(user.directory().resolve(page));
    for (var block : BLOCK.matcher(text).results().toList()) {
      if (block.group(1).equals("sh")) {
        for (String command : block.group(2).replaceAll(" +#.*", "").lines().toList()) {
          long earlier = steps.stream().map(Step::command).filter(command::equals).count();
          steps.add(new Step(command, earlier));
          runOnce(steps.getLast(), user);
        }
      } else if (block.group(1).equals("text")) {
        // The README shows the design's output after both set-up commands.
        Step shown = steps.getLast().equals(TEST) ? steps.getFirst() : steps.getLast();
        softly
            .assertThat(oneLine(withoutMeasurements(shown, runs.get(shown).output())))
            .as("%s in %s", shown, page)
            .containsPattern(patternOf(withoutMeasurements(shown, block.group(2))));
      }
    }
    return steps;
  }

  private void runOnce(Step step, NewUser user) throws IOException, InterruptedException {
    if (!runs.containsKey(step)) {
      // On a busy machine, the default time limit could cut a hunt short.
      Run run = user.type(step.command().replace(HUNT, HUNT + " --time-limit 1h"));
      System.out.println("$ " + step.command() + "\n" + run.output());
      assertThat(run.status())
          .as("%s%n%s", step, run.output())
          .isEqualTo(FAILURES.getOrDefault(step, 0));
      runs.put(step, run);
    }
  }

  /** The times, counts and leaders of the cluster differ between runs. */
  private static String withoutMeasurements(Step step, String output) {
    return step.command().startsWith("examples/cluster/")
        ? output.replaceAll("\\d([,.]?\\d)*", "0")
        : output;
  }

  /** An ellipsis stands for any text, and lines may break elsewhere. */
  static String patternOf(String shown) {
    return Stream.of(shown.split("…"))
        .map(part -> Pattern.quote(oneLine(part)))
        .collect(joining(".*?"));
  }

  static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }

  private static List<String> without(String sign, String diff) {
    return diff.lines()
        .filter(line -> !line.isEmpty() && !line.startsWith(sign))
        .map(line -> line.substring(1))
        .toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(Packages.sources().resolve(file));
  }
}
