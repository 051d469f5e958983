package dev.synod.cli.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import dev.synod.cli.terminal.BadInputException;
import dev.synod.testing.Large;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever is wrong with a question about quorums, one line says so. */
class BadQuorumOptionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | quorum: no quorum system given. Specify READS, --reads or --writes, or use --search.",
        "a --search | quorum: READS, --reads/--writes and --search are mutually exclusive",
        "a --reads b | quorum: READS, --reads/--writes and --search are mutually exclusive",
        "--search | --search requires a --node option for each node",
        "a --resilience 1 | --resilience and --max-systems require --search",
        "a --budget 5 | --resilience and --max-systems require --search",
        "--search --node a --resilience -1"
            + " | --search: resilience must be between 0 and 64, but is -1",
        "--search --node a --budget 0"
            + " | --search: the search budget must be 1 to 100 million systems, but is 0",
        "--search --node a --resilience 3"
            + " | quorum: no strategy satisfies --resilience 3. Relax the limits.",
        "--reads a --writes b" + " | quorum: read quorum [a] and write quorum [b] do not intersect",
        "a* | READS: column 3: found the end of input, expected a node, choose, majority, votes,"
            + " grid or (",
        "--reads a --writes b+"
            + " | --writes: column 3: found the end of input, expected a node, choose, majority,"
            + " votes, grid or (",
        "a+b --load-limit NaN | --load-limit: found NaN, expected a non-negative number",
        "a+b --network-limit -1 | --network-limit: found -1.0, expected a non-negative number",
        "a+b --latency-limit NaN | --latency-limit: found NaN, expected a non-negative number",
        "a+b --load-limit 1 | --load-limit cannot be used with --optimize load: the optimized"
            + " metric cannot have a limit",
        "a+b --optimise latency --load-limit 0.1 --network-limit 9 | quorum: no strategy satisfies"
            + " --load-limit 0.1, --network-limit 9.0. Relax the limits.",
        "a+b --failures 3" + " | quorum: no strategy satisfies --failures 3. Relax the limits.",
        "a+b --failures -1 | --failures: failures must be between 0 and 64, but is -1",
        "a+b --node c | --node: unknown node \"c\"; expected \"a\" or \"b\"",
        "a+b --node a --node a | --node: duplicate node a",
        "a+b --node a:x=1 | --node a: found \"x=1\", expected reads=, writes= or ms=",
        "a+b --node a:reads= | --node a: found an empty value, expected a number",
        "a+b --node a:ms=-1 | --node a: found ms=-1, expected a finite, non-negative number",
        "a+b --node a:reads=NaN | --node a: found reads=NaN, expected a finite, positive number",
        "a+b --node a:reads=Infinity"
            + " | --node a: found reads=Infinity, expected a finite, positive number",
        "a+b --node a:writes=0 | --node a: found writes=0, expected a finite, positive number",
        "a+b --node :reads=1"
            + " | --node: missing node name in :reads=1; the format is NAME:KEY=VALUE,…",
        "a+b --read-fraction x | --read-fraction: found \"x\", expected a number",
        "a+b --read-fraction 0.5, | --read-fraction: found an empty value, expected a number",
        "a+b --read-fraction 2"
            + " | --read-fraction: a read fraction must be between 0 and 1, but is 2.0",
        "a+b --read-fraction NaN"
            + " | --read-fraction: a read fraction must be between 0 and 1, but is NaN",
        "a+b --read-fraction 0.5:-1"
            + " | --read-fraction: the weight of a read fraction must be finite and"
            + " not negative, but is -1.0",
        "a+b --read-fraction 0.5,0.5" + " | --read-fraction: duplicate fraction 0.5",
      })
  @Large
  void brokenOptions(String options, String message) {
    assertRefused(message, ("quorum " + options).strip().split(" ", -1));
  }

  @Test
  void tooManyQuorumsAreRefused() {
    String nodes = IntStream.range(0, 30).mapToObj(at -> "n" + at).collect(Collectors.joining(","));

    assertRefused(
        "quorum: the system exceeds the limit of 1000000 minimal quorums (reached 1307504)",
        "quorum",
        "choose(15," + nodes + ")");
  }

  @Test
  void extremeFiguresAreRefused() {
    assertThat(QuorumOptions.refusing("here", () -> 1)).isEqualTo(1);
    assertThatThrownBy(() ->
            QuorumOptions.refusing(
                "here",
                () -> {
                  throw new ArithmeticException("no optimum");
                }))
        .isInstanceOf(BadInputException.class)
        .hasMessage(
            "here: the values differ by too many orders of magnitude (no optimum). Use a narrower"
                + " range.");
  }

  private static void assertRefused(String message, String... arguments) {
    Outcome outcome = Synod.run(arguments);

    assertThat(outcome.err()).isEqualTo("synod: " + message + "\n");
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.status()).isEqualTo(2);
  }
}
