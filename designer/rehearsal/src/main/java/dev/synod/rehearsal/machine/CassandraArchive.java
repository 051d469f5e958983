package dev.synod.rehearsal.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An archive like the one that Cassandra's project publishes: its libraries, as Maven has them, and
 * the scripts that the README calls.
 */
record CassandraArchive(String version) {

  /** What its {@code cqlsh} is written with. */
  static final List<String> PACKAGES = List.of("python3-cassandra");

  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** All that it has beside the libraries. */
  private static String scripts() {
    return Stream.of("cqlsh", "cassandra.in.sh", "java", "java.options", "logback.xml", "pom.xml")
        .map(name -> Resource.text("cassandra/" + name))
        .collect(Collectors.joining());
  }

  /** A file beside the archive that records its scripts, to detect an outdated archive. */
  private static Path copy(Path archive) {
    return archive.resolveSibling(archive.getFileName() + ".scripts");
  }

  /** Whether a file is this archive, with these scripts. */
  boolean isAt(Path archive) {
    try {
      return Files.exists(archive)
          && Files.exists(copy(archive))
          && Files.readString(copy(archive)).equals(scripts());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  void write(Path archive) {
    Path folder = archive.resolveSibling(archive.getFileName() + ".part");
    Path content = folder.resolve("apache-cassandra-" + version);
    Path programs = content.resolve("bin");
    ShellCommand.of("rm", "-rf", folder.toString()).require(LIMIT);
    Resource.copy("cassandra/java.options", "java.options", content.resolve("conf"));
    for (String settings : List.of("logback.xml", "logback-tools.xml")) {
      Resource.copy("cassandra/logback.xml", settings, content.resolve("conf"));
    }
    Resource.copy("cassandra/cqlsh", "cqlsh", programs);
    Resource.copy("cassandra/cassandra.in.sh", "cassandra.in.sh", programs);
    for (String program : List.of("cassandra", "nodetool")) {
      Resource.copy("cassandra/java", program, programs);
    }
    ShellCommand.of(
            "mvn",
            "--quiet",
            "--batch-mode",
            "--file",
            Resource.copy("cassandra/pom.xml", "pom.xml", folder).toString(),
            "-Dcassandra.version=" + version,
            "org.apache.maven.plugins:maven-dependency-plugin:3.7.0:copy-dependencies",
            "-DincludeScope=runtime",
            "-DoutputDirectory=" + content.resolve("lib"))
        .require(LIMIT);
    Path packed = folder.resolve("archive");
    ShellCommand.of(
            "tar",
            "--mode=a+rX",
            "-C",
            folder.toString(),
            "-czf",
            packed.toString(),
            content.getFileName().toString())
        .require(LIMIT);
    try {
      Files.move(packed, archive, StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(copy(archive), scripts());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    ShellCommand.of("rm", "-rf", folder.toString()).require(LIMIT);
  }
}
