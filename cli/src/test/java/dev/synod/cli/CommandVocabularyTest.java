package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.terminal.Interrupt;
import dev.synod.cli.terminal.Terminal;
import dev.synod.cli.terminal.TimeLimit;
import dev.synod.testing.Large;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The rules for the options and the help of all commands. Arguments are parsed, and not run. */
class CommandVocabularyTest {
  private static final String RETIRED = "--(json|seconds|budget|level|chance|optimise|because)\\b";
  private static final Pattern EXAMPLE =
      Pattern.compile("(?m)^  (?:sudo |source <\\()?(?:\\./)?synod (.*?)\\)?$");
  private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|\\S+");

  private static CommandLine synod(String first) {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    return Main.commandLine(
        new Terminal(nowhere, nowhere, Map.of(), false), Interrupt.none(), first);
  }

  private static Stream<CommandSpec> withSubcommands(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(CommandVocabularyTest::withSubcommands));
  }

  static Stream<CommandSpec> commands() {
    return withSubcommands(synod(""));
  }

  private static CommandSpec parse(String line) {
    String[] words = WORD.matcher(line).results().map(MatchResult::group).toArray(String[]::new);
    ParseResult parsed = synod(words[0]).parseArgs(words);
    OptionAlias.resolveAll(parsed.subcommand());
    return parsed.asCommandLineList().getLast().getCommandSpec();
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Large
  void helpFitsAHundredColumnsAndHasExamplesThatParse(CommandSpec command) {
    Synod.Outcome help =
        Synod.run((command.qualifiedName() + " -h").substring("synod ".length()).split(" ", -1));
    List<String> shown =
        EXAMPLE
            .matcher(help.out().replace("\\\n", ""))
            .results()
            .map(example -> parse(example.group(1)).qualifiedName())
            .toList();

    assertThat(help.status()).isZero();
    assertThat(help.err()).isEmpty();
    assertThat(help.out())
        .startsWith("Usage: synod")
        .contains("\nExample")
        .doesNotContainPattern(RETIRED);
    assertThat(help.out().lines()).allMatch(line -> line.length() <= 100);
    assertThat(shown).anyMatch(name -> name.startsWith(command.qualifiedName()));
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Large
  void sharedOptionsHaveOneForm(CommandSpec command) {
    for (OptionSpec option : command.options()) {
      assertThat(option.names()).filteredOn(name -> name.startsWith("--")).hasSize(1);
      assertThat(option.shortestName().equals("-o"))
          .isEqualTo(option.longestName().equals("--output"));
      if (option.longestName().contains("time")) {
        assertThat(option.type()).isEqualTo(TimeLimit.class);
      }
    }
  }

  @Test
  void completionOffersNoRetiredSpelling() {
    assertThat(Synod.run("completion").out())
        .contains("--time-limit")
        .doesNotContainPattern(RETIRED);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/released-options.txt", delimiter = '|')
  @Large
  void releasedOptionsStillParse(String command, String options) {
    for (String option : options.split(" ", -1)) {
      assertThat(parse(command + " " + option).findOption(option.split("=", 2)[0])).isNotNull();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "init --seconds 90, --time-limit, 90s",
    "measure --seconds 120, --time-limit, 2m",
    "check h --seconds 7200 --time-limit 2h, --time-limit, 2h",
    "prove raft --seconds 5, --time-limit, 5s",
    "hunt --budget 5min, --time-limit, 5m",
    "hunt -- --budget 5m, --time-limit, 10m",
    "prove raft --budget 7, --mutant-timeout, 7s",
    "quorum --budget 7, --max-systems, 7",
    "quorum --optimise network, --optimize, network",
    "prove raft --level causal, --guarantee, causal",
    "prove raft --chance 3, --random-stream, 3",
    "saga list --because false, --reason, false",
    "review --json --format json, --format, json",
    "review --format text --json, --format, json",
    "design --json, --format, json",
    "design --json=false, --format, text"
  })
  @Large
  void aFormerSpellingSetsTheCurrentOption(String line, String option, String expected) {
    Object value = parse(line).findOption(option).getValue();

    assertThat(value.toString()).isEqualToIgnoringCase(expected);
  }
}
