package dev.synod.consumers;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Locates a JDK 17, on which Synod does not run. */
final class Jdk17 {

  private static final String VARIABLE = "JAVA17_HOME";

  private static final List<Path> DIRECTORIES =
      List.of(
          Path.of("/usr/lib/jvm"),
          Path.of("/usr/java"),
          Path.of("/opt/java"),
          Path.of("/Library/Java/JavaVirtualMachines"),
          Path.of(System.getProperty("user.home"), ".sdkman/candidates/java"),
          Path.of(System.getProperty("user.home"), ".jdks"));

  private Jdk17() {}

  /** Returns its home. Without one, the test is skipped, or fails if {@code CI} is true. */
  static Path home() throws IOException {
    String named = System.getenv().getOrDefault(VARIABLE, "");
    if (!named.isEmpty()) {
      if (!isJdk17(Path.of(named))) {
        throw new IllegalStateException(VARIABLE + " is " + named + ", which is not a JDK 17");
      }
      return Path.of(named);
    }
    for (Path directory : DIRECTORIES) {
      for (Path home : candidates(directory)) {
        if (isJdk17(home)) {
          return home;
        }
      }
    }
    String reason = "needs JDK 17; install it, or set " + VARIABLE + " to its directory";
    if ("true".equals(System.getenv("CI"))) {
      throw new IllegalStateException(reason + "; with CI=true that is a failure");
    }
    return abort(reason);
  }

  private static List<Path> candidates(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .sorted()
          .flatMap(each -> Stream.of(each, each.resolve("Contents/Home")))
          .toList();
    }
  }

  private static boolean isJdk17(Path home) throws IOException {
    Path release = home.resolve("release");
    return Files.isExecutable(home.resolve("bin/javac"))
        && Files.isReadable(release)
        && Files.readAllLines(release).stream()
            .anyMatch(line -> line.startsWith("JAVA_VERSION=\"17"));
  }
}
