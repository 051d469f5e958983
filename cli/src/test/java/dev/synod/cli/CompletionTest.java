package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RequiresTool("bash")
@Essential
class CompletionTest {

  @TempDir private static Path folder;

  @BeforeAll
  static void writeScript() throws IOException {
    Files.writeString(folder.resolve("completion.sh"), Synod.run("completion").out());
    Files.createDirectory(folder.resolve("out"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pro                                     | prove
          help des                                | design
          mcp in                                  | install
          prove --fir                             | --first-seed
          prove --j                               | --jar
          hunt --bu                               |
          prove raf                               | raft
          prove --seeds 3 --json raf              | raft
          prove raft raf                          |
          prove ou                                | outbox out
          prove saga --store as                   | async
          prove raft --faults crash --guarantee li | linearizable
          prove raft --faults partition,los       | partition,loss
          compare paxos raf                       | raft
          check --guarantee stronge               | strongest
          check --model cas                       | cas-register
          check --nil-read ''                     | absent unknown
          check --failed-cas =                    | did-not-happen found-another-value
          init --cloud ''                         | aws google-cloud azure
          init --regions = us-east-1,eu-north     | us-east-1,eu-north-1
          review --format ''                      | text json sarif markdown
          review --format = s                     | sarif
          review --format=s                       | --format=sarif
          quorum --optimize n                     | network
          partition ma                            | maglev
          rehearse --only res                     | restore
          mcp install --client cu                 | cursor
          task --store jdbc : h2 : mem : shop re  | retry resume
          task list --state d                     | dead
          """)
  void bashCompletesTheLastWord(String words, String expected) throws IOException {
    assertThat(bash(words, "echo \"${COMPREPLY[@]}\""))
        .containsExactly(expected == null ? "" : expected);
  }

  @ParameterizedTest
  @CsvSource({
    "review x, true",
    "review a x, true",
    "design x, true",
    "prove x, true",
    "partition ring --keys x, true",
    "design -o x, true",
    "design --seeds x, false",
    "init --cloud x, false"
  })
  void fileNamesAreCompletedOnlyForPaths(String words, boolean files) throws IOException {
    assertThat(bash(words, "echo $options").getFirst()).isEqualTo(files ? "" : "+o default");
  }

  /** Completes words that are split as Bash splits them, and returns the output of a command. */
  private static List<String> bash(String words, String command) throws IOException {
    String script =
        """
        set -u
        source ./completion.sh
        options=
        compopt() { options=$*; }
        COMP_WORDS=(synod %s)
        COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
        _synod
        %s
        """
            .formatted(words, command);
    Process bash =
        new ProcessBuilder("bash", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    return bash.inputReader(StandardCharsets.UTF_8).lines().toList();
  }
}
