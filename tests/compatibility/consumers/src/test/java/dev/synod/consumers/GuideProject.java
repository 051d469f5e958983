package dev.synod.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.GuideCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A project with the guide's example of the agent, which finds its race only with the agent.
 *
 * @param repository a Maven repository with all dependencies
 */
record GuideProject(Path directory, Path repository) {

  private static final String SET_UP = "docs/testing/simulation-spring.md";
  private static final String EXAMPLE = "docs/testing/simulated-tests.md";

  /** The example fails first with seed 2. */
  static final String PASSING_SEED = "-Dsynod.seed=1";

  static GuideProject in(Path parent) throws IOException {
    // The option that starts the agent must survive a space in the path of its jar.
    Path repository =
        Jars.repository(
            parent.resolve("the repository"), find("<version>(.*)<", snippet("### Maven")));
    GuideProject project = new GuideProject(parent.resolve("limiter"), repository);
    project.write("src/main/java/Limiter.java", example("Limiter").code());
    project.write("src/test/java/LimiterTest.java", example("LimiterTest").code());
    return project;
  }

  private static GuideCode example(String name) throws IOException {
    return GuideCode.of(EXAMPLE).stream()
        .filter(block -> block.code().contains("class " + name + " "))
        .findFirst()
        .orElseThrow();
  }

  static String snippet(String heading) throws IOException {
    return GuideCode.after(heading, SET_UP) + "\n";
  }

  /** Returns the first group of the first match. */
  static String find(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }

  void write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Verifies that a build has failed with the guide's report, and has written the trace. */
  void assertReport(Run run, String buildDirectory) throws IOException {
    List<String> report = example("LimiterTest").printed().lines().toList();
    String trace = buildDirectory + "/synod/LimiterTest.admitsOneCallAtATime.seed-2.txt";
    assertThat(report).hasSizeGreaterThan(3);
    assertThat(run.output())
        .containsSubsequence(
            report.stream().map(line -> line.startsWith("full trace: ") ? trace : line).toList());
    assertThat(run.status()).isNotZero();
    assertThat(directory.resolve(trace)).isNotEmptyFile();
  }

  /** Removes the links to the downloads, because JUnit warns about each one that it deletes. */
  void unlink() throws IOException {
    try (Stream<Path> groups = Files.list(repository)) {
      for (Path link : groups.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  /** Returns the Java version that a class file needs. */
  int release(String classFile) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(directory.resolve(classFile))).getShort(6) - 44;
  }
}
