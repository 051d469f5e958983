package dev.synod.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The jars on the class path of the tests, where Synod's are those of the running build. */
final class Jars {

  private Jars() {}

  static List<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }

  static Path of(String artifact) {
    List<Path> jars = classPath().stream().filter(jar -> artifact(jar).equals(artifact)).toList();
    assertThat(jars).as("the jar of %s, which exists after the package phase", artifact).hasSize(1);
    return jars.get(0);
  }

  /**
   * Creates a Maven repository with {@code synod-junit} and what it needs. It shares the other
   * downloads of the running build, without reading or leaving snapshots of Synod there.
   */
  static Path repository(Path directory, String version) throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> groups = Files.list(Path.of(System.getProperty("synod.maven.repository")))) {
      for (Path group : groups.filter(group -> !group.endsWith("dev")).toList()) {
        Files.createSymbolicLink(directory.resolve(group.getFileName()), group);
      }
    }
    StringBuilder dependencies = new StringBuilder();
    for (String module : "core checker report simulator patterns agent simulation".split(" ")) {
      publish(directory, "synod-" + module, version, "");
      dependencies.append(dependency("dev.synod", "synod-" + module, version));
    }
    dependencies.append(dependency("org.ow2.asm", "asm", version("asm")));
    dependencies.append(dependency("org.jspecify", "jspecify", version("jspecify")));
    publish(directory, "synod-junit", version, dependencies.toString());
    return directory;
  }

  /** Returns the version of a downloaded jar. */
  static String version(String artifact) {
    return of(artifact).getParent().getFileName().toString();
  }

  static String dependency(String group, String artifact, String version) {
    return "<dependency>" + coordinates(group, artifact, version) + "</dependency>\n";
  }

  static String coordinates(String group, String artifact, String version) {
    return "<groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>"
        .formatted(group, artifact, version);
  }

  private static void publish(Path repository, String artifact, String version, String dependencies)
      throws IOException {
    Path directory = repository.resolve(Path.of("dev", "synod", artifact, version));
    Files.createDirectories(directory);
    Files.copy(of(artifact), directory.resolve(artifact + "-" + version + ".jar"));
    Files.writeString(
        directory.resolve(artifact + "-" + version + ".pom"),
        "<project><modelVersion>4.0.0</modelVersion>%s<dependencies>%s</dependencies></project>"
            .formatted(coordinates("dev.synod", artifact, version), dependencies));
  }

  private static String artifact(Path jar) {
    return jar.getFileName().toString().replaceFirst("-\\d.*\\.jar", "");
  }
}
