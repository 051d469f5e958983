package dev.synod.rules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/start/tutorial.md: creates its files, runs its commands and compares their output.
 * Only {@code ./synod package} is replaced, by packaging the jars of the running build.
 */
@ExtendWith(SharedPackages.class)
class TutorialTest {

  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^```(\\w+)(?: title=(\\S+))?\n(.*?)^```$");

  private static final String SERVE = "mvnw spring-boot:test-run\n";

  /** Stands for the reader's second terminal. Job control gives the service a process group. */
  private static final String SERVE_IN_BACKGROUND =
      """
      set -m
      mvnw spring-boot:test-run >service.log 2>&1 &
      service=$!
      trap 'kill -- -$service || cat service.log' EXIT
      until grep -qs 'Started ' service.log; do kill -0 $service; sleep 1; done
      """;

  @TempDir private Path directory;

  private final Packages packages;

  TutorialTest(Packages packages) {
    this.packages = packages;
  }

  @Test
  @RequiresTool({"unzip", "curl", "bash"})
  void theCommandsLeadToARunningServiceAndPrintWhatThePageShows() throws Exception {
    List<MatchResult> blocks =
        BLOCK
            .matcher(Files.readString(Packages.sources().resolve("docs/start/tutorial.md")))
            .results()
            .toList();
    Path script = Files.writeString(directory.resolve("tutorial.sh"), script(blocks));

    Run run = Packages.run(packagedClone(), List.of("bash", "-e", script.toString()));

    assertThat(run.status()).as(run.output()).isZero();
    assertThat(run.output()).containsSubsequence(expectedOutput(blocks));
    assertThat(run.output()).containsPattern("(Booked C3 as \\S+\n)\\1");
  }

  private String script(List<MatchResult> blocks) throws IOException {
    String port = Integer.toString(freePort());
    String steps = blocks.stream().map(TutorialTest::commands).collect(Collectors.joining());
    assertThat(steps).contains("./synod package\n", SERVE);
    // The reader's default JDK may be too old, so Maven must get the one that Synod finds.
    return """
    export SYNOD_JAVA_HOME="$JAVA_HOME" JAVA_HOME=/an/old/jdk
    export SERVER_PORT=%s JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
    mvnw() { command mvnw --batch-mode '-Dmaven.repo.local=%s' "$@"; }
    """
            .formatted(port, localRepositoryWithoutSynod())
        + steps
            .replace("./synod package\n", "")
            .replace(SERVE, SERVE_IN_BACKGROUND)
            .replace("localhost:8080", "localhost:" + port);
  }

  private static String commands(MatchResult block) {
    if (block.group(2) != null) {
      return "cat >%s <<'END'\n%sEND\n".formatted(block.group(2), block.group(3));
    }
    return block.group(1).equals("sh") ? block.group(3) : "";
  }

  /** The lines of the output blocks, in which an ellipsis stands for any text. */
  private static List<String> expectedOutput(List<MatchResult> blocks) {
    return blocks.stream()
        .filter(block -> block.group(1).equals("text"))
        .flatMap(block -> Stream.of(block.group(3).split("[\n…]")))
        .filter(text -> !text.isBlank())
        .toList();
  }

  /** Creates what the reader's clone contains after {@code ./synod package}. */
  private Path packagedClone() throws IOException, InterruptedException {
    Path clone = Files.createDirectories(directory.resolve("synod/out")).getParent();
    Files.createSymbolicLink(clone.resolve("out/packages"), packages.folder());
    Files.createSymbolicLink(clone.resolve("synod"), packages.installed().resolve("bin/synod"));
    for (String name : List.of("mvnw", ".mvn", "build")) {
      Files.createSymbolicLink(clone.resolve(name), Packages.sources().resolve(name));
    }
    return clone;
  }

  /** Shares the downloads of the build, without reading or leaving snapshots of Synod there. */
  private Path localRepositoryWithoutSynod() throws IOException {
    Path repository = Files.createDirectory(directory.resolve("maven"));
    try (Stream<Path> groups = Files.list(Path.of(System.getProperty("synod.maven.repository")))) {
      for (Path group : groups.filter(group -> !group.endsWith("dev")).toList()) {
        Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
      }
    }
    return repository;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
